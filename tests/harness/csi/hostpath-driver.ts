// A CSI driver whose volumes are directories, or the device that their attribute `device` names: node service and
// registration, as a process of its own.
//   node tests/harness/csi/hostpath-driver.ts <kubelet's root directory> <name> <node id>
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir, rm, rmdir, unlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { serve } from './serve.ts';

const [root = '', name = '', nodeId = ''] = process.argv.slice(2);
if (nodeId === '') {
  throw new Error('Say where and who: hostpath-driver.ts <root directory> <name> <node id>');
}

const run = promisify(execFile);
const folder = join(root, 'plugins', name);
const endpoint = join(folder, 'csi.sock');
const registrationSocket = join(root, 'plugins_registry', `${name}-reg.sock`);
const dataOf = (volumeId: string): string => join(folder, 'data', volumeId);

interface VolumeRequest {
  readonly volumeId: string;
  readonly stagingTargetPath: string;
  readonly targetPath: string;
  readonly readonly: boolean;
  readonly volumeContext: Readonly<Record<string, string>>;
}

/** Creates a directory that pods of any user can write to. */
async function makeData(path: string): Promise<void> {
  await mkdir(path, { recursive: true });
  await chmod(path, 0o777);
}

async function bind(from: string, to: string, readOnly: boolean): Promise<void> {
  if (!from.startsWith('/dev/')) {
    await mkdir(to, { recursive: true });
  } else if (!existsSync(to)) {
    await writeFile(to, '');
  }
  const { stdout } = await run('findmnt', ['--noheadings', '--mountpoint', to]).catch(() => ({ stdout: '' }));
  // The call is idempotent.
  if (stdout !== '') {
    return;
  }
  await run('mount', ['--bind', from, to]);
  if (readOnly) {
    await run('mount', ['-o', 'remount,bind,ro', to]);
  }
}

async function unbind(path: string): Promise<void> {
  await run('umount', [path]).catch(() => undefined);
  await rmdir(path)
    .catch(() => unlink(path))
    .catch(() => undefined);
}

const say = (what: string, volumeId: string): void => void process.stdout.write(`${what} ${volumeId}\n`);

/** The volume attribute `fail` names a call that fails. With `record`, each request is written to a file of the volume. */
async function followAttributes(call: 'stage' | 'publish', request: VolumeRequest): Promise<void> {
  const { fail, record } = request.volumeContext;
  if (fail === call) {
    throw new Error(`${call} was told to fail`);
  }
  if (record === undefined) {
    return;
  }
  const text = JSON.stringify(request, undefined, 1).replaceAll(root, '');
  await writeFile(join(dataOf(request.volumeId), `.${call}`), `${text}\n`);
}

const node = {
  NodeGetInfo: () => ({ nodeId, maxVolumesPerNode: 5 }),
  NodeGetCapabilities: () => ({
    capabilities: ['STAGE_UNSTAGE_VOLUME', 'EXPAND_VOLUME'].map((type) => ({ rpc: { type } })),
  }),
  async NodeStageVolume(request: VolumeRequest) {
    const { volumeId, stagingTargetPath } = request;
    say('stage', volumeId);
    await makeData(dataOf(volumeId));
    await followAttributes('stage', request);
    if (request.volumeContext['device'] === undefined) {
      await bind(dataOf(volumeId), stagingTargetPath, false);
    }
    return {};
  },
  async NodeUnstageVolume({ volumeId, stagingTargetPath }: VolumeRequest) {
    say('unstage', volumeId);
    await unbind(stagingTargetPath);
    return {};
  },
  async NodePublishVolume(request: VolumeRequest) {
    const { volumeId, stagingTargetPath, targetPath, readonly, volumeContext } = request;
    say('publish', volumeId);
    const isEphemeral = volumeContext['csi.storage.k8s.io/ephemeral'] === 'true';
    const from = isEphemeral ? dataOf(volumeId) : stagingTargetPath;
    if (isEphemeral) {
      await makeData(from);
    }
    if (isEphemeral) {
      await writeFile(join(from, 'pod'), volumeContext['csi.storage.k8s.io/pod.name'] ?? '');
      await writeFile(join(from, 'tokens'), volumeContext['csi.storage.k8s.io/serviceAccount.tokens'] ?? '');
    }
    await followAttributes('publish', request);
    await bind(volumeContext['device'] ?? from, targetPath, readonly);
    return {};
  },
  NodeExpandVolume({ volumeId }: VolumeRequest) {
    say('expand', volumeId);
    return {};
  },
  async NodeUnpublishVolume({ volumeId, targetPath }: VolumeRequest) {
    say('unpublish', volumeId);
    await unbind(targetPath);
    // Kubelets name inline ephemeral volumes csi-…; these are deleted with their pod.
    if (volumeId.startsWith('csi-')) {
      await rm(dataOf(volumeId), { recursive: true, force: true });
    }
    return {};
  },
};

const registration = {
  GetInfo: () => ({ type: 'CSIPlugin', name, endpoint, supportedVersions: ['1.0.0'] }),
  NotifyRegistrationStatus({
    pluginRegistered,
    error,
  }: {
    readonly pluginRegistered: boolean;
    readonly error: string;
  }) {
    say(pluginRegistered ? 'registered' : `refused: ${error}`, name);
    return {};
  },
};

await mkdir(folder, { recursive: true });
for (const socket of [endpoint, registrationSocket]) {
  await rm(socket, { force: true });
}
const servers = [
  await serve(endpoint, { 'csi.v1.Node': node }),
  await serve(registrationSocket, { 'pluginregistration.Registration': registration }),
];
process.on('SIGTERM', async () => {
  for (const server of servers) {
    server.forceShutdown();
  }
  await Promise.all([endpoint, registrationSocket].map((socket) => rm(socket, { force: true })));
  process.exit(0);
});
