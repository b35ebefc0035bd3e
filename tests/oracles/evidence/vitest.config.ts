import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/oracles/evidence/*.test.ts'], testTimeout: 600_000 });
