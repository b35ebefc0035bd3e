import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/oracles/tcp/*.test.ts'] });
