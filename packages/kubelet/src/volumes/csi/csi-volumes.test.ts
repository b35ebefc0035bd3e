import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, open, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CSIDriver, PersistentVolume, Pod } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { seededRandom, silentLogger, systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { pathForPlugin, realPath } from '../../plugins/node-paths.ts';
import { FakeApi } from '../../testing/fake-api.ts';
import { ServiceAccountTokens } from '../objects/service-account-tokens.ts';
import type { StorageObjects } from '../objects/storage-objects.ts';
import { CsiVolumes } from './csi-volumes.ts';
import type { CsiDriver } from './driver.ts';
import type { ExpandRequest, PublishRequest } from './messages.ts';

const nothing = () => Promise.resolve(undefined);

describe.runIf(process.platform === 'linux')('CsiVolumes', () => {
  let rootDirectory: string;
  let told: string[];
  let published: PublishRequest | undefined;
  let isThere: boolean;
  let description: CSIDriver | undefined;
  let attached: StorageObjects['attachment'];

  /** Records the calls, and creates the directories that a real driver would mount. */
  const driver = {
    can: async () => true,
    expand: async ({ capacityRange }: ExpandRequest) => void told.push(`expand to ${capacityRange.requiredBytes}`),
    stage: async ({ volumeId }: { volumeId: string }) => void told.push(`stage ${volumeId}`),
    unstage: async (volumeId: string) => void told.push(`unstage ${volumeId}`),
    publish: async (request: PublishRequest) => {
      published = request;
      told.push(`publish ${request.volumeId}`);
      await mkdir(request.targetPath, { recursive: true });
    },
    unpublish: async (volumeId: string) => void told.push(`unpublish ${volumeId}`),
  } as unknown as CsiDriver;

  const volumes = (tokens = new ServiceAccountTokens(new ApiClient(new FakeApi()), systemClock, seededRandom(1))) => {
    const info = { nodeId: 'n', maxVolumesPerNode: 0 };
    const registered = { name: 'd', driver, info, driverPath: (path: string) => path };
    return new CsiVolumes({
      rootDirectory,
      nodeName: 'n1',
      registry: { find: () => (isThere ? registered : undefined) },
      references: { configMap: nothing, secret: nothing },
      objects: {
        claim: nothing,
        volume: nothing,
        node: nothing,
        driver: async () => description,
        resized: async (claim, size) => void told.push(`${claim.metadata?.name} has ${size}`),
        attachment: (name, notOlderThanMs) => attached(name, notOlderThanMs),
      },
      tokens,
      run: async () => '',
      logger: silentLogger,
    });
  };

  beforeEach(async () => {
    rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-csi-'));
    told = [];
    isThere = true;
    description = { metadata: { name: 'd' }, spec: { attachRequired: false, podInfoOnMount: true } };
    attached = nothing;
  });
  afterEach(() => rm(rootDirectory, { recursive: true, force: true }));

  const volume: PersistentVolume = {
    metadata: { name: 'pv' },
    spec: { accessModes: ['ReadWriteOnce'], csi: { driver: 'd', volumeHandle: 'v', volumeAttributes: { a: 'b' } } },
  };
  const claimed = { claim: {}, volume, readOnly: false };
  const pod = (uid: string): Pod => ({
    metadata: { name: uid, namespace: 'ns', uid },
    spec: { containers: [], volumes: [{ name: 'i', csi: { driver: 'd' } }] },
  });

  it('stages a volume before its first pod and unstages it after its last, also over a restart', async () => {
    await volumes().persistent(pod('p1'), claimed, 0);
    await volumes().persistent(pod('p2'), claimed, 0);
    expect(published?.volumeContext).toMatchObject({ a: 'b', 'csi.storage.k8s.io/pod.name': 'p2' });
    await volumes().tearDown('p1');
    expect(told).toEqual(['stage v', 'publish v', 'stage v', 'publish v', 'unpublish v']);
    await volumes().tearDown('p2');
    await volumes().tearDown('p2');
    expect(told.slice(5)).toEqual(['unpublish v', 'unstage v']);
    expect(existsSync(join(rootDirectory, 'pods/p2/volumes/kubernetes.io~csi/pv'))).toBe(false);
  });

  it('keeps vol_data.json until the driver has unpublished the volume', async () => {
    await volumes().persistent(pod('p1'), claimed, 0);
    isThere = false;
    await expect(volumes().tearDown('p1')).rejects.toThrow('driver name d not found');
    isThere = true;
    await volumes().tearDown('p1');
    expect(told.slice(2)).toEqual(['unpublish v', 'unstage v']);
  });

  it('waits until a volume is attached, and passes on the publish context', async () => {
    description = undefined;
    await expect(volumes().persistent(pod('p1'), claimed, 0)).rejects.toThrow('not attached to the node yet');
    attached = async (name) => ({
      metadata: { name },
      spec: { attacher: 'd', nodeName: 'n1', source: {} },
      status: { attached: true, attachmentMetadata: { lun: '7' } },
    });
    const own = volumes();
    await own.persistent(pod('p1'), claimed, 0);
    expect(published?.publishContext).toEqual({ lun: '7' });
    expect(own.inUse).toEqual(['kubernetes.io/csi/d^v']);
    await own.tearDown('p1');
    expect(own.inUse).toEqual([]);
  });

  it('replaces vol_data.json atomically', async () => {
    const note = join(rootDirectory, 'pods/p1/volumes/kubernetes.io~csi/pv/vol_data.json');
    await volumes().persistent(pod('p1'), claimed, 0);
    const before = await stat(note);
    await volumes().persistent(pod('p1'), claimed, 0);
    expect((await stat(note)).ino).not.toBe(before.ino);
  });

  it('does not miss a volume that is published during a scan for volumes in use', async () => {
    const folder = join(rootDirectory, 'pods/p0/volumes/kubernetes.io~csi/slow');
    const note = join(folder, 'vol_data.json');
    await mkdir(folder, { recursive: true });
    // Reading a pipe blocks until it is written.
    execFileSync('mkfifo', [note]);
    const own = volumes();
    const looking = own.refreshUse();
    const pipe = await open(note, 'w');
    await rm(note);
    description = undefined;
    attached = async (name) => ({
      metadata: { name },
      spec: { attacher: 'd', nodeName: 'n1', source: {} },
      status: { attached: true },
    });
    const publishing = own.persistent(pod('p1'), claimed, 0);
    await Promise.race([publishing, systemClock.sleep(500)]);
    await pipe.writeFile('{}');
    await pipe.close();
    await Promise.all([looking, publishing]);
    expect(own.inUse).toEqual(['kubernetes.io/csi/d^v']);
  });

  it('republishes with fresh tokens where the driver requires it', async () => {
    const api = new FakeApi();
    const own = volumes(new ServiceAccountTokens(new ApiClient(api), systemClock, seededRandom(1)));
    const tokenRequests = [{ audience: 'vault', expirationSeconds: 600 }];
    description = { metadata: { name: 'd' }, spec: { attachRequired: false, tokenRequests } };
    const { path } = (await own.persistent(pod('p1'), claimed, 0)) as { path: string };
    await own.refresh(pod('p1'), path, 0);
    expect(told).toEqual(['stage v', 'publish v']);
    description = { ...description, spec: { ...description.spec, requiresRepublish: true } };
    published = undefined;
    await own.refresh(pod('p1'), path, 0);
    expect(told.slice(2)).toEqual(['publish v']);
    expect(published).toMatchObject({ targetPath: path, stagingTargetPath: expect.stringContaining('globalmount') });
    const tokens = (published as PublishRequest | undefined)?.volumeContext['csi.storage.k8s.io/serviceAccount.tokens'];
    expect(JSON.parse(tokens ?? '')).toMatchObject({ vault: { token: expect.stringMatching(/./) } });
    description = { ...description, spec: { ...description.spec, serviceAccountTokenInSecrets: true } };
    await own.refresh(pod('p1'), path, 0);
    const { secrets, volumeContext } = published as unknown as PublishRequest;
    expect(secrets['csi.storage.k8s.io/serviceAccount.tokens']).toBe(tokens);
    expect(volumeContext).not.toHaveProperty('csi.storage.k8s.io/serviceAccount.tokens');
    await own.tearDown('p1');
    await own.refresh(pod('p1'), path, 0);
    expect(told.slice(4)).toEqual(['unpublish v', 'unstage v']);
  });

  it('expands a volume with its claim, once', async () => {
    const grown = { ...volume, spec: { ...volume.spec, capacity: { storage: '2Ki' } } };
    const claim = (storage: string) => ({ metadata: { name: 'c' }, status: { capacity: { storage } } });
    await volumes().grow({ claim: claim('1Ki'), volume: grown, readOnly: false }, '/v');
    await volumes().grow({ claim: claim('2Ki'), volume: grown, readOnly: false }, '/v');
    expect(told).toEqual(['expand to 2048', 'c has 2Ki']);
  });

  it('allows inline volumes only where the driver supports them', async () => {
    await expect(volumes().ephemeral(pod('p1'), 'i', 0)).rejects.toThrow('(only supports ["Persistent"])');
    description = { metadata: { name: 'd' }, spec: { volumeLifecycleModes: ['Ephemeral'] } };
    const { path } = await volumes().ephemeral(pod('p1'), 'i', 0);
    expect(path).toBe(join(rootDirectory, 'pods/p1/volumes/kubernetes.io~csi/i/mount'));
    await volumes().tearDown('p1');
    expect(told.map((line) => line.split(' ')[0])).toEqual(['publish', 'unpublish']);
  });
});

describe('a node that shares its host', () => {
  it('shows its own folder to plugins under the usual name, in both directions', () => {
    expect(realPath('/var/lib/kubelet/plugins/x', '/data/n1')).toBe('/data/n1/plugins/x');
    expect(realPath('/var/lib/kubelets', '/data/n1')).toBe('/var/lib/kubelets');
    const inPod = '/var/lib/kubelet/plugins/x/csi.sock';
    expect(pathForPlugin('/data/n1/pods/p', '/data/n1', inPod)).toBe('/var/lib/kubelet/pods/p');
    expect(pathForPlugin('/data/n1/pods/p', '/data/n1', '/data/n1/plugins/x/csi.sock')).toBe('/data/n1/pods/p');
  });
});
