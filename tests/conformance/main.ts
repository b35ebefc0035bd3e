// npm run conformance -- [--beyond] [part of a test's name…]
import { parseArgs } from 'node:util';
import { Cluster } from '../harness/cluster.ts';
import { ensureImages } from './images.ts';
import { ensurePrograms } from './programs.ts';
import { beyondRun, conformanceRun } from './selections.ts';
import { runSuite } from './suite.ts';

const { values, positionals } = parseArgs({ options: { beyond: { type: 'boolean' } }, allowPositionals: true });
const wanted = positionals.length === 0 ? '' : `(${positionals.join('|')})`;
const run = values.beyond === true ? beyondRun(wanted) : conformanceRun(wanted);

await ensurePrograms(run.suite);
const cluster = new Cluster({ name: run.name, nodes: 3, port: 17_560, flags: run.clusterFlags });
let passed = 0;
let outdated = 0;
const failed: string[] = [];
try {
  await cluster.up();
  await ensureImages();
  for (const [index, part] of run.parts.entries()) {
    const outcome = await runSuite(run.suite, cluster.kubeconfig, part, `${run.name}-${index + 1}.log`);
    passed += outcome.passed;
    outdated += outcome.outdated.length;
    failed.push(...outcome.failed);
  }
} finally {
  await cluster.down();
}
for (const name of failed) process.stdout.write(`failed: ${name}\n`);
process.stdout.write(`${passed} passed, ${failed.length} failed, ${outdated} outdated; logs in .cache/conformance\n`);
process.exit(failed.length === 0 ? 0 : 1);
