// The operations on a CSI volume. A path's record is written before the driver is asked to mount it, and removed after
// the driver has unmounted it, so the kubelet may be killed between any two steps.
// Upstream: pkg/volume/util/operationexecutor/operation_generator.go and pkg/volume/csi/csi_mounter.go.

import { type BoundPod, type CSIDriver, quantityValue, type SecretReference } from '@wherry/api';
import type { Logger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { References } from '../../apiclient/object-cache.ts';
import { podEvents } from '../../apiclient/pod-events.ts';
import type { ServiceAccountTokens } from '../objects/service-account-tokens.ts';
import {
  capabilityOf,
  changesGroup,
  lifecycleMode,
  lifecycleProblem,
  type NodeCapabilities,
  podAttributes,
} from '../plan/csi-request.ts';
import type { CsiVolume, MountPoint, MountRequest, Operation, Publication } from '../plan/csi-state.ts';
import { AttachLimitExceeded, VolumeError, VolumePending } from '../plan/volume-payload.ts';
import { IN_USE_BY_ANOTHER_POD } from '../plan/volume-use.ts';
import {
  type AttachmentOptions,
  attachmentName,
  exceedsAttachLimit,
  readPublishContext,
  verifyNodeStatus,
} from './attachment.ts';
import type { CsiDisk, VolumeData } from './csi-disk.ts';
import { isFinalError } from './errors.ts';
import { Expander, type ExpanderOptions, ExpansionError } from './expander.ts';
import type { StageRequest, TextMap } from './messages.ts';
import type { PluginRegistry, RegisteredDriver } from './plugin-registry.ts';

export interface MounterOptions extends AttachmentOptions, ExpanderOptions {
  readonly registry: Pick<PluginRegistry, 'find'>;
  readonly references: References;
  readonly tokens: Pick<ServiceAccountTokens, 'tokenStatus'>;
  readonly disk: CsiDisk;
  readonly logger: Logger;
}

interface Connection extends RegisteredDriver {
  readonly capabilities: NodeCapabilities;
}

/** What the calls of one operation share. */
interface Attempt extends MountRequest, Connection {
  readonly volume: CsiVolume;
  readonly csiDriver: CSIDriver | undefined;
  readonly publishContext: TextMap;
  readonly notOlderThanMs: number;
}

/** Upstream's podAttachAndMountTimeout. Until then a volume that is being detached may make room. */
const LIMIT_CHECK_MS = 123_000;

export class Mounter {
  readonly #options: MounterOptions;
  readonly #expander: Expander;

  constructor(options: MounterOptions) {
    this.#options = options;
    this.#expander = new Expander(options);
  }

  execute(volume: CsiVolume, operation: Operation): Promise<void> {
    switch (operation.kind) {
      case 'mount':
        return this.#mount(volume, operation.point, operation.request);
      case 'refresh':
        return this.#refresh(volume, operation.point, operation.request);
      case 'unpublish':
        return this.#unpublish(volume, operation.point);
      case 'unstage':
        return this.#unstage(volume);
    }
  }

  async #mount(volume: CsiVolume, publication: Publication, request: MountRequest): Promise<void> {
    const { objects, disk, clock } = this.#options;
    const { source, claimed } = request;
    const startMs = clock.monotonicMs();
    const csiDriver = await objects.driver(volume.driver, startMs);
    const isAttachable = requiresAttachment(request, csiDriver);
    // A CSIDriver can be replaced, but what was mounted as an attached volume stays one.
    const wasAttached = volume.isAttachable && volume.isAttachableAssumed !== true && mayBeMounted(volume);
    const isAssumptionWrong = volume.isAttachableAssumed === true && !isAttachable;
    volume.isAttachable = isAttachable || wasAttached;
    volume.isAttachableAssumed = false;
    if (isAssumptionWrong) {
      await this.#options.reportStatus();
    }
    if (publication.state === 'unmounted') {
      if (isAttachable) {
        await this.#checkAttachLimit(volume, publication, csiDriver);
      }
      if (isAttachable) {
        await verifyNodeStatus(volume, this.#options);
      }
      if (source.accessModes.includes('ReadWriteOncePod') && hasOtherPod(volume, publication)) {
        throw new VolumeError(IN_USE_BY_ANOTHER_POD);
      }
    }
    const attempt = await this.#prepare(volume, request, csiDriver, startMs);
    if (stages(attempt) && volume.staging.state !== 'mounted') {
      await this.#stage(attempt);
    }
    const publish = await this.#publishCall(attempt, publication);
    // A pod that was deleted meanwhile has not waited for this operation, and its folder is gone.
    if (publication.desired === 'released') {
      return;
    }
    await this.#mountAt(publication, publication.podUid, volumeData(attempt, this.#options.nodeName), publish);
    await this.#applyFsGroup(attempt, publication);
    if (attempt.capabilities.expand) {
      volume.size ??= claimed?.claim.status?.capacity?.['storage'];
    }
    await this.#expand(volume, publication, request, startMs);
    const relabel = await disk.hasLabels(publication.path);
    publication.result = { relabel, mountSeconds: (clock.monotonicMs() - startMs) / 1000 };
    publication.state = 'mounted';
  }

  /** Upstream: pkg/volume/csi/csi_plugin.go, VerifyExhaustedResource. */
  async #checkAttachLimit(
    volume: CsiVolume,
    publication: Publication,
    csiDriver: CSIDriver | undefined,
  ): Promise<void> {
    const { registry, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    publication.limitCheckAtMs ??= nowMs + LIMIT_CHECK_MS;
    if (csiDriver?.spec.nodeAllocatableUpdatePeriodSeconds === undefined || nowMs < publication.limitCheckAtMs) {
      return;
    }
    if (await exceedsAttachLimit(volume, this.#options)) {
      // Otherwise the scheduler could send the pod's replacement here too.
      await registry.find(volume.driver)?.updateLimit();
      throw new AttachLimitExceeded(`volume ${volume.handle} cannot be attached`);
    }
    publication.limitCheckAtMs = nowMs + LIMIT_CHECK_MS;
  }

  /** Publishes a volume again if its driver asks for that, for example to renew tokens, and follows its claim's size. */
  async #refresh(volume: CsiVolume, publication: Publication, request: MountRequest): Promise<void> {
    const { objects, events, clock } = this.#options;
    const asked = publication.refreshNotOlderThanMs ?? 0;
    const notOlderThanMs = publication.backoff === undefined ? asked : clock.monotonicMs();
    const csiDriver = await objects.driver(volume.driver, notOlderThanMs);
    if (csiDriver?.spec.requiresRepublish === true) {
      const attempt = await this.#prepare(volume, request, csiDriver, notOlderThanMs);
      const publish = await this.#publishCall(attempt, publication);
      await publish();
      await this.#applyFsGroup(attempt, publication);
    }
    try {
      if (!request.source.readOnly) {
        await this.#expand(volume, publication, request, notOlderThanMs);
      }
    } catch (cause) {
      if (!(cause instanceof VolumeError)) {
        throw cause;
      }
      const name = request.claimed?.volume.metadata.name;
      const message = `NodeExpandVolume.NodeExpandVolume failed for volume "${name}" : ${messageOf(cause)}`;
      podEvents(events).pod(request.pod, 'Warning', 'VolumeResizeFailed', message);
      throw new ExpansionError(message, { cause });
    }
    if (publication.refreshNotOlderThanMs === asked) {
      publication.refreshNotOlderThanMs = undefined;
    }
  }

  async #unpublish(volume: CsiVolume, publication: Publication): Promise<void> {
    const { driver, driverPath } = this.#driver(volume);
    await this.#unmountAt(publication, () => driver.unpublish(volume.handle, driverPath(publication.path)));
  }

  async #unstage(volume: CsiVolume): Promise<void> {
    const { path } = volume.staging;
    const others = await this.#options.disk.otherMounts(path);
    if (others.length > 0) {
      throw new VolumeError(
        `the device mount path "${path}" is still mounted by other references [${others.join(' ')}]`,
      );
    }
    const { driver, driverPath, capabilities } = await this.#connect(volume);
    await this.#unmountAt(volume.staging, async () => {
      if (capabilities.stage) {
        await driver.unstage(volume.handle, driverPath(path));
      }
    });
  }

  /** Leaves the point `uncertain` if the call succeeds, since further steps can fail. */
  async #mountAt(
    point: MountPoint,
    podUid: string | undefined,
    data: VolumeData,
    call: () => Promise<void>,
  ): Promise<void> {
    if (point.state === 'unmounted') {
      point.state = 'attempted';
    }
    await this.#options.disk.write({ path: point.path, podUid, data });
    try {
      await call();
      point.state = 'uncertain';
    } catch (error) {
      if (point.state === 'attempted' && isFinalError(error)) {
        await this.#forget(point).catch((err: unknown) =>
          this.#options.logger.warn({ err, path: point.path }, 'a CSI driver has left something of a failed mount'),
        );
      }
      throw error;
    }
  }

  async #unmountAt(point: MountPoint, call: () => Promise<void>): Promise<void> {
    point.state = 'uncertain';
    await call();
    await this.#forget(point);
  }

  async #forget(point: MountPoint): Promise<void> {
    await this.#options.disk.remove(point.path);
    point.state = 'unmounted';
  }

  #driver({ driver }: CsiVolume): RegisteredDriver {
    const registered = this.#options.registry.find(driver);
    if (registered !== undefined) {
      return registered;
    }
    // The driver may still be starting.
    throw new VolumePending(
      `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name ${driver} not found in the list of registered CSI drivers`,
    );
  }

  async #connect(volume: CsiVolume): Promise<Connection> {
    const registered = this.#driver(volume);
    return { ...registered, capabilities: await registered.driver.capabilities() };
  }

  async #prepare(
    volume: CsiVolume,
    request: MountRequest,
    csiDriver: CSIDriver | undefined,
    notOlderThanMs: number,
  ): Promise<Attempt> {
    const problem = lifecycleProblem(request.source, csiDriver);
    if (problem !== undefined) {
      throw new VolumeError(problem);
    }
    const connection = await this.#connect(volume);
    const publishContext = requiresAttachment(request, csiDriver)
      ? await readPublishContext(volume, this.#options)
      : {};
    return { ...request, ...connection, volume, csiDriver, publishContext, notOlderThanMs };
  }

  async #stage(attempt: Attempt): Promise<void> {
    const { volume, source, driver, notOlderThanMs } = attempt;
    const request = stageRequest(attempt, await this.#secret(source.secrets.stage, notOlderThanMs));
    const data = volumeData(attempt, this.#options.nodeName);
    await this.#mountAt(volume.staging, undefined, data, () => driver.stage(request));
    volume.staging.state = 'mounted';
  }

  /** Reads all that NodePublishVolume needs, so that only the driver can fail the returned call. */
  async #publishCall(attempt: Attempt, { path }: Publication): Promise<() => Promise<void>> {
    const { pod, source, csiDriver, driver, driverPath, notOlderThanMs } = attempt;
    const secrets = await this.#secret(source.secrets.publish, notOlderThanMs);
    const tokens = await this.#tokens(pod, csiDriver);
    if (csiDriver?.spec.seLinuxMount === true && hasSeLinuxLevel(pod)) {
      const fields = { driver: source.driver, pod: `${pod.metadata.namespace}/${pod.metadata.name}` };
      this.#options.logger.warn(fields, 'seLinuxMount has no effect: the volume is relabelled file by file');
    }
    // Drivers may log the volume context, but never secrets (KEP-5538).
    const areSecret = csiDriver?.spec.serviceAccountTokenInSecrets === true;
    const request = {
      ...stageRequest(attempt, { ...secrets, ...(areSecret && tokens) }),
      targetPath: driverPath(path),
      readonly: source.readOnly,
      volumeContext: {
        ...source.attributes,
        ...podAttributes(pod, csiDriver, source.isEphemeral),
        ...(!areSecret && tokens),
      },
    };
    return () => driver.publish(request);
  }

  async #applyFsGroup({ pod, source, csiDriver, capabilities }: Attempt, { path }: Publication): Promise<void> {
    const { fsGroup: group, fsGroupChangePolicy: policy } = pod.spec?.securityContext ?? {};
    if (group === undefined || capabilities.mountGroup || !changesGroup(source, csiDriver)) {
      return;
    }
    await this.#options.disk.applyFsGroup(path, { group, policy });
  }

  #expand(volume: CsiVolume, { path }: Publication, request: MountRequest, notOlderThanMs: number): Promise<void> {
    return this.#expander.expand(volume, request, notOlderThanMs, async (size) => {
      const { driver, driverPath, capabilities } = await this.#connect(volume);
      await driver.expand({
        volumeId: volume.handle,
        volumePath: driverPath(path),
        stagingTargetPath: capabilities.stage ? driverPath(volume.staging.path) : '',
        volumeCapability: capabilityOf(request.source, capabilities),
        capacityRange: { requiredBytes: quantityValue(size) },
        secrets: await this.#secret(request.source.secrets.expand, notOlderThanMs),
      });
    });
  }

  async #secret(reference: SecretReference | undefined, notOlderThanMs: number): Promise<TextMap> {
    if (reference === undefined) {
      return {};
    }
    const { name = '', namespace = '' } = reference;
    const secret = await this.#options.references.secret(namespace, name, notOlderThanMs);
    if (secret === undefined) {
      throw new VolumeError(`secret "${namespace}/${name}" not found`);
    }
    const entries = Object.entries(secret.data ?? {});
    return Object.fromEntries(entries.map(([key, base64]) => [key, Buffer.from(base64, 'base64').toString('utf8')]));
  }

  async #tokens(pod: BoundPod, csiDriver: CSIDriver | undefined): Promise<TextMap> {
    const requests = csiDriver?.spec.tokenRequests ?? [];
    if (requests.length === 0) {
      return {};
    }
    const tokens = await Promise.all(
      requests.map(async ({ audience, expirationSeconds = 3_600 }) => {
        const spec = { audience: audience === '' ? undefined : audience, expirationSeconds };
        return [audience, await this.#options.tokens.tokenStatus(pod, spec)] as const;
      }),
    );
    return { 'csi.storage.k8s.io/serviceAccount.tokens': JSON.stringify(Object.fromEntries(tokens)) };
  }
}

function requiresAttachment({ source }: MountRequest, csiDriver: CSIDriver | undefined): boolean {
  return !source.isEphemeral && csiDriver?.spec.attachRequired !== false;
}

function mayBeMounted({ staging, publications }: CsiVolume): boolean {
  return [staging, ...publications.values()].some(({ state }) => state !== 'unmounted');
}

function hasOtherPod({ publications }: CsiVolume, own: Publication): boolean {
  return [...publications.values()].some(({ podUid, state }) => podUid !== own.podUid && state !== 'unmounted');
}

function stages({ source, capabilities }: Attempt): boolean {
  return capabilities.stage && !source.isEphemeral;
}

function volumeData({ volume, source }: Attempt, nodeName: string): VolumeData {
  return {
    driverName: volume.driver,
    volumeHandle: volume.handle,
    volumeLifecycleMode: lifecycleMode(source),
    nodeName,
    attachmentID: attachmentName(volume, nodeName),
    attached: volume.isAttachable,
  };
}

function stageRequest(attempt: Attempt, secrets: TextMap): StageRequest {
  const { volume, pod, source, capabilities, publishContext, driverPath } = attempt;
  return {
    volumeId: volume.handle,
    publishContext,
    stagingTargetPath: stages(attempt) ? driverPath(volume.staging.path) : '',
    volumeCapability: capabilityOf(source, capabilities, pod.spec?.securityContext?.fsGroup),
    secrets,
    volumeContext: source.attributes,
  };
}

/** Upstream mounts a volume with the pod's SELinux label only if the pod states one, and has not opted out. */
function hasSeLinuxLevel({ spec }: Attempt['pod']): boolean {
  const contexts = [spec?.securityContext, ...(spec?.containers ?? []).map((each) => each.securityContext)];
  const hasLevel = contexts.some((context) => context?.seLinuxOptions?.level !== undefined);
  return hasLevel && spec?.securityContext?.seLinuxChangePolicy !== 'Recursive';
}
