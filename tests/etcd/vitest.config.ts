import { suiteConfig } from '../harness/suite-config.ts';

// Not by vitest's `env`: the cluster that clients share is started in this process, not in a worker.
process.env.WHERRY_TEST_ETCD = 'true';

/** `npm run test:etcd`: tests of other suites again, with clusters that keep their objects in Debian's etcd. */
export default suiteConfig({
  include: ['tests/{processes,integration,clients}/**/*.test.ts'],
  // These test Wherry's own store, or already run against etcd in `npm run test:full`.
  exclude: [
    'tests/integration/store-*.test.ts',
    'tests/integration/etcd-*.test.ts',
    'tests/integration/etcdctl.test.ts',
    'tests/integration/official-apiserver.test.ts',
  ],
  globalSetup: 'tests/clients/global-setup.ts',
});
