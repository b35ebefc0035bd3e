import { suiteConfig } from '../../harness/suite-config.ts';

// The first run fetches the official kubelet and the CNI plugins.
export default suiteConfig({ include: ['tests/oracles/kubelet/*.test.ts'], testTimeout: 600_000 });
