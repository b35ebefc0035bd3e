import { suiteConfig } from '../../harness/suite-config.ts';

/** What a host does to a cluster. Each file has a network namespace and a Docker engine of its own. */
export default suiteConfig({
  include: ['tests/containers/own-host/*.test.ts'],
  testTimeout: 300_000,
  hookTimeout: 300_000,
});
