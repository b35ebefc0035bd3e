import { suiteConfig } from '../../harness/suite-config.ts';
import { testRuntime } from '../../harness/test-runtime.ts';

export default suiteConfig({
  include: ['tests/containers/docker/**/*.test.ts'],
  // These test the engine's images and leftovers, and not the shared cluster.
  exclude: testRuntime === 'docker' ? [] : ['**/{sample-image,leftovers}.test.ts'],
  globalSetup: 'tests/containers/docker/global-setup.ts',
});
