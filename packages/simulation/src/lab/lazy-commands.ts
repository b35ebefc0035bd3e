// The commands bring kubectl and commander, which a page should not load before its cluster runs.
import { messageOf } from '@wherry/formats';
import type { Files } from '@wherry/kubectl/portable';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import type * as shell from '../shell/index.ts';

const load = (): Promise<typeof shell> => import('../shell/index.ts');

const loadFor = ({ world }: SimulatedCluster): Promise<typeof shell> => world.timeline.held(load());

/** What commands can read: a machine's files, or texts by their paths. */
export type ReadableFiles = Files | { readonly texts: Readonly<Record<string, string>> };

export async function runCommand(
  cluster: SimulatedCluster,
  words: readonly string[],
  signal: AbortSignal,
  files: ReadableFiles = { texts: {} },
): ReturnType<typeof shell.runCommand> {
  const loaded = await loadFor(cluster);
  return loaded.runCommand(cluster, words, signal, 'texts' in files ? loaded.textFiles(files.texts) : files);
}

export async function readSource(
  files: ReadableFiles,
  ...args: Parameters<Files['readSource']>
): ReturnType<Files['readSource']> {
  const readable = 'texts' in files ? (await load()).textFiles(files.texts) : files;
  return readable.readSource(...args);
}

export const runLine: typeof shell.runLine = (cluster, line, options) =>
  loadFor(cluster).then(
    (loaded) => loaded.runLine(cluster, line, options),
    (error: unknown) => {
      options.write(`wherry: Cannot load the commands: ${messageOf(error)}\n`, 'stderr');
      return 1;
    },
  );

/** The words that may take the place of the line's last word, sorted. It does not touch a cluster. */
export const completeLine = async (line: string, known: shell.KnownNames): Promise<readonly string[]> =>
  (await load()).completeLine(line, known);

/** Whether the line changes nothing in a cluster. False for a command that the caller of `runLine` adds. */
export const onlyReads = async (line: string): Promise<boolean> => (await load()).onlyReads(line);
