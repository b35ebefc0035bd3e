import { suiteConfig } from '../harness/suite-config.ts';

/** What newer-docker.long.test.ts runs beside each engine. */
export default suiteConfig({
  include: ['packages/kubelet/src/**/*.docker.test.ts', 'tests/engines/*.test.ts', 'tests/engines/tour.ts'],
  testTimeout: 300_000,
  hookTimeout: 300_000,
  expect: { poll: { timeout: 30_000 } },
});
