import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/processes/integration/**/*.test.ts'],
});
