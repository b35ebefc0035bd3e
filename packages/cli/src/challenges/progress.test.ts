import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout } from '@wherry/clusters/home';
import { expect, onTestFinished, test } from 'vitest';
import { isForeignFolder } from '../state/foreign-folder.ts';
import { writeProgress } from './progress.ts';

test("a folder that has only a challenge's progress is Wherry's, so that a cluster can be made in it", async () => {
  const home = mkdtempSync(join(tmpdir(), 'wherry-progress-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const layout = clusterLayout(home, 'challenge');
  await writeProgress(layout, { name: 'random', state: 'starting', hintsShown: 0, played: [], variables: {} });
  expect(isForeignFolder(layout)).toBe(false);
});
