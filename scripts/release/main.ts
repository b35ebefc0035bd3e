// npm run release:check, which `npm version` and `npm publish` run first.
import { repository } from '../../tests/harness/repository.ts';
import { succeed } from '../../tests/harness/run.ts';
import { readRecord } from '../runner/record.ts';
import { outsideGate } from '../runner/suite.ts';
import { sets } from '../runner/suites.ts';
import { LATEST_RELEASE, obstacles } from './readiness.ts';

const commits = await succeed('git', ['rev-list', `${LATEST_RELEASE}..HEAD`], { cwd: repository });
const suites = outsideGate(sets).map(({ name }) => name);
const found = obstacles(suites, readRecord(repository), new Set(commits.split('\n')));
if (found.length === 0) {
  console.log(`All ${suites.length} suites have passed since ${LATEST_RELEASE}.`);
} else {
  console.error(found.join('\n'));
  console.error(
    `\nCannot release: ${found.length} of ${suites.length} suites have not passed since ${LATEST_RELEASE}.`,
  );
  console.error('"npm run test:full -- --oldest --minutes 60" runs those first.');
  process.exitCode = 1;
}
