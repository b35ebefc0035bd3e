// npm run oracle:kubelet -- [group or case…] [--differing] [--resume] [--report] [--fresh]
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { classesOf, reportText } from '../apiserver/report.ts';
import { problemsOf } from './accepted.ts';
import { groups } from './cases/index.ts';
import { seeded } from './cases/seeded.ts';
import { withNodes } from './nodes.ts';
import { folder, keep, kept, type NamedCase, type SideName } from './observations.ts';
import { inTurns, observe, type Side } from './observe.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    differing: { type: 'boolean' },
    report: { type: 'boolean' },
    fresh: { type: 'boolean' },
    resume: { type: 'boolean' },
  },
});

// Any seed can be named, such as one that the suite kubelet-changes drew.
const drawn = positionals.flatMap((word) => (/^seed-\d+$/.test(word) ? seeded(Number(word.slice(5)), 1) : []));
const all = Object.entries({ ...groups, seeded: Object.assign({}, groups['seeded'], ...drawn) }).flatMap(
  ([group, cases]) => Object.entries(cases).map(([name, podCase]) => ({ group, name, podCase })),
);
const unknown = positionals.filter((word) => !all.some(({ group, name }) => word === group || word === name));
if (unknown.length > 0) {
  throw new Error(`No group or case ${unknown.join(', ')}; groups: ${Object.keys(groups).join(', ')}`);
}
const chosen = all.filter(
  ({ group, name }) => positionals.length === 0 || positionals.includes(group) || positionals.includes(name),
);

function differences(named: NamedCase): readonly string[] {
  const official = kept('official', named);
  const wherry = kept('wherry', named);
  if (official === undefined || wherry === undefined) {
    return ['not observed on both nodes'];
  }
  return problemsOf(named.name, official, wherry);
}

const observeAll = (sideName: SideName, side: Side, cases: readonly NamedCase[]): Promise<void> =>
  inTurns(cases, async (named) => {
    const observation = await observe(side, named.name, named.podCase).catch((error: Error) => {
      process.stderr.write(`${named.name} on ${side.node}: ${error.message}\n`);
      return undefined;
    });
    keep(sideName, named, observation);
  });

for (const containerd2 of values.report ? [] : [false, true]) {
  const due = chosen
    .filter(({ podCase }) => (podCase.containerd2 ?? false) === containerd2)
    .filter((named) => !values.differing || differences(named).length > 0);
  const ours = due.filter((named) => !values.resume || kept('wherry', named) === undefined);
  const theirs = due.filter((named) => values.fresh || kept('official', named) === undefined);
  if (ours.length + theirs.length === 0) {
    continue;
  }
  process.stdout.write(`Running ${ours.length} pods on Wherry's kubelet and ${theirs.length} on the official one\n`);
  const csi = due.some(({ group }) => group === 'csi');
  await withNodes({ official: theirs.length > 0, containerd2, csi }, async ({ wherry, official }) => {
    await Promise.all([observeAll('wherry', wherry, ours), observeAll('official', official, theirs)]);
  });
}

const findings = chosen
  .map((named) => ({ case: named.name, step: 0, differences: differences(named) }))
  .filter((finding) => finding.differences.length > 0);
const classes = classesOf(findings);
const report = join(folder, 'report.txt');
writeFileSync(report, reportText(classes));
process.stdout.write(
  `${chosen.length} pods compared, ${findings.length} differ in ${classes.length} ways: ${report}\n`,
);
process.exitCode = findings.length > 0 ? 1 : 0;
