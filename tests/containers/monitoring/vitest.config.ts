import { suiteConfig } from '../../harness/suite-config.ts';

/** Debian's Prometheus in a pod of a real cluster. */
export default suiteConfig({
  include: ['tests/containers/monitoring/*.test.ts'],
});
