import { suiteConfig } from '../../harness/suite-config.ts';
import { testRuntime } from '../../harness/test-runtime.ts';

/** Kubelets in the tests' own process, on the machine's engine and in its network namespace. */
export default suiteConfig({
  include: ['packages/*/src/**/*.docker.test.ts'],
  exclude: testRuntime === 'docker' ? [] : ['**/image-volumes.docker.test.ts'],
  globalSetup: 'tests/containers/kubelet/global-setup.ts',
});
