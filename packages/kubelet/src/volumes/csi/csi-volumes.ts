// Volumes of CSI drivers: made ready on the node (staged), given to pods (published), and taken back in reverse. What was
// done is noted in files beside the mounts, in upstream's places, so that a restarted kubelet can undo it.
import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { compareQuantities, type Pod, quantityValue, type SecretReference } from '@wherry/api';
import type { References } from '../../apiclient/object-cache.ts';
import { KeyedTurns } from '../../concurrency/keyed-mutex.ts';
import type { RunCommand } from '../../host/commands.ts';
import { mountAt } from '../../host/plan/mount-table.ts';
import type { HostVolume } from '../mount/host-volume.ts';
import { mountsBelow, mountTable } from '../mount/mounts.ts';
import { giveToGroup } from '../mount/ownership.ts';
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
}

/** What is in `vol_data.json`. */
interface VolumeData {
  readonly driverName: string;
  readonly volumeHandle: string;
  readonly volumeLifecycleMode: 'Persistent' | 'Ephemeral';
  /** An attacher brought it here, and may take it away once nobody has it mounted. */
  readonly attached: boolean;
}

type VolumeKey = Pick<VolumeData, 'driverName' | 'volumeHandle'>;

interface Secrets {
  readonly stage?: SecretReference | undefined;
  readonly publish?: SecretReference | undefined;
}

/** What a driver was asked for a pod, to be asked again. */
interface Publication {
  readonly name: string;
  readonly source: CsiSource;
  readonly secrets: Secrets;
}

const dataFile = 'vol_data.json';
const draftFile = 'vol_data.json.new';
/** No staging key: those have a slash. */
const IN_USE = 'in use';
const hash = (text: string): string => createHash('sha256').update(text).digest('hex');

export class CsiVolumes {
  readonly #options: CsiVolumesOptions;
  /** A volume is staged for its first pod and unstaged after its last: never both at once. */
  readonly #turns = new KeyedTurns();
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

  /** Reads from the notes which volumes are here. A look that began earlier must not have the last word. */
  refreshUse(): Promise<void> {
    return this.#turns.run(IN_USE, () => this.#readUse());
  }

  async #readUse(): Promise<void> {
    const found = new Set<string>();
    for (const { driverName, volumeHandle, attached } of await this.#published()) {
      if (attached) found.add(`kubernetes.io/csi/${driverName}^${volumeHandle}`);
    }
    this.#inUse = found;
  }

  /** undefined: the volume is of another kind. */
  async persistent(
    pod: Pod,
    { volume, readOnly }: ClaimedVolume,
    notOlderThanMs: number,
  ): Promise<HostVolume | undefined> {
    const source = persistentSource(volume, readOnly);
    if (source === undefined) return undefined;
    const csi = volume.spec?.csi;
    const secrets = { stage: csi?.nodeStageSecretRef, publish: csi?.nodePublishSecretRef };
    return this.#publishFirst(pod, { name: volume.metadata?.name ?? '', source, secrets }, notOlderThanMs);
  }

  /** Lets the driver make use of a volume that is larger than its claim knows, and tells the claim. */
  async grow({ claim, volume, readOnly }: ClaimedVolume, path: string): Promise<void> {
    const source = persistentSource(volume, readOnly);
    const size = volume.spec?.capacity?.['storage'];
    const known = claim.status?.capacity?.['storage'];
    if (source === undefined || size === undefined || known === undefined) return;
    if (compareQuantities(size, known) <= 0) return;
    const { driver, spell } = this.#driver(source.driver);
    const data = { driverName: source.driver, volumeHandle: source.handle };
    await this.#turns.run(stagingKey(data), async () =>
      driver.expand({
        volumeId: source.handle,
        volumePath: spell(path),
        stagingTargetPath: (await driver.can('stage')) ? spell(this.#stagingPath(data)) : '',
        volumeCapability: capabilityOf(source),
        capacityRange: { requiredBytes: quantityValue(size) },
      }),
    );
    await this.#options.objects.resized(claim, size);
  }

  async ephemeral(pod: Pod, name: string, notOlderThanMs: number): Promise<HostVolume> {
    const csi = pod.spec?.volumes?.find((volume) => volume.name === name)?.csi;
    if (csi === undefined) throw new VolumeError(`volume "${name}" has no CSI source`);
    const problem = ephemeralProblem(csi.driver, await this.#options.objects.driver(csi.driver, notOlderThanMs));
    if (problem !== undefined) throw new VolumeError(problem);
    const source: CsiSource = {
      driver: csi.driver,
      handle: `csi-${hash(`${pod.metadata?.uid ?? ''}${name}`)}`,
      fsType: csi.fsType ?? '',
      readOnly: csi.readOnly === true,
      attributes: csi.volumeAttributes ?? {},
      accessModes: ['ReadWriteOnce'],
      mountOptions: [],
      isBlock: false,
      isEphemeral: true,
    };
    const secret = csi.nodePublishSecretRef?.name;
    const publish = secret === undefined ? undefined : { name: secret, namespace: pod.metadata?.namespace ?? '' };
    return this.#publishFirst(pod, { name, source, secrets: { publish } }, notOlderThanMs);
  }

  /** Publishes a pod's volume anew where its driver wants that (`requiresRepublish`): the tokens it got have a short life. */
  async refresh(pod: Pod, path: string, notOlderThanMs: number): Promise<void> {
    const publication = this.#publications.get(pod.metadata?.uid ?? '')?.get(path);
    if (publication === undefined) return;
    const description = await this.#options.objects.driver(publication.source.driver, notOlderThanMs);
    if (description?.spec.requiresRepublish === true) await this.#publish(pod, publication, notOlderThanMs, true);
  }

  async #publishFirst(pod: Pod, publication: Publication, notOlderThanMs: number): Promise<HostVolume> {
    const volume = await this.#publish(pod, publication, notOlderThanMs, false);
    const uid = pod.metadata?.uid ?? '';
    const ofPod = this.#publications.get(uid) ?? new Map<string, Publication>();
    this.#publications.set(uid, ofPod.set(volume.path, publication));
    return volume;
  }

  async #publish(
    pod: Pod,
    { name, source, secrets }: Publication,
    notOlderThanMs: number,
    isStaged: boolean,
  ): Promise<HostVolume> {
    const { rootDirectory, objects } = this.#options;
    const registered = this.#driver(source.driver);
    const description = await objects.driver(source.driver, notOlderThanMs);
    const publishContext = source.isEphemeral ? {} : await this.#attachment(source, description, notOlderThanMs);
    const folder = podPaths(rootDirectory, pod.metadata?.uid ?? '').volume('csi', name);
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
      attached: !source.isEphemeral && description?.spec.attachRequired !== false,
    };
    await this.#turns.run(stagingKey(data), async () => {
      await note(folder, data);
      await this.refreshUse();
      const stage = isStaged ? undefined : () => this.#secret(secrets.stage, 0);
      const staging = source.isEphemeral ? undefined : await this.#stage(registered, data, common, stage);
      const tokens = await this.#tokens(pod, description?.spec.tokenRequests ?? []);
      // Drivers log the context, and never secrets (KEP-5538).
      const areSecret = description?.spec.serviceAccountTokenInSecrets === true;
      await registered.driver.publish({
        ...common,
        stagingTargetPath: staging === undefined ? '' : registered.spell(staging),
        targetPath: registered.spell(target),
        readonly: source.readOnly,
        secrets: { ...(await this.#secret(secrets.publish, notOlderThanMs)), ...(areSecret && tokens) },
        volumeContext: {
          ...source.attributes,
          ...podAttributes(pod, description, source.isEphemeral),
          ...(!areSecret && tokens),
        },
      });
    });
    const { fsGroup: group, fsGroupChangePolicy: policy } = pod.spec?.securityContext ?? {};
    if (group !== undefined && changesGroup(source, description)) {
      await giveToGroup(this.#options.run, target, { group, policy, readOnly: source.readOnly });
    }
    const grows = !source.isEphemeral && (await registered.driver.can('expand'));
    // Upstream's rule: the mount's options tell whether its file system keeps SELinux labels.
    const relabel = !source.readOnly && mountAt(await mountTable(), target)?.options.includes('seclabel') === true;
    return { path: target, kind: source.isBlock ? 'device' : 'files', readOnly: source.readOnly, grows, relabel };
  }

  #driver(name: string): RegisteredDriver {
    const registered = this.#options.registry.find(name);
    if (registered !== undefined) return registered;
    // It may be starting, as this pod is.
    throw new VolumePending(
      `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name ${name} not found in the list of registered CSI drivers`,
    );
  }

  /**
   * @param secret what the driver needs for it; undefined when the volume is staged already
   * @returns where it is staged; undefined if the driver does without
   */
  async #stage(
    { driver, spell }: RegisteredDriver,
    data: VolumeData,
    common: Omit<Parameters<RegisteredDriver['driver']['stage']>[0], 'stagingTargetPath' | 'secrets'>,
    secret: (() => Promise<TextMap>) | undefined,
  ): Promise<string | undefined> {
    if (!(await driver.can('stage'))) return undefined;
    const path = this.#stagingPath(data);
    if (secret === undefined) return path;
    await mkdir(path, { recursive: true, mode: 0o750 });
    await note(dirname(path), data);
    // Drivers answer a repeated call with success; it also mends what a reboot has unmounted.
    await driver.stage({ ...common, stagingTargetPath: spell(path), secrets: await secret() });
    return path;
  }

  #stagingPath({ driverName, volumeHandle }: VolumeKey): string {
    const { rootDirectory } = this.#options;
    return join(rootDirectory, 'plugins/kubernetes.io/csi', driverName, hash(volumeHandle), 'globalmount');
  }

  /** What the attacher says of the volume on this node. Drivers need none only if their CSIDriver says so. */
  async #attachment(
    { driver, handle }: CsiSource,
    description: Awaited<ReturnType<StorageObjects['driver']>>,
    notOlderThanMs: number,
  ): Promise<TextMap> {
    if (description?.spec.attachRequired === false) return {};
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
    pod: Pod,
    requests: readonly { readonly audience: string; readonly expirationSeconds?: number }[],
  ): Promise<TextMap> {
    if (requests.length === 0) return {};
    const tokens = await Promise.all(
      requests.map(async ({ audience, expirationSeconds = 3_600 }) => {
        const wish = { audience: audience === '' ? undefined : audience, expirationSeconds };
        return [audience, await this.#options.tokens.held(pod, wish)] as const;
      }),
    );
    return { 'csi.storage.k8s.io/serviceAccount.tokens': JSON.stringify(Object.fromEntries(tokens)) };
  }

  /** Takes all CSI volumes back from a pod, and from the node those that no other pod has. @throws while a driver is away */
  async tearDown(podUid: string): Promise<void> {
    this.#publications.delete(podUid);
    const folder = podPaths(this.#options.rootDirectory, podUid).volume('csi', '');
    for (const name of await namesIn(folder)) {
      const own = join(folder, name);
      const data = await noted(own);
      // Nothing was asked of a driver before the note was there.
      if (data === undefined) continue;
      await this.#turns.run(stagingKey(data), async () => {
        const { driver, spell } = this.#driver(data.driverName);
        const target = join(own, 'mount');
        await driver.unpublish(data.volumeHandle, spell(target));
        await forget(own, target);
        const staging = this.#stagingPath(data);
        if (data.volumeLifecycleMode === 'Ephemeral' || (await noted(dirname(staging))) === undefined) return;
        if (await this.#isPublished(data)) return;
        await driver.unstage(data.volumeHandle, spell(staging));
        await forget(dirname(staging), staging);
      });
      await this.refreshUse();
    }
  }

  /** To any pod of this node. */
  async #isPublished({ driverName, volumeHandle }: VolumeData): Promise<boolean> {
    return (await this.#published()).some(
      (data) => data.driverName === driverName && data.volumeHandle === volumeHandle,
    );
  }

  async #published(): Promise<readonly VolumeData[]> {
    const { rootDirectory } = this.#options;
    const found: VolumeData[] = [];
    for (const uid of await namesIn(podsRoot(rootDirectory))) {
      const folder = podPaths(rootDirectory, uid).volume('csi', '');
      for (const name of await namesIn(folder)) {
        const data = await noted(join(folder, name));
        if (data !== undefined) found.push(data);
      }
    }
    return found;
  }
}

const stagingKey = ({ driverName, volumeHandle }: VolumeKey): string => `${driverName}/${volumeHandle}`;

/** Others read it at any moment, and a kubelet may be killed: it is there as a whole or not at all. */
async function note(folder: string, data: VolumeData): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o750 });
  await writeFile(join(folder, draftFile), JSON.stringify(data));
  await rename(join(folder, draftFile), join(folder, dataFile));
}

async function noted(folder: string): Promise<VolumeData | undefined> {
  const text = await readFile(join(folder, dataFile), 'utf8').catch(unlessMissing);
  return text === undefined ? undefined : (JSON.parse(text) as VolumeData);
}

/** Removes folder and note; never anything inside a volume. */
async function forget(folder: string, target: string): Promise<void> {
  if ((await mountsBelow(target)).length > 0) throw new VolumeError(`${target} is still mounted`);
  for (const name of [draftFile, dataFile]) await rm(join(folder, name), { force: true });
  await rmdir(target).catch(unlessMissing);
  await rmdir(folder).catch(unlessMissing);
}

async function namesIn(folder: string): Promise<readonly string[]> {
  return (await readdir(folder).catch(unlessMissing)) ?? [];
}

function unlessMissing(error: unknown): undefined {
  if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
  throw error;
}
