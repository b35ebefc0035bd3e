import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/lab/faults/*.test.ts'] });
