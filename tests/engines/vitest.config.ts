import { suiteConfig } from '../harness/suite-config.ts';
import { testRuntime } from '../harness/test-runtime.ts';

/** Pulling and loading images on the machine's engine. */
export default suiteConfig({
  include: ['tests/engines/*.test.ts'],
  exclude: testRuntime === 'docker' ? [] : ['**/loading.test.ts'],
  globalSetup: 'tests/kubelet/global-setup.ts',
});
