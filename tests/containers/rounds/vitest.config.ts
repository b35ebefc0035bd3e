import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/containers/rounds/*.test.ts'], hookTimeout: 3_000_000 });
