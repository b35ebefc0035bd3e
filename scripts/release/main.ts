// npm run release:check, which `npm publish` runs first.
import { messageOf } from '@wherry/formats';
import { repository } from '../../tests/harness/repository.ts';
import { sets } from '../runner/suites.ts';
import { cleanCommit, stillToPass } from './passes.ts';

try {
  const commit = await cleanCommit(repository);
  const missing = stillToPass(sets.release.flat(), repository, commit).map(({ name }) => name);
  if (missing.length > 0) {
    throw new Error(`These suites have not passed on ${commit}: ${missing.join(', ')}.\nRun "npm run test:release".`);
  }
  console.log(`The release's set has passed on ${commit}.`);
} catch (error) {
  console.error(messageOf(error));
  process.exitCode = 1;
}
