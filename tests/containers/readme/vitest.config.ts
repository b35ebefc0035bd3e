import { suiteConfig } from '../../harness/suite-config.ts';

// Each command of the tour builds on the earlier ones.
export default suiteConfig({ include: ['tests/containers/readme/*.test.ts'], bail: 1 });
