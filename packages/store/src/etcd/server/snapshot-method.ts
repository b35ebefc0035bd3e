import type { Mvcc } from '../../mvcc/mvcc.ts';
import { isRefusal } from '../../mvcc/refusal.ts';
import type { Revision } from '../../schema/messages.ts';
import type { Backup, BackupMeta } from '../bolt/backup.ts';
import { snapshotResponse } from '../protocol/codecs.ts';
import type { Call, CallHandler } from './call.ts';
import type { GrpcMethod } from './method.ts';
import type { ServiceParts } from './service-parts.ts';
import { grpcCodes, OK, toGrpcStatus } from './status.ts';

/** Unsent bytes at which the stream pauses. */
const WAITING_BYTES_MAX = 1 << 20;
/** Size of a SnapshotResponse without its blob. */
const PART_OVERHEAD_BYTES = 128;

/** etcd's Maintenance.Snapshot: streams a backup file at the client's pace. */
export function snapshotMethod(
  parts: ServiceParts,
  take: (mvcc: Mvcc, context: BackupMeta) => Promise<Backup>,
): GrpcMethod {
  return (call) => new SnapshotStream(call, parts, take);
}

class SnapshotStream implements CallHandler {
  readonly #call: Call;
  readonly #parts: ServiceParts;
  readonly #take: (mvcc: Mvcc, context: BackupMeta) => Promise<Backup>;
  #begun = false;
  #wake: (() => void) | undefined;

  constructor(call: Call, parts: ServiceParts, take: (mvcc: Mvcc, context: BackupMeta) => Promise<Backup>) {
    this.#call = call;
    this.#parts = parts;
    this.#take = take;
  }

  message(): void {
    if (this.#begun) {
      return;
    }
    this.#begun = true;
    void this.#run();
  }

  drained(): void {
    this.#wake?.();
  }

  closed(): void {
    this.#wake?.();
  }

  async #run(): Promise<void> {
    const { replica, cluster, logger, clock } = this.#parts;
    try {
      const members = await cluster.memberList(false);
      if (isRefusal(members)) {
        this.#call.finish(toGrpcStatus(members));
        return;
      }
      const startedMs = clock.monotonicMs();
      const context = { raftIndex: replica.applied, raftTerm: replica.raft.term, members };
      using backup = await this.#take(replica.mvcc, context);
      await this.#send(backup);
      const tookMs = Math.round(clock.monotonicMs() - startedMs);
      logger.info(
        { revision: backup.revision, sizeBytes: backup.sizeBytes, tookMs, whole: this.#call.open },
        this.#call.open
          ? 'successfully sent database snapshot to client'
          : 'the client left before the snapshot was sent',
      );
      this.#call.finish(OK);
    } catch (error) {
      logger.error({ err: error }, 'backup failed');
      this.#call.finish({ code: grpcCodes.internal, message: 'the backup failed, the log of the member says why' });
    }
  }

  async #send(backup: Backup): Promise<void> {
    const { clock, context } = this.#parts;
    let remainingBytes = backup.sizeBytes;
    const revision = backup.revision as Revision;
    for (const blob of backup.chunks()) {
      if (!this.#call.open) {
        return;
      }
      remainingBytes -= blob.length;
      const part = { revision, remainingBytes, blob };
      this.#call.send((writer) => snapshotResponse.write(writer, part, context()), blob.length + PART_OVERHEAD_BYTES);
      await clock.sleep(0);
      while (this.#call.open && this.#call.waitingBytes > WAITING_BYTES_MAX) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      }
    }
  }
}
