// Tables are named with their family, as `ip wherry-proxy`.
import { isUnavailable, type Refusal, type RunCommand, refusalOf } from './run-command.ts';

/**
 * Runs the commands as one transaction.
 * @throws if nft rejects them; nothing is applied then
 */
export async function loadNft(run: RunCommand, commands: readonly string[]): Promise<void> {
  if (commands.length === 0) {
    return;
  }
  const result = await run(['nft', '-f', '-'], `${commands.join('\n')}\n`);
  if (result.code !== 0) {
    throw new Error(refusalOf('nft', result).reason);
  }
}

/**
 * Checks the commands with nft and the kernel without applying them.
 * @returns undefined if both accept them
 */
export async function nftRefusal(run: RunCommand, commands: readonly string[]): Promise<Refusal | undefined> {
  const result = await run(['nft', '-c', '-f', '-'], `${commands.join('\n')}\n`);
  return result.code === 0 ? undefined : refusalOf('nft', result);
}

/** The tables of this network namespace; none without nft. */
export async function nftTables(run: RunCommand): Promise<ReadonlySet<string>> {
  const result = await run(['nft', 'list', 'tables']);
  if (result.code !== 0 && !isUnavailable(result)) {
    throw new Error(refusalOf('nft', result).reason);
  }
  return new Set([...result.stdout.matchAll(/^table (.+)$/gm)].map(([, name = '']) => name));
}

/** Removes those of the tables that exist. */
export async function removeNftTables(run: RunCommand, tables: readonly string[]): Promise<void> {
  const present = await nftTables(run);
  const commands = tables.filter((table) => present.has(table)).map((table) => `delete table ${table}`);
  await loadNft(run, commands);
}

/** The properties of a table that a flush would change. */
export interface NftExpectation {
  readonly rules: number;
  /** Names of sets and maps that have elements. With none, elements are not read, which is faster for large tables. */
  readonly filledSets: readonly string[];
}

/** Whether the table exists, and neither it nor one of its chains, sets or maps was flushed. */
export async function isNftTableIntact(run: RunCommand, table: string, expected: NftExpectation): Promise<boolean> {
  const terse = expected.filledSets.length === 0 ? ['-t'] : [];
  const { code, stdout } = await run(['nft', '-a', ...terse, 'list', 'table', ...table.split(' ')]);
  // Some versions of nft cannot print everything that they can load.
  if (code !== 0) {
    return (await nftTables(run)).has(table);
  }
  const rules = stdout.match(/^\t\t.* # handle \d+$/gm)?.length ?? 0;
  const filled = new Set(
    [...stdout.matchAll(/^\t(?:set|map) (\S+) \{.*\n(?:\t\t.*\n)*?\t\telements = /gm)].map(([, name]) => name),
  );
  return rules === expected.rules && expected.filledSets.every((name) => filled.has(name));
}
