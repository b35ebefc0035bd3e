/** The contents of one member's data directory. */
export interface MemberData {
  readonly name: string;
  readonly dataDir: string;
  readonly held: DataDirState;
}

export type DataDirState =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'damaged'; readonly problem: string }
  | {
      readonly kind: 'data';
      /** Term and index of its last log entry. */
      readonly term: number;
      readonly index: number;
      readonly revision: number;
      readonly keys: number;
      /** Set if this is only what is left of a damaged directory. */
      readonly damage?: string;
      readonly members: readonly { readonly name: string; readonly clientUrls: readonly string[] }[];
    };

export type Survivor = MemberData & { readonly held: Extract<DataDirState, { kind: 'data' }> };

/** A member's response to `store status`. */
export interface MemberHealth {
  readonly endpoint: string;
  readonly member: string;
  readonly leader: boolean;
  readonly errors: readonly string[];
  /** Set if the member did not respond. */
  readonly error?: string;
}

const NO_LEADER = 'etcdserver: no leader';

/** Whether the member responds and knows a leader, which implies a quorum. */
export function hasLeader({ error, errors }: MemberHealth): boolean {
  return error === undefined && !errors.includes(NO_LEADER);
}

export function findSurvivors(dataDirs: readonly MemberData[]): readonly Survivor[] {
  return dataDirs.filter((each): each is Survivor => each.held.kind === 'data');
}

const isUndamaged = ({ held }: Survivor): boolean => held.damage === undefined;

/** The survivor with the most up-to-date log: highest term, then highest index (Raft, section 5.4.1). */
export function newestSurvivor(survivors: readonly Survivor[]): Survivor | undefined {
  return survivors.toSorted((a, b) => b.held.term - a.held.term || b.held.index - a.held.index)[0];
}

export const quorumSize = (members: number): number => Math.floor(members / 2) + 1;

/**
 * Why recovery must not run; undefined if it may. While a quorum exists or can be restarted, the store recovers by
 * itself, and forcing a new cluster could lose committed writes.
 * @param complete whether the data directories of all members were inspected
 */
export function whyNotRecover(
  dataDirs: readonly MemberData[],
  statuses: readonly MemberHealth[],
  complete: boolean,
  commandFor = (words: string) => `wherry ${words}`,
): string | undefined {
  const withLeader = statuses.find(hasLeader);
  if (withLeader !== undefined) {
    return (
      `${withLeader.member || withLeader.endpoint} ${withLeader.leader ? 'leads' : 'has a leader'}, so a majority lives and nothing is lost. ` +
      `A member that is gone is replaced with "${commandFor('store member remove')}" and "member add". If the others have only just ` +
      'died, it notices within seconds: try again'
    );
  }
  const survivors = findSurvivors(dataDirs);
  const newest = newestSurvivor(survivors);
  if (newest === undefined) {
    return `no member has its data. A backup can be restored: "${commandFor('store snapshot restore')}"`;
  }
  const members = newest.held.members.length;
  const names = survivors.filter(isUndamaged).map(({ name }) => name);
  if (!complete || names.length < quorumSize(members)) {
    return undefined;
  }
  return `${names.length} of ${members} members have their data, which is a majority: start them (${names.join(', ')})`;
}

/** Explains to the operator which writes may be lost. */
export function describeDataLoss(newest: Survivor, survivors: readonly Survivor[]): string {
  const members = newest.held.members.length;
  const majority = quorumSize(members);
  const gone = members - survivors.filter(isUndamaged).length;
  const { damage, revision } = newest.held;
  if (damage !== undefined) {
    return `${damage}. Any write after revision ${revision} is lost, even if it was acknowledged`;
  }
  return (
    `A write is acknowledged once ${majority} of ${members} members have it. ` +
    (gone >= majority
      ? `The ${gone} that are gone may have been those: the last writes before the loss, usually of less than a second, may be missing from ${newest.name}`
      : `Of any ${majority} at least one is still here, and ${newest.name} has the newest log: no acknowledged write is missing`)
  );
}
