// Stages CSI volumes on the node, publishes them to pods, and undoes both. Each step is recorded in a `vol_data.json`
// at upstream's path, so that a restarted kubelet can undo it.
// Upstream: pkg/volume/csi/csi_mounter.go.

import { createHash } from 'node:crypto';
import { mkdir, readFile, rm, rmdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type BoundPod, type CSIDriver, compareQuantities, quantityValue, type SecretReference } from '@wherry/api';
import { type Logger, writeAtomically } from '@wherry/daemon';
import type { References } from '../../apiclient/object-cache.ts';
import { KeyedMutex } from '../../concurrency/keyed-mutex.ts';
import type { RunCommand } from '../../host/commands.ts';
import { unlessMissing } from '../../host/errors.ts';
import { namesIn } from '../../host/files.ts';
import { mountAt } from '../../host/plan/mount-table.ts';
import type { HostVolume } from '../mount/host-volume.ts';
import { mountsBelow, mountTable } from '../mount/mounts.ts';
import { applyFsGroup } from '../mount/ownership.ts';
import { podPaths, podsRoot } from '../mount/paths.ts';
import type { ClaimedVolume } from '../objects/claimed-volume.ts';
import type { ServiceAccountTokens } from '../objects/service-account-tokens.ts';
import type { StorageObjects } from '../objects/storage-objects.ts';
import {
  type CsiSource,
  capabilityOf,
  changesGroup,
  ephemeralProblem,
  persistentSource,
  podAttributes,
} from '../plan/csi-request.ts';
import { VolumeError, VolumePending } from '../plan/volume-payload.ts';
import type { TextMap } from './messages.ts';
import type { PluginRegistry, RegisteredDriver } from './plugin-registry.ts';

export interface CsiVolumesOptions {
  readonly rootDirectory: string;
  readonly nodeName: string;
  readonly registry: Pick<PluginRegistry, 'find'>;
  readonly references: References;
  readonly objects: StorageObjects;
  readonly tokens: ServiceAccountTokens;
  readonly run: RunCommand;
  readonly logger: Logger;
}

/** What is in `vol_data.json`. */
interface VolumeData {
  readonly driverName: string;
  readonly volumeHandle: string;
  readonly volumeLifecycleMode: 'Persistent' | 'Ephemeral';
  /** The volume was attached by a VolumeAttachment, and may be detached once no pod mounts it. */
  readonly attached: boolean;
}

type VolumeKey = Pick<VolumeData, 'driverName' | 'volumeHandle'>;

interface Secrets {
  readonly stage?: SecretReference | undefined;
  readonly publish?: SecretReference | undefined;
}

/** The arguments of a NodePublishVolume call, kept for republishing. */
interface Publication {
  readonly name: string;
  readonly source: CsiSource;
  readonly secrets: Secrets;
}

const DATA_FILE = 'vol_data.json';
const DRAFT_FILE = 'vol_data.json.new';
/** The mutex key for `refreshUse`. Staging keys contain a slash, so it collides with none. */
const IN_USE = 'in use';
const hash = (text: string): string => createHash('sha256').update(text).digest('hex');

export class CsiVolumes {
  readonly #options: CsiVolumesOptions;
  /** Serializes staging for a volume's first pod with unstaging after its last. */
  readonly #mutex = new KeyedMutex();
  /** Attachable volumes on this node, by upstream's unique names. */
  #inUse: ReadonlySet<string> = new Set();
  /** By the pod's uid and the path of the volume. */
  readonly #publications = new Map<string, Map<string, Publication>>();

  constructor(options: CsiVolumesOptions) {
    this.#options = options;
  }

  get inUse(): readonly string[] {
    return [...this.#inUse].sort();
  }

  /**
   * Recomputes `inUse` from the vol_data.json files. Serialized, so that an older scan cannot overwrite a newer one.
   */
  refreshUse(): Promise<void> {
    return this.#mutex.run(IN_USE, () => this.#readUse());
  }

  async #readUse(): Promise<void> {
    const attached = (await this.#published()).filter((data) => data.attached);
    this.#inUse = new Set(attached.map((data) => `kubernetes.io/csi/${data.driverName}^${data.volumeHandle}`));
  }

  /** Undefined if the PersistentVolume is not a CSI volume. */
  async persistent(
    pod: BoundPod,
    { volume, readOnly }: ClaimedVolume,
    notOlderThanMs: number,
  ): Promise<HostVolume | undefined> {
    const source = persistentSource(volume, readOnly);
    if (source === undefined) return undefined;
    const csi = volume.spec?.csi;
    const secrets = { stage: csi?.nodeStageSecretRef, publish: csi?.nodePublishSecretRef };
    return this.#publishFirst(pod, { name: volume.metadata.name, source, secrets }, notOlderThanMs);
  }

  /** Calls NodeExpandVolume if the volume is larger than its claim's status, and updates the claim. */
  async grow({ claim, volume, readOnly }: ClaimedVolume, path: string): Promise<void> {
    const source = persistentSource(volume, readOnly);
    const size = volume.spec?.capacity?.['storage'];
    const known = claim.status?.capacity?.['storage'];
    if (source === undefined || size === undefined || known === undefined) return;
    if (compareQuantities(size, known) <= 0) return;
    const { driver, driverPath } = this.#driver(source.driver);
    const data = { driverName: source.driver, volumeHandle: source.handle };
    await this.#mutex.run(stagingKey(data), async () =>
      driver.expand({
        volumeId: source.handle,
        volumePath: driverPath(path),
        stagingTargetPath: (await driver.can('stage')) ? driverPath(this.#stagingPath(data)) : '',
        volumeCapability: capabilityOf(source),
        capacityRange: { requiredBytes: quantityValue(size) },
      }),
    );
    await this.#options.objects.resized(claim, size);
  }

  async ephemeral(pod: BoundPod, name: string, notOlderThanMs: number): Promise<HostVolume> {
    const csi = pod.spec?.volumes?.find((volume) => volume.name === name)?.csi;
    if (csi === undefined) throw new VolumeError(`volume "${name}" has no CSI source`);
    const problem = ephemeralProblem(csi.driver, await this.#options.objects.driver(csi.driver, notOlderThanMs));
    if (problem !== undefined) throw new VolumeError(problem);
    const source: CsiSource = {
      driver: csi.driver,
      handle: `csi-${hash(`${pod.metadata.uid}${name}`)}`,
      fsType: csi.fsType ?? '',
      readOnly: csi.readOnly === true,
      attributes: csi.volumeAttributes ?? {},
      accessModes: ['ReadWriteOnce'],
      mountOptions: [],
      isBlock: false,
      isEphemeral: true,
    };
    const secret = csi.nodePublishSecretRef?.name;
    const publish = secret === undefined ? undefined : { name: secret, namespace: pod.metadata.namespace };
    return this.#publishFirst(pod, { name, source, secrets: { publish } }, notOlderThanMs);
  }

  /** Publishes a volume again if its driver sets `requiresRepublish`, for example to renew its tokens. */
  async refresh(pod: BoundPod, path: string, notOlderThanMs: number): Promise<void> {
    const publication = this.#publications.get(pod.metadata.uid)?.get(path);
    if (publication === undefined) return;
    const csiDriver = await this.#options.objects.driver(publication.source.driver, notOlderThanMs);
    if (csiDriver?.spec.requiresRepublish === true) await this.#publish(pod, publication, notOlderThanMs, true);
  }

  async #publishFirst(pod: BoundPod, publication: Publication, notOlderThanMs: number): Promise<HostVolume> {
    const volume = await this.#publish(pod, publication, notOlderThanMs, false);
    const { uid } = pod.metadata;
    const ofPod = this.#publications.get(uid) ?? new Map<string, Publication>();
    this.#publications.set(uid, ofPod.set(volume.path, publication));
    return volume;
  }

  async #publish(
    pod: BoundPod,
    { name, source, secrets }: Publication,
    notOlderThanMs: number,
    isStaged: boolean,
  ): Promise<HostVolume> {
    const { rootDirectory, objects, run, logger } = this.#options;
    const registered = this.#driver(source.driver);
    const csiDriver = await objects.driver(source.driver, notOlderThanMs);
    const publishContext = source.isEphemeral ? {} : await this.#attachment(source, csiDriver, notOlderThanMs);
    const folder = podPaths(rootDirectory, pod.metadata.uid).volume('csi', name);
    const target = join(folder, 'mount');
    const common = {
      volumeId: source.handle,
      publishContext,
      volumeCapability: capabilityOf(source),
      volumeContext: source.attributes,
    };
    const mode = source.isEphemeral ? 'Ephemeral' : 'Persistent';
    const data: VolumeData = {
      driverName: source.driver,
      volumeHandle: source.handle,
      volumeLifecycleMode: mode,
      attached: !source.isEphemeral && csiDriver?.spec.attachRequired !== false,
    };
    await this.#mutex.run(stagingKey(data), async () => {
      await writeVolumeData(folder, data);
      await this.refreshUse();
      const stage = isStaged ? undefined : () => this.#secret(secrets.stage, 0);
      const staging = source.isEphemeral ? undefined : await this.#stage(registered, data, common, stage);
      const tokens = await this.#tokens(pod, csiDriver?.spec.tokenRequests ?? []);
      // Drivers may log the volume context, but never secrets (KEP-5538).
      const areSecret = csiDriver?.spec.serviceAccountTokenInSecrets === true;
      await registered.driver.publish({
        ...common,
        stagingTargetPath: staging === undefined ? '' : registered.driverPath(staging),
        targetPath: registered.driverPath(target),
        readonly: source.readOnly,
        secrets: { ...(await this.#secret(secrets.publish, notOlderThanMs)), ...(areSecret && tokens) },
        volumeContext: {
          ...source.attributes,
          ...podAttributes(pod, csiDriver, source.isEphemeral),
          ...(!areSecret && tokens),
        },
      });
    });
    const { fsGroup: group, fsGroupChangePolicy: policy } = pod.spec?.securityContext ?? {};
    if (group !== undefined && changesGroup(source, csiDriver)) {
      await applyFsGroup(run, target, { group, policy, readOnly: source.readOnly, logger });
    }
    const grows = !source.isEphemeral && (await registered.driver.can('expand'));
    // Upstream's rule: the mount's options tell whether its file system keeps SELinux labels.
    const relabel = !source.readOnly && mountAt(await mountTable(), target)?.options.includes('seclabel') === true;
    return { path: target, kind: source.isBlock ? 'device' : 'files', readOnly: source.readOnly, grows, relabel };
  }

  #driver(name: string): RegisteredDriver {
    const registered = this.#options.registry.find(name);
    if (registered !== undefined) return registered;
    // The driver may still be starting.
    throw new VolumePending(
      `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name ${name} not found in the list of registered CSI drivers`,
    );
  }

  /**
   * @param secret reads the staging secret; undefined when the volume is staged already
   * @returns the staging path; undefined if the driver does not stage
   */
  async #stage(
    { driver, driverPath }: RegisteredDriver,
    data: VolumeData,
    common: Omit<Parameters<RegisteredDriver['driver']['stage']>[0], 'stagingTargetPath' | 'secrets'>,
    secret: (() => Promise<TextMap>) | undefined,
  ): Promise<string | undefined> {
    if (!(await driver.can('stage'))) return undefined;
    const path = this.#stagingPath(data);
    if (secret === undefined) return path;
    await mkdir(path, { recursive: true, mode: 0o750 });
    await writeVolumeData(dirname(path), data);
    // The call is idempotent, and it restores a mount that a reboot removed.
    await driver.stage({ ...common, stagingTargetPath: driverPath(path), secrets: await secret() });
    return path;
  }

  #stagingPath({ driverName, volumeHandle }: VolumeKey): string {
    const { rootDirectory } = this.#options;
    return join(rootDirectory, 'plugins/kubernetes.io/csi', driverName, hash(volumeHandle), 'globalmount');
  }

  /**
   * The publish context from the VolumeAttachment. It is required unless the CSIDriver sets `attachRequired: false`.
   */
  async #attachment(
    { driver, handle }: CsiSource,
    csiDriver: CSIDriver | undefined,
    notOlderThanMs: number,
  ): Promise<TextMap> {
    if (csiDriver?.spec.attachRequired === false) return {};
    const { objects, nodeName } = this.#options;
    const name = `csi-${hash(`${handle}${driver}${nodeName}`)}`;
    const attachment = await objects.attachment(name, notOlderThanMs);
    if (attachment?.status?.attached === true) return attachment.status.attachmentMetadata ?? {};
    const reason = attachment?.status?.attachError?.message;
    if (reason !== undefined) throw new VolumeError(reason);
    throw new VolumePending(`volume ${handle} is not attached to the node yet (VolumeAttachment ${name})`);
  }

  async #secret(reference: SecretReference | undefined, notOlderThanMs: number): Promise<TextMap> {
    if (reference === undefined) return {};
    const { name = '', namespace = '' } = reference;
    const secret = await this.#options.references.secret(namespace, name, notOlderThanMs);
    if (secret === undefined) throw new VolumeError(`secret "${namespace}/${name}" not found`);
    const entries = Object.entries(secret.data ?? {});
    return Object.fromEntries(entries.map(([key, base64]) => [key, Buffer.from(base64, 'base64').toString('utf8')]));
  }

  async #tokens(
    pod: BoundPod,
    requests: readonly { readonly audience: string; readonly expirationSeconds?: number }[],
  ): Promise<TextMap> {
    if (requests.length === 0) return {};
    const tokens = await Promise.all(
      requests.map(async ({ audience, expirationSeconds = 3_600 }) => {
        const spec = { audience: audience === '' ? undefined : audience, expirationSeconds };
        return [audience, await this.#options.tokens.tokenStatus(pod, spec)] as const;
      }),
    );
    return { 'csi.storage.k8s.io/serviceAccount.tokens': JSON.stringify(Object.fromEntries(tokens)) };
  }

  /**
   * Unpublishes all CSI volumes of a pod, and unstages those that no other pod uses.
   * @throws while a driver is unavailable
   */
  async tearDown(podUid: string): Promise<void> {
    this.#publications.delete(podUid);
    const folder = podPaths(this.#options.rootDirectory, podUid).volume('csi', '');
    for (const name of await namesIn(folder)) {
      const own = join(folder, name);
      const data = await readVolumeData(own);
      // The file is written before the first call to the driver, so without it there is nothing to undo.
      if (data === undefined) continue;
      await this.#mutex.run(stagingKey(data), async () => {
        const { driver, driverPath } = this.#driver(data.driverName);
        const target = join(own, 'mount');
        await driver.unpublish(data.volumeHandle, driverPath(target));
        await removeVolumeData(own, target);
        const staging = this.#stagingPath(data);
        if (data.volumeLifecycleMode === 'Ephemeral' || (await readVolumeData(dirname(staging))) === undefined) return;
        if (await this.#isPublished(data)) return;
        await driver.unstage(data.volumeHandle, driverPath(staging));
        await removeVolumeData(dirname(staging), staging);
      });
      await this.refreshUse();
    }
  }

  /** Whether any pod of this node has the volume. */
  async #isPublished(volume: VolumeKey): Promise<boolean> {
    return (await this.#published()).some((data) => stagingKey(data) === stagingKey(volume));
  }

  async #published(): Promise<readonly VolumeData[]> {
    const { rootDirectory } = this.#options;
    const found: VolumeData[] = [];
    for (const uid of await namesIn(podsRoot(rootDirectory))) {
      const folder = podPaths(rootDirectory, uid).volume('csi', '');
      for (const name of await namesIn(folder)) {
        const data = await readVolumeData(join(folder, name));
        if (data !== undefined) found.push(data);
      }
    }
    return found;
  }
}

const stagingKey = ({ driverName, volumeHandle }: VolumeKey): string => `${driverName}/${volumeHandle}`;

/** Atomic, because the file is read concurrently and the kubelet may be killed. */
async function writeVolumeData(folder: string, data: VolumeData): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o750 });
  await writeAtomically(join(folder, DATA_FILE), JSON.stringify(data), 0o666);
}

async function readVolumeData(folder: string): Promise<VolumeData | undefined> {
  const text = await readFile(join(folder, DATA_FILE), 'utf8').catch(unlessMissing);
  return text === undefined ? undefined : (JSON.parse(text) as VolumeData);
}

/** Removes the directory and its vol_data.json, but never anything inside a volume. */
async function removeVolumeData(folder: string, target: string): Promise<void> {
  if ((await mountsBelow(target)).length > 0) throw new VolumeError(`${target} is still mounted`);
  for (const name of [DRAFT_FILE, DATA_FILE]) await rm(join(folder, name), { force: true });
  await rmdir(target).catch(unlessMissing);
  await rmdir(folder).catch(unlessMissing);
}
