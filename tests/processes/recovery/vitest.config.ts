import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/processes/recovery/**/*.test.ts'],
  // One test runs a command once for each of its writes.
  testTimeout: 1_800_000,
});
