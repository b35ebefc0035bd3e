import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { outdated } from './outdated.ts';
import { folder, program, type Suite, sourceFile } from './programs.ts';

export interface Selection {
  readonly focus: string;
  readonly skip: string;
  /** Tests that run at the same time. */
  readonly atOnce: number;
}

export interface Outcome {
  readonly passed: number;
  readonly failed: readonly string[];
  /** Failures that every current Kubernetes has, with their reasons. */
  readonly outdated: readonly string[];
}

/** Runs a part of the suite and writes its output to a file. */
export async function runSuite(
  suite: Suite,
  kubeconfig: string,
  { focus, skip, atOnce }: Selection,
  log: string,
): Promise<Outcome> {
  const ofGinkgo = ['-noColor', `-nodes=${atOnce}`, `-focus=${focus}`, `-skip=${skip}`];
  const ofSuite = [
    '--provider=skeleton',
    `--kubeconfig=${kubeconfig}`,
    // Only the suite's first process counts the nodes; without this flag the others skip multi-node tests.
    '--num-nodes=3',
    '--disable-log-dump',
    '--non-blocking-taints=',
  ];
  const child = spawn(program('ginkgo'), [...ofGinkgo, program(suite), '--', ...ofSuite], {
    cwd: sourceFile('.'),
    env: { ...process.env, KUBECONFIG: kubeconfig },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'close');
  const file = createWriteStream(join(folder, log));
  const passed = new Set<string>();
  const failed = new Set<string>();
  for await (const line of createInterface({ input: child.stdout })) {
    file.write(`${line}\n`);
    const [, verdict, name = ''] = /^\{"msg":"(PASSED|FAILED) ([^"]*)"/.exec(line) ?? [];
    if (verdict === undefined) {
      continue;
    }
    (verdict === 'PASSED' ? passed : failed).add(name);
    process.stdout.write(`${verdict === 'PASSED' ? '✓' : '✗'} ${name}\n`);
  }
  file.end();
  await ended;
  const isOutdated = (name: string) => Object.keys(outdated).some((part) => name.includes(part));
  const all = [...failed];
  return { passed: passed.size, failed: all.filter((name) => !isOutdated(name)), outdated: all.filter(isOutdated) };
}
