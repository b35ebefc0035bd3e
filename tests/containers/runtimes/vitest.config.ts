import { suiteConfig } from '../../harness/suite-config.ts';

/** It changes routes and rules: run it through `npm run test:full -- containers/runtimes`, which gives it its own namespaces. */
export default suiteConfig({
  include: ['tests/containers/runtimes/*.test.ts'],
  expect: { poll: { timeout: 60_000, interval: 200 } },
});
