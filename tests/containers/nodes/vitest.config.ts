import { suiteConfig } from '../../harness/suite-config.ts';

// The tests share a cluster and build on each other, so those after a failure would only wait for their deadlines.
export default suiteConfig({ include: ['tests/containers/nodes/*.test.ts'], bail: 1 });
