import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/with-cluster/*.test.ts'] });
