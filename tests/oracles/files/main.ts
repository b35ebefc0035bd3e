// npm run oracle:files -- [subject…] [--record [--anew]] [--case <text>]
import { parseArgs } from 'node:util';
import { compare, record } from './compare.ts';
import { casesOf } from './mistakes.ts';
import { subjects } from './subjects/index.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    record: { type: 'boolean', default: false },
    anew: { type: 'boolean', default: false },
    case: { type: 'string', default: '' },
  },
});
const names = subjects.map(({ name }) => name);
const unknown = positionals.find((name) => !names.includes(name));
if (unknown !== undefined) {
  throw new Error(`There is no subject "${unknown}". There are: ${names.join(', ')}`);
}

for (const subject of subjects) {
  if (positionals.length > 0 && !positionals.includes(subject.name)) {
    continue;
  }
  if (values.record) {
    await record(subject, values.anew);
  }
  const problems = await compare(subject, ({ name }) => name.includes(values.case));
  process.stdout.write(`${subject.name}: ${problems.length} of ${casesOf(subject).length} cases differ\n`);
  for (const problem of problems) {
    process.stdout.write(`  ${problem}\n`);
  }
  if (problems.length > 0) {
    process.exitCode = 1;
  }
}
