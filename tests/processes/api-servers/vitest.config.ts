import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/processes/api-servers/*.test.ts'] });
