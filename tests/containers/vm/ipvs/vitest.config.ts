import { suiteConfig } from '../../../harness/suite-config.ts';

/** Runs inside the guest, whose kernel has IPVS: see ../kernel-tests.ts. */
export default suiteConfig({
  include: ['packages/proxy/src/dataplane/dataplane.netns.test.ts', 'tests/containers/vm/ipvs/*.test.ts'],
  env: { WHERRY_TEST_DATAPLANES: 'ipvs' },
});
