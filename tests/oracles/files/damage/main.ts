// npm run oracle:damage -- [setup…] [--record [--anew]] [--case <text>]
import { parseArgs } from 'node:util';
import { type Case, casesOf } from './cases.ts';
import { compare, record } from './compare.ts';
import { setups } from './setups/index.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    record: { type: 'boolean', default: false },
    anew: { type: 'boolean', default: false },
    case: { type: 'string', default: '' },
  },
});
const names = setups.map(({ name }) => name);
const unknown = positionals.find((name) => !names.includes(name));
if (unknown !== undefined) {
  throw new Error(`There is no setup "${unknown}". There are: ${names.join(', ')}`);
}

const isChosen = ({ name }: Case): boolean => name.includes(values.case);

for (const setup of setups) {
  if (positionals.length > 0 && !positionals.includes(setup.name)) {
    continue;
  }
  if (values.record) {
    await record(setup, values.anew, isChosen);
    continue;
  }
  const problems = await compare(setup, isChosen);
  process.stdout.write(`${setup.name}: ${problems.length} of ${casesOf(setup).filter(isChosen).length} cases differ\n`);
  for (const problem of problems) {
    process.stdout.write(`  ${problem}\n`);
  }
  if (problems.length > 0) {
    process.exitCode = 1;
  }
}
