import { suiteConfig } from '../harness/suite-config.ts';

// The first run fetches the official programs.
export default suiteConfig({ include: ['tests/controller-oracle/**/*.test.ts'], testTimeout: 600_000 });
