import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/clients/**/*.test.ts'],
  globalSetup: 'tests/clients/global-setup.ts',
});
