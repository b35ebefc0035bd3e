// Wrong parts that `--bug` puts in the place of the right ones, for the failure lab.
import { Raft } from '../raft/raft.ts';
import { advanceCommit } from '../raft/replication.ts';
import type { RaftState } from '../raft/state.ts';
import { type Input, NO_MEMBER, type Persisted } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import type { Disk } from '../wal/disk.ts';

export interface BugParts {
  readonly Raft?: typeof Raft;
  readonly disk?: (disk: Disk) => Disk;
  readonly persisted?: (persisted: Persisted) => Persisted;
  readonly read?: Replica['read'];
}

/** Beyond this many pending writes, a write waits for the disk after all. */
const PENDING_MAX = 1_000;

/** The leader commits as if it were the only voter. */
class RaftWithoutQuorum extends Raft {
  override step(input: Input): void {
    super.step(input);
    if (this.role !== 'leader') {
      return;
    }
    const state: RaftState = this.inspect;
    const { configuration } = state;
    state.configuration = { ...configuration, voters: [state.config.id], outgoing: [] };
    advanceCommit(state);
    state.configuration = configuration;
  }
}

/** Reports a write as durable at once. It waits in this process, so a kill loses it as a power failure would. */
function writeBehind(disk: Disk): Disk {
  let written = Promise.resolve();
  let pending = 0;
  return {
    ...disk,
    rename: (from, to) => written.then(() => disk.rename(from, to)),
    async open(name) {
      const file = await disk.open(name);
      const writeDurably = async (bytes: Buffer, position: number) => {
        // Nothing awaits a failure: as an unhandled rejection it ends the process, like any failed write of the log.
        written = written.then(() => file.writeDurably(bytes, position)).finally(() => pending--);
        if (++pending > PENDING_MAX) {
          await written;
        }
      };
      const writeLazily = async (bytes: Buffer, position: number) => {
        const copy = Buffer.from(bytes);
        written = written.then(() => file.writeLazily(copy, position));
      };
      return { ...file, writeDurably, writeLazily, close: () => written.then(() => file.close()) };
    },
  };
}

export const bugs: Readonly<Record<string, BugParts>> = {
  'commit-without-quorum': { Raft: RaftWithoutQuorum },
  'ack-before-fsync': { disk: writeBehind },
  'read-without-read-index': { read: (answer) => answer(undefined) },
  'forget-vote': { persisted: (all) => ({ ...all, hardState: { ...all.hardState, vote: NO_MEMBER } }) },
};
