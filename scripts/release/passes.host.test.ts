import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { succeed } from '../../tests/harness/run.ts';
import { addPass, cleanCommit, stillToPass } from './passes.ts';

it('counts a pass only for the very commit that the suite ran on', async () => {
  const checkout = mkdtempSync(join(tmpdir(), 'wherry-release-'));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  const git = (...args) => succeed('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...args], { cwd: checkout });
  const commit = async () => {
    await git('add', '--all');
    await git('commit', '--message=a');
    return cleanCommit(checkout);
  };
  const suites = [{ name: 'a' }, { name: 'a/b' }];
  await git('init');
  writeFileSync(join(checkout, '.gitignore'), '.cache\n');
  const first = await commit();
  await addPass('a/b', checkout, first);
  expect(stillToPass(suites, checkout, first)).toEqual([{ name: 'a' }]);

  writeFileSync(join(checkout, 'new.ts'), '');
  await expect(addPass('a', checkout, first)).rejects.toThrow('?? new.ts');
  const second = await commit();
  await expect(addPass('a', checkout, first)).rejects.toThrow('HEAD has moved');
  expect(stillToPass(suites, checkout, first)).toEqual([{ name: 'a' }]);
  expect(stillToPass(suites, checkout, second)).toEqual(suites);
});
