import { suiteConfig } from '../../harness/suite-config.ts';

/** What newer-docker.long.test.ts runs beside each engine. */
export default suiteConfig({
  include: [
    'packages/kubelet/src/**/*.docker.test.ts',
    'tests/containers/engines/*.test.ts',
    'tests/containers/engines/tour.ts',
  ],
  expect: { poll: { timeout: 30_000 } },
});
