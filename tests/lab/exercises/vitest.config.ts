import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/lab/exercises/*.test.ts'] });
