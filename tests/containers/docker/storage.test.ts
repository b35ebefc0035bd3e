import { type ChildProcess, spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { PersistentVolumeClaim, PersistentVolumeList, Pod } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { cluster, sharedFolder } from './shared-cluster.ts';

const namespace = 'storage';
const inNamespace = ['-n', namespace];

/** A pod that runs a line of JavaScript and then waits, with these volumes mounted at `/<name>`. */
function pod(name: string, script: string, volumes: readonly object[], spec: object = {}, mount: object = {}): string {
  const mounts = volumes.map((volume) => {
    const { name: volumeName } = volume as { readonly name: string };
    return { name: volumeName, mountPath: `/${volumeName}`, ...mount };
  });
  const wait = "process.on('SIGTERM', () => process.exit(0)); setInterval(() => {}, 1e6);";
  const command = ['/bin/node', '--eval', `const fs = require('fs'); ${script}; ${wait}`];
  const containers = [{ name: 'c', image: 'wherry/echo:1', command, volumeMounts: mounts }];
  const kind = { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace } };
  return JSON.stringify({ ...kind, spec: { terminationGracePeriodSeconds: 2, containers, volumes, ...spec } });
}

const ready = (name: string) =>
  cluster.kubectlOk(['wait', ...inNamespace, '--for=condition=Ready', `pod/${name}`, '--timeout=90s']);
const read = (name: string, file: string) =>
  cluster.kubectlOk([
    'exec',
    ...inNamespace,
    name,
    '--',
    '/bin/node',
    '-p',
    `require('fs').readFileSync('${file}', 'utf8')`,
  ]);
const waitingReason = async (name: string) => {
  const { status } = await cluster.get<Pod>(['pod', name, ...inNamespace]);
  return status?.containerStatuses?.[0]?.state?.waiting;
};

/** A StatefulSet whose one pod notes each of its starts on its volume. */
async function startLog(claim: object = {}): Promise<void> {
  const template = {
    metadata: { labels: { app: 'log' } },
    spec: {
      terminationGracePeriodSeconds: 2,
      securityContext: { runAsUser: 1000, fsGroup: 2000 },
      containers: [
        {
          name: 'c',
          image: 'wherry/echo:1',
          command: [
            '/bin/node',
            '--eval',
            "require('fs').appendFileSync('/data/log', 'started '); process.on('SIGTERM', () => process.exit(0)); setInterval(() => {}, 1e6)",
          ],
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        },
      ],
    },
  };
  const resources = { requests: { storage: '1Mi' } };
  const claims = [{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources, ...claim } }];
  const spec = {
    serviceName: 'log',
    selector: { matchLabels: { app: 'log' } },
    template,
    volumeClaimTemplates: claims,
  };
  const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'log', namespace }, spec };
  await cluster.apply(JSON.stringify(set));
  await cluster.kubectlOk(['rollout', 'status', ...inNamespace, 'statefulset/log', '--timeout=90s']);
}

describe('volumes', () => {
  beforeAll(() =>
    cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } })),
  );
  afterAll(() => cluster.kubectlOk(['delete', 'namespace', namespace, '--timeout=120s']));

  it('of a StatefulSet outlive its pod and the kubelet, and are deleted with their claim', async () => {
    await startLog();
    const first = await cluster.get<Pod>(['pod', 'log-0', ...inNamespace]);
    const node = first.spec?.nodeName ?? '';
    await cluster.wherryOk(['daemon', 'kill', `kubelet-${node}`]);
    await cluster.kubectlOk(['delete', 'pod', 'log-0', ...inNamespace, '--wait=false']);
    await cluster.wherryOk(['daemon', 'start', `kubelet-${node}`]);
    await eventually('another pod has the data', async () => {
      const now = await cluster.get<Pod>(['pod', 'log-0', ...inNamespace]);
      expect(now.metadata?.uid).not.toBe(first.metadata?.uid);
      expect((await read('log-0', '/data/log')).trim()).toBe('started started');
    });
    const claim = await cluster.get<PersistentVolumeClaim>(['pvc', 'data-log-0', ...inNamespace]);
    expect(claim.status).toMatchObject({ phase: 'Bound', capacity: { storage: '1Mi' } });
    await cluster.kubectlOk(['delete', 'statefulset/log', 'pvc/data-log-0', ...inNamespace, '--timeout=60s']);
    await eventually('its volume is gone', async () => {
      const { items } = await cluster.get<PersistentVolumeList>(['pv']);
      expect(items.filter(({ spec: volume }) => volume?.claimRef?.namespace === namespace)).toEqual([]);
    });
  });

  it('that all nodes reach follow the pod of a StatefulSet to another node', async () => {
    // The nodes share the folder of --mount, as hosts may share a file server.
    const path = join(sharedFolder, 'everywhere');
    mkdirSync(path, { recursive: true });
    chmodSync(path, 0o777);
    const spec = {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Mi' },
      hostPath: { path: '/shared/everywhere' },
    };
    await cluster.apply(
      JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'everywhere' }, spec }),
    );
    onTestFinished(async () => {
      await cluster.kubectlOk([
        'delete',
        'statefulset/log',
        'pvc/data-log-0',
        'pv/everywhere',
        ...inNamespace,
        '--timeout=60s',
      ]);
      rmSync(path, { recursive: true });
    });
    rmSync(join(path, 'log'), { force: true });
    await startLog({ storageClassName: '' });
    const nodeNow = async () => (await cluster.get<Pod>(['pod', 'log-0', ...inNamespace])).spec?.nodeName ?? '';
    const first = await nodeNow();
    await eventually('it has written', () => read('log-0', '/data/log'));
    onTestFinished(async () => void (await cluster.kubectlOk(['uncordon', first])));
    await cluster.kubectlOk(['drain', first, '--pod-selector=app=log', '--timeout=60s']);
    await eventually('another pod has the data', async () =>
      expect((await read('log-0', '/data/log')).trim()).toBe('started started'),
    );
    expect(await nodeNow()).not.toBe(first);
  });

  it('of a hostPath belong to their node, which has the files of the system too', async () => {
    const path = join(cluster.home, 'of-the-user');
    mkdirSync(path, { recursive: true });
    const volumes = [
      { name: 'data', hostPath: { path, type: 'DirectoryOrCreate' } },
      { name: 'host', hostPath: { path: '/' } },
    ];
    const nodes = ['node-1', 'node-2'];
    for (const nodeName of nodes) {
      const script = `fs.appendFileSync('/data/file', '${nodeName}')`;
      await cluster.apply(pod(nodeName, script, volumes, { nodeName, securityContext: { runAsUser: 0 } }));
      await ready(nodeName);
    }
    for (const name of nodes) {
      await eventually('it has written', async () => expect(await read(name, `/host${path}/file`)).toBe(`${name}\n`));
    }
    expect(await read('node-1', '/host/proc/version')).toContain('Linux');
    expect(existsSync(join(path, 'file'))).toBe(false);
    // The engine has the roots of all containers below its data, and these pods' own are among them.
    const mounts = (await read('node-1', '/proc/self/mountinfo')).split('\n').map((line) => line.split(' '));
    const ofSystem = mounts.filter((fields) => /^\/host\/(usr|boot|var\/lib\/docker|run\/docker)/.test(fields[4]));
    expect(new Set(ofSystem.map((fields) => fields[5].split(',')[0]))).toEqual(new Set(['ro']));
    await cluster.kubectlOk(['delete', 'pod', ...nodes, ...inNamespace, '--timeout=60s']);
  });

  it('that are ephemeral are deleted with their pod', async () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
    const scratch = { name: 'scratch', ephemeral: { volumeClaimTemplate: { spec } } };
    await cluster.apply(pod('busy', "fs.writeFileSync('/scratch/file', 'mine')", [scratch]));
    await ready('busy');
    expect((await read('busy', '/scratch/file')).trim()).toBe('mine');
    const claim = await cluster.get<PersistentVolumeClaim>(['pvc', 'busy-scratch', ...inNamespace]);
    expect(claim.metadata?.ownerReferences).toMatchObject([{ kind: 'Pod', name: 'busy', controller: true }]);
    await cluster.kubectlOk(['delete', 'pod', 'busy', ...inNamespace, '--timeout=60s']);
    await eventually('its claim has gone with it', async () =>
      expect((await cluster.kubectl(['get', 'pvc', 'busy-scratch', ...inNamespace])).stderr).toContain('NotFound'),
    );
  });

  it('are mounted by subPath, which may not escape the volume', async () => {
    const empty = { name: 'v', emptyDir: {} };
    const mount = { subPath: 'part/of/it' };
    await cluster.apply(pod('part', "fs.writeFileSync('/v/file', 'x')", [empty], {}, mount));
    await ready('part');
    const link = [
      {
        name: 'link',
        image: 'wherry/echo:1',
        command: ['/bin/node', '--eval', "require('fs').symlinkSync('/etc', '/v/out')"],
        volumeMounts: [{ name: 'v', mountPath: '/v' }],
      },
    ];
    await cluster.apply(pod('out', '', [empty], { initContainers: link }, { subPath: 'out' }));
    await eventually('the container is refused', async () => {
      const waiting = await waitingReason('out');
      expect(waiting?.reason).toBe('CreateContainerConfigError');
      expect(waiting?.message).toContain('subPath "out" is outside its volume');
    });
    await cluster.kubectlOk(['delete', 'pod', 'part', 'out', ...inNamespace, '--timeout=60s']);
  });
});

describe('a CSI driver', () => {
  const root = cluster.path('data/node-1');
  const name = 'hostpath.wherry.test';
  const handle = 'volume-1';
  let driver: ChildProcess;
  let said = '';

  beforeAll(async () => {
    await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }));
    const program = join(repository, 'tests/harness/csi/hostpath-driver.ts');
    driver = spawn(process.execPath, [program, root, name, 'id-1'], { stdio: ['ignore', 'pipe', 'inherit'] });
    driver.stdout?.on('data', (text: Buffer) => {
      said += text.toString();
    });
    await eventually('the driver is registered', () => expect(said).toContain('registered'));
  });
  afterAll(async () => {
    // The driver must still run while its volumes are released.
    await cluster.kubectlOk(['delete', 'namespace', namespace, '--timeout=120s']);
    await cluster.kubectlOk(['delete', `csidriver/${name}`, 'pv/csi', '--ignore-not-found', '--timeout=60s']);
    driver.kill('SIGTERM');
  });

  it('publishes volumes to pods on its node, and unpublishes them', async () => {
    const spec = {
      attachRequired: false,
      podInfoOnMount: true,
      volumeLifecycleModes: ['Persistent', 'Ephemeral'],
      requiresRepublish: true,
      tokenRequests: [{ audience: 'storage' }],
    };
    await cluster.apply(
      JSON.stringify({ apiVersion: 'storage.k8s.io/v1', kind: 'CSIDriver', metadata: { name }, spec }),
    );
    const common = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
    const values = ['node-1'];
    const term = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] };
    const volume = {
      ...common,
      capacity: { storage: '1Mi' },
      csi: { driver: name, volumeHandle: handle },
      claimRef: { namespace, name: 'csi' },
      nodeAffinity: { required: { nodeSelectorTerms: [term] } },
    };
    const claim = { ...common, resources: { requests: { storage: '1Mi' } }, volumeName: 'csi' };
    const kind = (what: string, metadata: object, of: object) =>
      cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: what, metadata, spec: of }));
    await kind('PersistentVolume', { name: 'csi' }, volume);
    await kind('PersistentVolumeClaim', { name: 'csi', namespace }, claim);
    const persistent = { name: 'data', persistentVolumeClaim: { claimName: 'csi' } };
    const ephemeral = { name: 'own', csi: { driver: name } };
    await cluster.apply(pod('writer', "fs.writeFileSync('/data/file', 'written')", [persistent, ephemeral]));
    await ready('writer');
    expect((await read('writer', '/own/pod')).trim()).toBe('writer');
    expect(JSON.parse(await read('writer', '/own/tokens'))).toEqual({
      storage: { token: expect.stringMatching(/^ey/), expirationTimestamp: expect.any(String) },
    });
    await cluster.apply(pod('reader', '', [persistent]));
    await ready('reader');
    expect((await read('reader', '/data/file')).trim()).toBe('written');
    // What a resizer would do.
    await cluster.kubectlOk(['patch', 'pv', 'csi', '-p', JSON.stringify({ spec: { capacity: { storage: '2Mi' } } })]);
    await eventually('the claim knows its new size', async () => {
      // A label change makes the kubelet sync the pod, with objects cached for a few seconds.
      await cluster.kubectlOk(['label', '--overwrite', 'pod', 'reader', ...inNamespace, `at=${Date.now()}`]);
      const { status } = await cluster.get<PersistentVolumeClaim>(['pvc', 'csi', ...inNamespace]);
      expect(status?.capacity).toEqual({ storage: '2Mi' });
    });
    expect(said).toContain(`expand ${handle}`);
    // Once for each pod, and again for the one that was synced.
    expect(said.match(new RegExp(`^publish ${handle}$`, 'gm'))?.length).toBeGreaterThan(2);
    expect(said).not.toContain('unstage');
    await cluster.kubectlOk(['delete', 'pod', 'writer', 'reader', ...inNamespace, '--timeout=60s']);
    await eventually('the node has let go of it', () => expect(said).toContain(`unstage ${handle}`));
    expect(existsSync(join(root, 'plugins', name, 'data', handle, 'file'))).toBe(true);
  });
});
