import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/lab/exercises/*/check.ts'], reporters: ['verbose'] });
