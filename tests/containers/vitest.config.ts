import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/containers/**/*.test.ts'], testTimeout: 300_000, hookTimeout: 300_000 });
