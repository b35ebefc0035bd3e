import { suiteConfig } from '../harness/suite-config.ts';

// Not by vitest's `env`: the cluster that clients share is started in this process, not in a worker.
process.env.WHERRY_TEST_ETCD = 'true';

/** `npm run test:etcd`: tests of other suites again, with clusters that keep their objects in Debian's etcd. */
export default suiteConfig({
  include: ['tests/processes/{cluster,integration,api-servers,clients}/**/*.test.ts'],
  // These test Wherry's own store.
  exclude: ['tests/processes/integration/store-*.test.ts', 'tests/processes/api-servers/official-apiserver.test.ts'],
  globalSetup: 'tests/processes/clients/global-setup.ts',
});
