// npm run oracle:controllers -- [scenario…] [--seed N]
import { parseArgs } from 'node:util';
import { officialFolder } from '../../harness/official-programs.ts';
import { PATIENCE, runScenarios } from './run.ts';
import { scenarios } from './scenarios/index.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' } },
});
const seed = Number(values.seed);
if (!Number.isSafeInteger(seed)) {
  throw new Error(`--seed must be a whole number, not ${values.seed}`);
}
const names = Object.keys(scenarios);
const unknown = positionals.find((prefix) => !names.some((name) => name.startsWith(prefix)));
if (unknown !== undefined) {
  throw new Error(`No scenario begins with "${unknown}". There are: ${names.join(', ')}`);
}
const programs = await officialFolder();
if (programs === undefined) {
  throw new Error('No official programs: tests/oracles/README.md says how to get them');
}

await runScenarios({
  programs,
  seed,
  scenarios: Object.entries(scenarios).filter(
    ([name]) => positionals.length === 0 || positionals.some((prefix) => name.startsWith(prefix)),
  ),
  patience: PATIENCE,
  onReport: (name, report) => {
    process.stdout.write(`${name}: ${report === '' ? 'same' : 'differs'}\n${report}`);
    if (report !== '') {
      process.exitCode = 1;
    }
  },
});
