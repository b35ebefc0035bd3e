import { suiteConfig } from '../../harness/suite-config.ts';
import { testRuntime } from '../../harness/test-runtime.ts';

/** Pulling and loading images on the machine's engine. */
export default suiteConfig({
  include: ['tests/containers/engines/*.test.ts'],
  exclude: testRuntime === 'docker' ? [] : ['**/loading.test.ts'],
  globalSetup: 'tests/containers/kubelet/global-setup.ts',
});
