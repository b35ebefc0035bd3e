// Every line of the README's tour, as it is written. Its names and its port are fixed, so it has a machine of its own.
import { mkdirSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { testFolder } from '../../harness/test-folder.ts';
import { newShell, tourLines } from '../../harness/typed-lines.ts';

const home = testFolder('readme');
const type = newShell(home);

/** What the README promises, by how a line begins. */
const promises = {
  curl: /^Hello from echo-/,
  './wherry get nodes': /^node-2 +NotReady/m,
  './wherry why': /node-lifecycle-controller node-2: no heartbeat/,
  './wherry lab report': /report\.html$/m,
};

async function removeCluster() {
  expect(await type('./wherry down --delete')).toMatchObject({ code: 0 });
}

beforeAll(async () => {
  mkdirSync(home, { recursive: true });
  await removeCluster();
});
afterAll(async () => {
  await removeCluster();
  rmSync(home, { recursive: true });
});

test.each(Object.keys(promises))('the tour has %s', (start) => {
  expect(tourLines().filter((line) => line.startsWith(start))).toHaveLength(1);
});

test.each(tourLines())('%s', async (line) => {
  const { code, stdout, stderr } = await type(line);
  expect(code, stderr + stdout).toBe(0);
  for (const [, promised] of Object.entries(promises).filter(([start]) => line.startsWith(start))) {
    expect(stdout).toMatch(promised);
  }
});

test('no cluster is left', async () => {
  expect((await type('./wherry clusters')).stderr).toContain('There is no cluster');
});
