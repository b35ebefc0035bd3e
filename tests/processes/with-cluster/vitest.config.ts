import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/processes/with-cluster/*.test.ts'] });
