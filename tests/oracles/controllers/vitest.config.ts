import { suiteConfig } from '../../harness/suite-config.ts';

// The first run fetches the official programs.
export default suiteConfig({ include: ['tests/oracles/controllers/**/*.test.ts'], testTimeout: 600_000 });
