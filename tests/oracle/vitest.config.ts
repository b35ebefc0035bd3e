import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/oracle/**/*.test.ts'],
  testTimeout: 60_000,
  // The first run fetches the official server.
  hookTimeout: 600_000,
});
