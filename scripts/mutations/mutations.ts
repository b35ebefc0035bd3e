// Draws one-line mistakes in the code whose failures the lab is meant to find.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '@wherry/daemon';

/** A change of one place in a file. */
export interface Mutation {
  /** Below `packages/`. */
  readonly file: string;
  /** From 1. Without it, the first line that has `from`. */
  readonly line?: number;
  readonly from: string;
  readonly to: string;
}

const controllers =
  'replica-set,deployment,stateful-set,daemon-set,job,cron-job,garbage-collector,namespace,node-lifecycle,taint-eviction,pod-gc,disruption,endpoint-slice';

export const areas: Readonly<Record<string, readonly string[]>> = {
  'Raft and the WAL': ['store/src/raft/*.ts', 'store/src/wal/{wal,recovery}.ts'],
  'the watch path': [
    'store/src/mvcc/watch-hub.ts',
    'apiserver/src/cache/{watch-cache,resource-cache,watcher,history}.ts',
    'apiserver/src/registry/verbs/watch.ts',
  ],
  informers: ['client/src/informer/*.ts', 'client/src/queue/work-queue.ts'],
  'the scheduler': [
    'scheduler/src/cluster/cluster.ts',
    'scheduler/src/queue/scheduling-queue.ts',
    'scheduler/src/scheduling/{scheduler,binder,preemptor}.ts',
    'scheduler/src/framework/{node-table,preemption}.ts',
    'scheduler/src/plugins/{node-resources-fit,taint-toleration,node-unschedulable,node-ports}.ts',
  ],
  'the controllers': [`controller-manager/src/controllers/{${controllers}}/*.ts`],
  "the kubelet's pod workers": [
    'kubelet/src/pods/{pod-workers,pod-termination,sync-pod,sync-queue,status-manager}.ts',
    'kubelet/src/pods/plan/{pod-actions,container-actions,init-actions,restart,pod-phase}.ts',
  ],
};

/** The source files of an area. */
export function filesOf(packages: string, patterns: readonly string[]): readonly string[] {
  const files = globSync(patterns, { cwd: packages });
  return files.filter((file) => !file.endsWith('.test.ts')).sort();
}

/** A pattern, and what replaces its match. */
const operators: readonly (readonly [RegExp, string])[] = [
  [/ === /, ' !== '],
  [/ !== /, ' === '],
  [/ < /, ' <= '],
  [/ <= /, ' < '],
  [/ > /, ' >= '],
  [/ >= /, ' > '],
  [/ && /, ' || '],
  [/ \|\| /, ' && '],
  [/ [+-] 1\b/, ''],
  [/Math\.min\(/, 'Math.max('],
  [/Math\.max\(/, 'Math.min('],
  [/(?<=[ (])!(?=[\w#(])/, ''],
  // A guard is forgotten.
  [/(?<=^\s*)if \(.*\) (?=return|continue|break|\{$)/, 'if (false) '],
  // A call or an assignment is forgotten.
  [/(?<=^\s*)(await )?(this|[a-z]\w*)(\.#?\w+)+(\(.*\)| = .*);$/, ';'],
];

/** What only tells of the work, and cannot change it. */
const NO_DECISION = /^\s*(\/\/|\/?\*|import |export type |readonly )|assert\(|logger|[mM]etrics|[rR]ecorder|`/;

/** Every mutation that the operators make of a file. */
export function mutationsOf(file: string, source: string): readonly Mutation[] {
  return source.split('\n').flatMap((text, index) =>
    operators.flatMap(([pattern, replacement]) => {
      if (NO_DECISION.test(text) || !pattern.test(text)) {
        return [];
      }
      return { file, line: index + 1, from: text.trim(), to: text.replace(pattern, replacement).trim() };
    }),
  );
}

/** Each folder below `packages/` as an area of its own. */
export const areasOfFolders = (folders: readonly string[]): typeof areas =>
  Object.fromEntries(folders.map((folder) => [folder, [`${folder.replace(/^packages\/|\/$/g, '')}/**/*.ts`]]));

/**
 * The areas take turns, and within one every mutation is as likely as any other.
 * @throws Error for an area in which nothing can be changed
 */
export function drawMutations(
  packages: string,
  random: Random,
  count: number,
  among = areas,
): readonly (Mutation & { readonly area: string })[] {
  const candidates = Object.entries(among).map(([area, patterns]) => {
    const all = filesOf(packages, patterns).flatMap((file) =>
      mutationsOf(file, readFileSync(join(packages, file), 'utf8')),
    );
    if (all.length === 0) {
      throw new Error(`There is no source to change in ${area}`);
    }
    return all.map((each) => ({ ...each, area }));
  });
  return Array.from({ length: count }).flatMap((_, index) => {
    const left = candidates[index % candidates.length] ?? [];
    return left.length === 0 ? [] : left.splice(random.integer(left.length), 1);
  });
}

/** @throws Error if the source does not have the place */
export function mutate(source: string, { file, line, from, to }: Mutation): string {
  const lines = source.split('\n');
  const index = line === undefined ? lines.findIndex((text) => text.includes(from)) : line - 1;
  if (lines[index]?.includes(from) !== true) {
    throw new Error(`${file} no longer has "${from}"`);
  }
  return lines
    .with(
      index,
      lines[index].replace(from, () => to),
    )
    .join('\n');
}
