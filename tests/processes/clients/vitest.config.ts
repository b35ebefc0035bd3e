import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/processes/clients/**/*.test.ts'],
  globalSetup: 'tests/processes/clients/global-setup.ts',
});
