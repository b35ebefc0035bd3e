import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/clients/**/*.test.ts'],
  globalSetup: 'tests/clients/global-setup.ts',
  testTimeout: 60_000,
  hookTimeout: 120_000,
});
