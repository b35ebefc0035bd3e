// npm run release:check, which `npm version` and `npm publish` run first.
import { repository } from '../../tests/harness/repository.ts';
import { readRecord } from '../runner/record.ts';
import { outsideGate } from '../runner/suite.ts';
import { sets } from '../runner/suites.ts';
import { CANDIDATE, commitsSinceCandidate, obstacleOf } from './readiness.ts';

const commits = await commitsSinceCandidate();
const record = readRecord(repository);
const suites = outsideGate(sets);
const found = suites.flatMap(({ name }) => {
  const obstacle = obstacleOf(record.get(name), commits);
  return obstacle === undefined ? [] : [`${name} ${obstacle}`];
});
if (found.length === 0) {
  console.log(`All ${suites.length} suites have passed since ${CANDIDATE}.`);
} else {
  console.error(found.join('\n'));
  console.error(`\nCannot release: ${found.length} of ${suites.length} suites have not passed since ${CANDIDATE}.`);
  console.error('"npm run test:release" runs them.');
  process.exitCode = 1;
}
