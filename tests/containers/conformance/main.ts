// npm run conformance -- [--beyond | --e2e <program>] [part of a test's name…] [-- flags of the program…]
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { Cluster } from '../../harness/cluster.ts';
import { flagsOfSuite, runGivenSuite } from './given-suite.ts';
import { ensureImages } from './images.ts';
import { ensurePrograms, folder } from './programs.ts';
import { beyondRun, conformanceRun, wantedBy } from './selections.ts';
import { runSuite } from './suite.ts';

const words = process.argv.slice(2);
const end = words.includes('--') ? words.indexOf('--') : words.length;
const { values, positionals } = parseArgs({
  args: words.slice(0, end),
  options: { beyond: { type: 'boolean' }, e2e: { type: 'string' } },
  allowPositionals: true,
});
if (values.e2e === undefined ? end < words.length : values.beyond) {
  throw new Error('Flags after -- need --e2e, and --beyond cannot be used with it');
}
const wanted = wantedBy(positionals);

async function onCluster(name, flags, test) {
  const cluster = new Cluster({ name, nodes: 3, port: 17_560, flags });
  try {
    await cluster.up();
    return await test(cluster.kubeconfig);
  } finally {
    await cluster.down();
  }
}

async function runGiven(program) {
  const flags = [
    ...(await flagsOfSuite(program)),
    `--ginkgo.focus=${wanted}.*\\[Conformance\\]`,
    ...words.slice(end + 1),
  ];
  const reports = join(folder, 'reports');
  return onCluster('conformance', [], async (kubeconfig) => [await runGivenSuite(program, flags, kubeconfig, reports)]);
}

async function runDebians({ name, suite, clusterFlags, parts }) {
  await ensurePrograms(suite);
  return onCluster(name, clusterFlags, async (kubeconfig) => {
    await ensureImages();
    const outcomes = [];
    for (const [index, part] of parts.entries()) {
      outcomes.push(await runSuite(suite, kubeconfig, part, `${name}-${index + 1}.log`));
    }
    return outcomes;
  });
}

// npm runs a script in the repository's root, and says in INIT_CWD where it was called.
const outcomes = await (values.e2e === undefined
  ? runDebians(values.beyond ? beyondRun(wanted) : conformanceRun(wanted))
  : runGiven(resolve(process.env.INIT_CWD ?? '.', values.e2e)));
const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
const failed = outcomes.flatMap((outcome) => outcome.failed);
const outdated = outcomes.flatMap((outcome) => outcome.outdated ?? []).length;
for (const name of failed) {
  process.stdout.write(`failed: ${name}\n`);
}
process.stdout.write(`${passed} passed, ${failed.length} failed, ${outdated} outdated; logs in .cache/conformance\n`);
process.exit(failed.length === 0 ? 0 : 1);
