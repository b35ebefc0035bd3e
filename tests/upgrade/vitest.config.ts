import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/upgrade/**/*.test.ts'], testTimeout: 180_000, hookTimeout: 180_000 });
