import { suiteConfig } from '../../harness/suite-config.ts';

// A round waits several times for a back-off of up to two minutes.
export default suiteConfig({
  include: ['tests/oracles/volumes/*.test.ts'],
  testTimeout: 1_200_000,
  hookTimeout: 600_000,
});
