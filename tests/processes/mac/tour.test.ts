// The commands of the README's tour and of its sequel, as on a Mac without Docker. They run in order.
import { mkdirSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { programFile, programNames } from '../../../packages/cli/src/bundles/programs.ts';
import { observeDaemons } from '../../../packages/cli/src/daemons/records.ts';
import { identify } from '../../../packages/clusters/src/host/process-identity.ts';
import { clusterLayout } from '../../../packages/clusters/src/state/layout.ts';
import { repository } from '../../harness/repository.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { linesOf, newShell, tourLines } from '../../harness/typed-lines.ts';

const home = testFolder('mac');
const type = newShell(home, {
  DOCKER_HOST: `unix://${home}/no-engine.sock`,
  NODE_OPTIONS: `--import=${new URL('as-mac.mjs', import.meta.url)}`,
  PATH: `${repository}:${process.env.PATH}`,
});

const lines = [...tourLines(), ...linesOf('docs/use/on-this-computer.md', 'Break the control plane')];
// Hollow nodes run nothing that could answer, so the README says to skip these.
const commands = lines.filter((line) => !line.startsWith('curl '));

async function removeClusters() {
  for (const name of ['default', 'ha']) {
    expect(await type(`wherry down --delete --name ${name}`)).toMatchObject({ code: 0 });
  }
}

/** The running daemons whose restarter has ended. The records have the start times of `ps`, so only PIDs are compared. */
function withoutRestarter() {
  const records = observeDaemons(clusterLayout(home, 'default')).map(({ record }) => record);
  const isAlive = ({ pid }) => identify(pid) !== undefined;
  return records
    .filter(({ process, restarter }) => !isAlive(restarter) && isAlive(process))
    .map(({ spec }) => spec.name);
}

beforeAll(async () => {
  // Later, esbuild would look for its program for macOS.
  for (const name of programNames) {
    await programFile(repository, name);
  }
  mkdirSync(home, { recursive: true });
  await removeClusters();
});
afterAll(async () => {
  await removeClusters();
  rmSync(home, { recursive: true });
});

test('several API servers are refused, with the way to get them', async () => {
  const { stderr } = await type('wherry up --name ha --nodes 0 --apiservers 2');
  expect(stderr).toMatch(/2 API servers on darwin.*--in-container/);
});

test.each(commands)('%s', async (line) => {
  const { code, stdout, stderr } = await type(line);
  expect(code, stderr + stdout).toBe(line.endsWith('and fails') ? 2 : 0);
  expect(withoutRestarter()).toEqual([]);
});
