import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/oracles/apiserver/**/*.test.ts'],
  // The first run fetches the official server.
  hookTimeout: 600_000,
});
