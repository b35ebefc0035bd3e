import { mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder } from '../../harness/cached-folder.ts';
import { pack } from '../../harness/npm-pack.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';

/** The tarball of a commit of this repository. It is packed once, with that commit's dependencies from the registry. */
export async function tarballOf(commit: string): Promise<string> {
  const folder = await cachedFolder(`wherry-${commit}`, async (tree, scratch) => {
    await succeed('git', ['archive', '--prefix=source/', '-o', join(scratch, 'source.tar'), commit], {
      cwd: repository,
    });
    await succeed('tar', ['-xf', 'source.tar'], { cwd: scratch });
    mkdirSync(tree);
    renameSync(await pack(join(scratch, 'source'), scratch), join(tree, 'wherry.tgz'));
  });
  return join(folder, 'wherry.tgz');
}
