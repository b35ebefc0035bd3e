// Grows a volume's file system after its disk has grown, and reports that in the claim's status.
// Upstream: pkg/volume/util/operationexecutor/node_expander.go and pkg/volume/csi/expander.go.

import { compareQuantities, type PersistentVolumeClaim, type Stored } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { type EventSink, type EventType, podEvents } from '../../apiclient/pod-events.ts';
import { rpcCodeName } from '../../plugins/rpc-error.ts';
import type { StorageObjects } from '../objects/storage-objects.ts';
import type { CsiVolume, MountRequest } from '../plan/csi-state.ts';
import { dueExpansion, type Expansion, expandedStatus, failedStatus } from '../plan/expansion.ts';
import { VolumeError } from '../plan/volume-payload.ts';
import { isFinalError } from './errors.ts';

export interface ExpanderOptions {
  readonly nodeName: string;
  readonly objects: StorageObjects;
  readonly events: EventSink;
  readonly clock: Clock;
}

/** The expansion of a volume that is in use has failed. Its pod keeps the volume as it is. */
export class ExpansionError extends VolumeError {}

type CallDriver = (size: string) => Promise<void>;

/** After these codes the same request would fail again. */
const infeasibleCodes: ReadonlySet<string | undefined> = new Set(['InvalidArgument', 'OutOfRange', 'NotFound']);

export class Expander {
  readonly #options: ExpanderOptions;

  constructor(options: ExpanderOptions) {
    this.#options = options;
  }

  /** Does nothing unless the PersistentVolume is larger than `volume.size`. */
  async expand(
    volume: CsiVolume,
    { pod, source, claimed }: MountRequest,
    notOlderThanMs: number,
    call: CallDriver,
  ): Promise<void> {
    const { objects, events, clock, nodeName } = this.#options;
    if (claimed === undefined || volume.size === undefined) {
      return;
    }
    const volumeName = claimed.volume.metadata.name;
    const capacity = (await objects.volume(volumeName, notOlderThanMs))?.spec?.capacity?.['storage'];
    if (capacity === undefined || compareQuantities(capacity, volume.size) <= 0) {
      return;
    }
    const { name, namespace = '', uid } = claimed.claim.metadata;
    const claim = await objects.claim(namespace, name, clock.monotonicMs());
    if (claim === undefined || claim.metadata.uid !== uid) {
      return;
    }
    const record = (type: EventType, reason: string, message: string) => {
      podEvents(events).pod(pod, type, reason, message);
      events.event({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid }, type, reason, message);
    };
    if (source.readOnly) {
      const message = `MountVolume.NodeExpandVolume failed for volume "${volumeName}" requested read-only file system`;
      record('Warning', 'FileSystemResizeFailed', message);
      return;
    }
    const expansion = dueExpansion(claim, capacity);
    if (expansion === undefined) {
      return;
    }
    volume.size = await this.#grow(claim, expansion, call);
    if (volume.size === undefined) {
      return;
    }
    record(
      'Normal',
      'FileSystemResizeSuccessful',
      `MountVolume.NodeExpandVolume succeeded for volume "${volumeName}" ${nodeName}`,
    );
  }

  /** @returns the new size; undefined if the driver cannot expand a volume that is in use */
  async #grow(
    found: Stored<PersistentVolumeClaim>,
    { size, isRecorded, reportsSteps }: Expansion,
    call: CallDriver,
  ): Promise<string | undefined> {
    const { objects, clock } = this.#options;
    const begun = { allocatedResourceStatuses: { storage: 'NodeResizeInProgress' } };
    const claim = reportsSteps ? await objects.patchClaimStatus(found, begun) : found;
    try {
      await call(size);
    } catch (cause) {
      const code = rpcCodeName(cause);
      const isInfeasible = infeasibleCodes.has(code);
      const problem = `Expander.NodeExpand failed to expand the volume ${isInfeasible ? '' : ': '}${messageOf(cause)}`;
      if (reportsSteps && isFinalError(cause)) {
        // The resizer takes up a changed request only when this expansion has ended.
        const isWithdrawn = compareQuantities(claim.spec?.resources?.requests?.['storage'] ?? size, size) !== 0;
        const hasFailedBefore = claim.status?.conditions?.some(({ type }) => type === 'NodeResizeError') === true;
        const isOver = isInfeasible || (isWithdrawn && hasFailedBefore);
        await objects.patchClaimStatus(claim, failedStatus(claim, problem, isOver, clock.now()));
      }
      if (code === 'FailedPrecondition') {
        return undefined;
      }
      throw new VolumeError(problem, { cause });
    }
    if (!isRecorded) {
      await objects.patchClaimStatus(claim, expandedStatus(claim, size));
    }
    return size;
  }
}
