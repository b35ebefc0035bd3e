import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/oracles/times/*.test.ts'] });
