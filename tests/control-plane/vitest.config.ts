import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/control-plane/**/*.test.ts'],
  // It gets only the CPU time that other suites leave.
  testTimeout: 1_200_000,
});
