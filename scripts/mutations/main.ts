// `npm run mutations`: how many random mistakes the unit tests and `lab explore` notice.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { seededRandom } from '@wherry/daemon';
import { repository } from '../../tests/harness/repository.ts';
import { sideBySide } from '../measure/play.ts';
import { failsUnitTests, search } from './judge.ts';
import { areasOfFolders, drawMutations, type Mutation } from './mutations.ts';

const usage = `npm run mutations -- [options] [folder...]

With folders, such as packages/store/src/wal, it changes their files and runs only the unit tests.

  --seed N       draws the mutations, and is the seed of each search (1)
  --count N      how many mutations (30)
  --seconds N    the CPU time of each search (120)
  --parallel N   judge N mutations side by side (1)
  --search-only  leave out the unit tests`;

const { values, positionals: folders } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '30' },
    seconds: { type: 'string', default: '120' },
    parallel: { type: 'string', default: '1' },
    'search-only': { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});
const numbers = [values.seed, values.count, values.seconds, values.parallel].map(Number);
const [seed = 0, count = 0, seconds = 0, parallel = 0] = numbers;
if (values.help || !numbers.every((each) => Number.isInteger(each) && each > 0)) {
  console.log(usage);
  process.exit(values.help ? 0 : 1);
}

const packages = join(repository, 'packages');
await (folders.length > 0 ? judgeFolders() : judgeAreas());

function describe({ file, line, area, from, to }: Mutation & { readonly area: string }): string {
  return `${file}:${line} (${area})\n  - ${from}\n  + ${to}`;
}

async function judgeFolders(): Promise<void> {
  const mutations = drawMutations(packages, seededRandom(seed), count, areasOfFolders(folders));
  let caught = 0;
  await sideBySide(mutations, parallel, async (mutation) => {
    if (await failsUnitTests(mutation)) {
      caught++;
    } else {
      console.log(`${describe(mutation)}\n`);
    }
  });
  console.log(`Of ${mutations.length} mutations the unit tests caught ${caught}.`);
}

async function judgeAreas(): Promise<void> {
  const unchanged = await search(undefined, seed, seconds);
  if (unchanged.found !== undefined) {
    throw new Error(`The search fails without a mutation: ${unchanged.found}`);
  }
  console.log(`Without a mutation, ${unchanged.traces.length} trials find nothing.\n`);

  const totals = { unit: 0, search: 0, survived: 0, withoutEffect: 0 };
  await sideBySide(drawMutations(packages, seededRandom(seed), count), parallel, async (mutation) => {
    const isCaught = !values['search-only'] && (await failsUnitTests(mutation));
    const { found, traces, cpuSeconds } = await search(mutation, seed, seconds);
    // With the traces of the unchanged code, no daemon has logged anything else, or at another time.
    const hasEffect = traces.some((trace, index) => trace !== (unchanged.traces[index] ?? trace));
    if (isCaught) {
      totals.unit++;
    }
    if (found !== undefined) {
      totals.search++;
    } else if (!hasEffect) {
      totals.withoutEffect++;
    }
    if (!isCaught && found === undefined) {
      totals.survived++;
    }
    const missed = hasEffect ? 'missed' : 'missed, and it changed no trial';
    console.log(
      [
        describe(mutation),
        ...(values['search-only'] ? [] : [`  unit tests: ${isCaught ? 'caught' : 'missed'}`]),
        `  search: ${found === undefined ? missed : `caught in ${cpuSeconds} s, ${found}`}\n`,
      ].join('\n'),
    );
  });
  if (!values['search-only']) {
    console.log(`Of ${count} mutations the unit tests caught ${totals.unit}, and ${totals.survived} survived both.`);
  }
  console.log(
    `The search caught ${totals.search} of ${count}. ${totals.withoutEffect} of the others changed none of its trials.`,
  );
}
