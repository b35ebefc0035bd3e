import { suiteConfig } from '../../harness/suite-config.ts';

/** Rules and routes in a real kernel, in network namespaces that each file makes. */
export default suiteConfig({
  include: ['packages/*/src/**/*.netns.test.ts', 'tests/containers/netns/*.test.ts'],
});
