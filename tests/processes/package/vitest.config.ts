import { suiteConfig } from '../../harness/suite-config.ts';

// One file at a time: after each test, no process of the one installed package may be left.
export default suiteConfig({
  include: ['tests/processes/package/**/*.test.ts'],
  globalSetup: ['tests/processes/package/global-setup.ts'],
});
