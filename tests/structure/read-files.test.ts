import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repository } from '../harness/repository.ts';

const daemons =
  'apiserver,balancer,client,controller-manager,daemon,dns,ingress,kubelet,local-path,metrics-server,pki,proxy,scheduler,store,vertical-pod-autoscaler';

/** These read what no administrator gives or repairs. */
const exceptions = {
  "the kernel's files": [
    'daemon/src/host/open-files.ts',
    'daemon/src/host/process-metrics.ts',
    'daemon/src/host/read-process.ts',
    'kubelet/src/cgroups/cgroup-files.ts',
    'kubelet/src/host/host-checks.ts',
    'kubelet/src/host/machine-info.ts',
    'kubelet/src/host/node-address.ts',
    'kubelet/src/network/cni.ts',
    'kubelet/src/runtime/cri/connect.ts',
    'kubelet/src/runtime/docker/cgroup-setup.ts',
    'kubelet/src/runtime/docker/connect.ts',
    'kubelet/src/runtime/docker/sessions.ts',
    'kubelet/src/stats/machine.ts',
    'kubelet/src/volumes/mount/block-devices.ts',
    'kubelet/src/volumes/mount/mounts.ts',
  ],
  "the files of a pod's volume": ['kubelet/src/volumes/pod-volumes.ts'],
  "the store's data, which has checks of its own": ['store/src/directory/migrate.ts', 'store/src/wal/real-disk.ts'],
};

it('reads every file of a daemon through readBytes, which has a limit and names the file', () => {
  const sources = globSync(`{${daemons}}/src/**/*.ts`, { cwd: join(repository, 'packages') });
  const readers = sources
    .filter((path) => !/\.test\.ts$|\.build-time\.ts$|\/testing\//.test(path))
    .filter((path) =>
      /\breadFile(Sync)?\b[^}]*\} from 'node:fs/.test(readFileSync(join(repository, 'packages', path), 'utf8')),
    );
  expect(readers.sort()).toEqual(Object.values(exceptions).flat().sort());
});
