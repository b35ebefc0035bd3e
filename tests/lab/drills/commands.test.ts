// The commands around a drill. The tests share one cluster, in this order.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { loadDrill, sourceOf } from '../../../packages/cli/src/drills/catalog.ts';
import { docker, FIRST, TestMachines } from '../../containers/machines/test-machines.ts';
import { repository } from '../../harness/repository.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { exits } from './play.ts';

const machines = new TestMachines('challenge', testFolder('drill-commands'));
machines.isBrokenOnPurpose = true;
const context = { root: repository };

beforeAll(() => machines.remove());
afterAll(() => machines.remove());

async function isRefused(words: string, message: string): Promise<void> {
  const result = await machines.attempt(`lab challenge ${words}`);
  expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining(message) });
}

test("a teacher's drill takes the place of a challenge, and accepts another repair than its own", async () => {
  await exits(machines, 0, 'start connection-refused');
  await isRefused('give-up', 'No drill is started');
  const started = await machines.wherry(['lab', 'challenge', 'start', join(import.meta.dirname, 'note.yaml')]);
  expect(started).toContain('There is a note on node-1.');
  expect(await exits(machines, 0, 'hint')).toContain('Hint 1 of 1: Look in /etc.');
  expect(await exits(machines, 2, 'check --wait 0s')).toContain('The note is still there.');
  await machines.on('node-1', ': >/etc/note');
  expect(await exits(machines, 0, 'check --wait 6m')).toMatch(/left a note.*urgent.*was here.*example.com\/notes/s);
});

test('a mistake in a command leaves the drill as it is', async () => {
  await isRefused('start nonsense', 'There is no challenge "nonsense"');
  await isRefused('start missing.yaml', 'Cannot read');
  await isRefused('start random --seed x', 'must be a whole number');
  await isRefused('start random --official nonsense', 'nonsense');
  await isRefused('start pending-forever --seed 1', 'are for drills');
  await isRefused('start new-disk --difficulty easy', '--difficulty is for "random"');
  await isRefused('check --wait soon', 'must be a duration');
  await isRefused('stop new-disk', 'is not started');
  expect(await exits(machines, 0, 'show')).toContain('There is a note');
});

test('the check fails a repair that gave up a node, or made the data anew', async () => {
  await machines.wherry('cordon node-1');
  expect(await exits(machines, 2, 'check --wait 10s')).toContain('cordoned. The check failed on node-1.');
  await machines.on(FIRST, 'kubectl -n shop get configmap prices -o yaml | kubectl replace --force -f -');
  expect(await exits(machines, 2, 'check --wait 10s --verbose')).toMatch(/are lost.*: configmap\/prices$/ms);
});

test('giving up brings the cluster back from ruined machines', async () => {
  const readUid = () => machines.on('node-1', 'kubectl get namespace shop -o jsonpath={.metadata.uid}');
  const uid = await readUid();
  await machines.on(FIRST, 'rm -r /etc/kubernetes /var/lib/etcd /usr/bin/kubelet /opt/cni');
  await machines.wherry('fault add pause node-1');
  expect(await exits(machines, 0, 'give-up')).toContain('Somebody left a note.');
  await machines.wherry('status');
  expect(await readUid()).toBe(uid);
  await machines.on('node-1', 'test ! -e /etc/note');
  await isRefused('check', 'You have given this drill up');
});

test('nothing but the solution tells which drill "random" is', async () => {
  const { name, title } = loadDrill(context, 'container-creating', 0);
  const seed = Array.from({ length: 1000 }, (_, each) => sourceOf(context, 'random', each)).indexOf(name);
  for (const words of [`start random --seed ${seed} --reuse`, 'show', 'hint', 'check --wait 0s', 'show new-disk']) {
    const { stdout, stderr } = await machines.attempt(`lab challenge ${words}`);
    expect(stdout + stderr).not.toMatch(new RegExp(`${name}|${title}`));
  }
  expect(await exits(machines, 0, 'list --drills -o json')).not.toContain('"state"');
  const folders = '/etc /root /tmp /var/log /usr/local/lib/wherry/packages';
  expect(await machines.on('node-1', `grep -rlE '${name}|rm /opt/cni' ${folders} || [ $? = 1 ]`)).toBe('');
  expect(await exits(machines, 0, 'solution')).toContain(name);
});

test('stop removes the machines and the copy of their volumes', async () => {
  const { prefix } = JSON.parse(readFileSync(join(machines.home, 'challenge/machines.json'), 'utf8'));
  const volumes = () => docker('volume', 'ls', '-q', `--filter=name=${prefix}`);
  expect(await volumes()).toContain('saved');
  await exits(machines, 0, 'stop');
  expect(await volumes()).toBe('');
  expect(readdirSync(machines.home)).not.toContain('challenge');
});
