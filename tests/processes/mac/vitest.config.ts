import { suiteConfig } from '../../harness/suite-config.ts';

// Each command of the tour builds on the earlier ones.
export default suiteConfig({ include: ['tests/processes/mac/*.test.ts'], bail: 1 });
