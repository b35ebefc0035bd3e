// A cluster that began without an engine gets real nodes from the next `up`: as root on the host, and otherwise in a container.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { run, succeed } from '../../harness/run.ts';
import { type InstalledPackage, installPackage, removePackage } from '../../processes/package/installed-package.ts';
import { DockerMember } from './docker-member.ts';

const NAME = 'late-engine';
let installed: InstalledPackage;
let member: DockerMember;

const own = { WHERRY_CLUSTER: NAME };
const users = {
  outsider: (words) => member.wherry(words, own, false),
  member: (words) => member.wherry(words, own),
  root: (words) => {
    const environment = { ...own, WHERRY_HOME: join(member.home, '.wherry'), KUBECONFIG: undefined };
    return run(installed.command, words, { environment, timeoutMs: 280_000 });
  },
};

async function ok(user, line) {
  const { code, stdout, stderr } = await users[user](line.split(' '));
  expect(code, stderr).toBe(0);
  return stdout;
}

const engine = (...words) =>
  succeed(installed.command, ['engine', ...words], { environment: { WHERRY_HOME: join(installed.folder, 'root') } });

beforeAll(async () => {
  installed = await installPackage(NAME);
  await engine('start', '--yes');
  member = new DockerMember(installed);
  await ok('member', 'down --delete');
});

afterAll(async () => {
  await engine('stop');
  await removePackage(installed);
});

test.each(['member', 'root'])('pods that were not run start after an up of %s', async (user) => {
  onTestFinished(() => ok(user, 'down --delete'));
  expect(await ok('outsider', 'up --nodes 1')).toContain('The nodes are hollow');
  await ok('outsider', 'create deployment echo --image wherry/echo:1');
  await ok('outsider', 'create job ends --image wherry/echo:1 -- node -e 0');
  await ok('outsider', 'rollout status deployment/echo');
  await eventually('both pods have the event', async () => {
    const events = await ok('outsider', 'get events --field-selector reason=NotRun -o name');
    expect(events.trim().split('\n')).toHaveLength(2);
  });
  expect(await ok('outsider', 'get job ends -o jsonpath={.status.succeeded}')).toBe('');

  expect(await ok(user, 'up')).toMatch(/node-1 +Ready .* docker:\/\//);
  await ok(user, 'wait job/ends --for condition=Complete --timeout 3m');
  await eventually('the server runs', async () => {
    expect(await ok(user, 'exec deployment/echo -- node -p 6*7')).toBe('42\n');
  });
});
