import { suiteConfig } from '../../../harness/suite-config.ts';

// Each step builds on the one before.
export default suiteConfig({
  include: ['tests/oracles/kubelet/takeover/*.test.ts'],
  bail: 1,
  testTimeout: 900_000,
  hookTimeout: 900_000,
});
