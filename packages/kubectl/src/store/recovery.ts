// The steps of `store recover` and `store snapshot restore` that do not depend on where the members run.
import { counted } from '@wherry/formats';
import { Failure } from '../errors/failure.ts';
import { table } from '../terminal/table.ts';
import type { Terminal } from '../terminal/terminal.ts';
import type { RecoverFlags, Slot, StoreAccess } from './access.ts';
import {
  type DataDirState,
  describeDataLoss,
  findSurvivors,
  hasLeader,
  type MemberData,
  type MemberHealth,
  newestSurvivor,
  type Survivor,
  whyNotRecover,
} from './survivors.ts';

/**
 * Prints the members' state and asks for confirmation.
 * @throws Failure if recovery is not needed, or is declined
 */
export async function confirmRecovery(
  access: StoreAccess,
  flags: RecoverFlags,
  dataDirs: readonly MemberData[],
  statuses: readonly MemberHealth[],
  complete: boolean,
): Promise<Survivor> {
  const { terminal } = access;
  terminal.out(table(['MEMBER', 'DATA', 'TERM', 'INDEX', 'REVISION', 'KEYS'], dataDirs.map(tableRow)));
  for (const each of statuses) {
    terminal.out(`${each.endpoint}: ${each.error ?? `answers, and has ${hasLeader(each) ? 'a' : 'no'} leader`}`);
  }
  const why = whyNotRecover(dataDirs, statuses, complete, access.commandFor);
  const survivors = findSurvivors(dataDirs);
  const newest = newestSurvivor(survivors);
  if (why !== undefined || newest === undefined) {
    throw new Failure(`Nothing to recover: ${why}`);
  }
  terminal.out(`\n${newest.name} has the newest data, up to revision ${newest.held.revision}.`);
  terminal.out(`${describeDataLoss(newest, survivors)}.`);
  if (newest.held.members.length > 1) {
    terminal.out(
      'The other members can never rejoin with their current data: do this only if they are permanently lost.',
    );
  }
  terminal.out('');
  if (flags.yes === true) {
    return newest;
  }
  const answer = await terminal.ask(`Make ${newest.name} the only member of a new cluster? (yes/no) `);
  if (answer?.trim().toLowerCase() === 'yes') {
    return newest;
  }
  throw new Failure(answer === undefined ? 'No terminal to confirm on: add --yes' : 'Nothing was changed');
}

export async function inspectDataDir(
  access: StoreAccess,
  name: string,
  dataDir: string,
  acceptsDataLoss = false,
): Promise<MemberData> {
  try {
    const found = await access.operate<{ empty?: true; member: string }>({ kind: 'inspect', dataDir, acceptsDataLoss });
    if (found.empty === true) {
      return { name: name || dataDir, dataDir, held: { kind: 'nothing' } };
    }
    const held = { ...(found as unknown as Extract<DataDirState, { kind: 'data' }>), kind: 'data' } as const;
    return { name: found.member || name, dataDir, held };
  } catch (error) {
    if (!(error instanceof Failure)) {
      throw error;
    }
    return { name: name || dataDir, dataDir, held: { kind: 'damaged', problem: error.message } };
  }
}

function tableRow({ name, held }: MemberData): readonly string[] {
  if (held.kind === 'nothing') {
    return [name, 'gone', '', '', '', ''];
  }
  if (held.kind === 'damaged') {
    return [name, held.problem, '', '', '', ''];
  }
  return [
    name,
    held.damage === undefined ? 'there' : 'in part',
    ...[held.term, held.index, held.revision, held.keys].map(String),
  ];
}

/** Says how to add the other members to the one that was recovered. */
export function reportRecovery({ terminal, commandFor }: StoreAccess, slots: readonly Slot[], survivor: string): void {
  const others = slots.filter(({ name }) => name !== survivor);
  const advice = others.length === 0 ? '' : ' To add the others back:';
  terminal.out(`${survivor} runs alone, and API servers continue with it. One member tolerates no failure.${advice}`);
  for (const { name, peerUrl } of others) {
    terminal.out(`  ${commandFor(`store member add ${peerUrl}`)} && ${commandFor(`daemon start ${name}`)}`);
  }
}

export function reportRestore(
  terminal: Terminal,
  file: string,
  { revision, keys }: { readonly revision: number; readonly keys?: number },
): void {
  terminal.out(
    `Restored ${keys === undefined ? 'all keys' : counted(keys, 'key')} from ${file}, the store continues at revision ${revision}`,
  );
}
