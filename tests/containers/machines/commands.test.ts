// One control plane and a worker, for a user who has a release of Wherry and is no root.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { writeRelease } from '../../../packages/cli/src/bundles/release.ts';
import { eventually } from '../../harness/eventually.ts';
import { machinePrograms } from '../../harness/fetched-programs.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { DockerMember } from '../in-container/docker-member.ts';
import { expectAddonsWork, expectPoliciesEnforced } from './addon-checks.ts';
import { docker, ETCDCTL, FIRST, SLOW, TestMachines } from './test-machines.ts';

const PUBLISHED = 19_467;

const folder = testFolder('machines-member');

let cluster: TestMachines;
let hostBefore: string[];

const hostState = async () => (await succeed('sh', [join(import.meta.dirname, 'host-state.sh')])).split('\n');

/** The kernel loads a module when a namespace first uses it, and then has further settings. */
async function expectHostUnchanged() {
  const now = await hostState();
  expect(hostBefore.filter((line) => !now.includes(line))).toEqual([]);
  expect(now.filter((line) => !line.startsWith('sysctl ') && !hostBefore.includes(line))).toEqual([]);
}

async function echoAnswers(port = PUBLISHED) {
  const options = () => ({ headers: { connection: 'close' }, signal: AbortSignal.timeout(3000) });
  const ask = async () => expect(await (await fetch(`http://127.0.0.1:${port}/`, options())).text()).toContain('echo-');
  await eventually('echo answers', ask, SLOW);
}

const stateOf = async (name: string) => {
  const { machines, daemons } = await cluster.status();
  return [...machines, ...daemons].find((each) => each.name === name).state;
};

beforeAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  await writeRelease(repository, folder);
  const member = new DockerMember({ folder, command: join(folder, 'wherry') });
  const programs = join(folder, 'bin');
  mkdirSync(programs);
  // With their times, so that the image of the other tests fits.
  await succeed('cp', ['-p', process.execPath, ...(await machinePrograms()), programs]);
  cluster = new TestMachines('machines-member', join(member.home, '.wherry'));
  cluster.launch = (words, { environment, ...options }) =>
    member.wherry(words, { ...environment, WHERRY_OFFICIAL_DIR: programs }, true, options);
  await cluster.wherry('down --delete');
  hostBefore = await hostState();
  await cluster.create(`--nodes 1 --publish ${PUBLISHED}:30080`);
  await cluster.deployEcho();
});

afterAll(async () => {
  await cluster?.remove();
  rmSync(folder, { recursive: true, force: true });
});

test('a machine changes nothing on its host, and cannot set its kernel or open its disks', async () => {
  await expectHostUnchanged();
  expect(await cluster.on(FIRST, 'find /dev -type b')).toBe('');
  expect(await cluster.on(FIRST, 'findmnt -no OPTIONS /proc/sys; findmnt -no OPTIONS /sys')).toMatch(/^ro,.*\nro,/);
  expect(await cluster.on(FIRST, 'systemctl is-system-running')).toBe('running\n');
});

test('the commands of a real cluster work', async () => {
  expect((await cluster.on(FIRST, 'kubectl get componentstatuses')).match(/ Healthy /g)).toHaveLength(3);
  expect(await cluster.on('node-1', 'kubectl cluster-info')).toContain('CoreDNS is running');
  expect(await cluster.on(FIRST, `kubectl -n kube-system exec etcd-${FIRST} -- ${ETCDCTL} member list`)).toContain(
    FIRST,
  );
  expect(await cluster.on(FIRST, `${ETCDCTL} snapshot save s.db; etcdutl snapshot status s.db`)).toMatch(/ [kM]B$/m);
  expect(await cluster.on('node-1', 'journalctl -u containerd')).toContain('successfully booted');
  expect(await cluster.on('node-1', 'ps -C kubelet -o args=')).toContain('--config=/var/lib/kubelet/config.yaml');
  expect(await cluster.on('node-1', 'iptables-save')).toMatch(/KUBE-SERVICES .*default\/echo/);
  expect(await cluster.wherry('doctor')).toContain('a pod on node-1 reaches kubernetes.default');
  // CoreDNS forwards this name to the engine's resolver.
  expect(await cluster.wherry('exec deploy/echo -- nslookup -type=a balancer.')).toMatch(/Address: 172[\d.]+\.10$/m);
});

test("a machine sees none of its host's swap, and doctor asks it about inotify", async () => {
  expect(await cluster.on('node-1', 'findmnt --noheadings --output TARGET /proc/swaps; wc -l </proc/swaps')).toBe(
    '/proc/swaps\n1\n',
  );
  expect(await cluster.wherry('doctor')).toMatch(/inotify +(files can be watched|all machines share)/);
});

test('the tools of exercises are there', async () => {
  await cluster.on(
    'node-1',
    'type hexdump xxd strings dig tcpdump strace lsof vim wget watch tree file ss nc gpg helm',
  );
  expect(await cluster.on('node-1', 'k get node node-1 -o yaml | yq e .metadata.name -')).toBe('node-1\n');
  const completion = '. /usr/share/bash-completion/bash_completion; _comp_load k; complete -p k';
  expect(await cluster.on('node-1', `bash -c '${completion}'`)).toContain('__start_kubectl');
});

test('root logs in from each machine to the other without a question, with keys that the image lacks', async () => {
  expect(await cluster.on(FIRST, 'ssh node-1 sudo -i hostname 2>&1')).toBe('node-1\n');
  expect(await cluster.on('node-1', `scp ${FIRST}:/etc/hostname /tmp/copy 2>&1; cat /tmp/copy`)).toBe(`${FIRST}\n`);
  const { container } = (await cluster.status()).machines[0];
  const image = (await docker('inspect', '--format={{.Image}}', container)).trim();
  expect(await docker('run', '--rm', '--network=none', '--entrypoint=ls', image, '/etc/ssh')).not.toContain('_key');
});

test('NetworkPolicies are enforced, until their DaemonSet is deleted', () => expectPoliciesEnforced(cluster));

test('a later up applies the add-ons', () => expectAddonsWork(cluster, PUBLISHED + 2));

test('node shell passes on words, input, both outputs and the exit code', async () => {
  const script = 'cat; echo "$1" >&2; exit 7';
  const words = ['node', 'shell', 'node-1', '--', 'sh', '-c', script, 'sh', '--name $(id) *'];
  expect(await cluster.attempt(words, { input: 'é\n' })).toEqual({
    code: 7,
    stdout: 'é\n',
    stderr: '--name $(id) *\n',
  });
  expect(await cluster.wherry('node shell node-1', { input: 'hostname' })).toBe('node-1\n');
  expect(await cluster.wherry('node shell node-1 -- head -c 1', { input: 'x'.repeat(4 << 20) })).toBe('x');
  expect((await cluster.attempt('node shell node-1 -- nothing')).code).toBe(127);
  expect((await cluster.attempt('node shell node-9')).stderr).toContain('has no node "node-9"; did you mean "node-1"?');
});

test('a port is published, and moved without restarting a machine', async () => {
  await echoAnswers();
  const bootId = () => cluster.on('node-1', 'cat /proc/sys/kernel/random/boot_id');
  const before = await bootId();
  await cluster.wherry(`up --publish ${PUBLISHED + 1}:30080`);
  await echoAnswers(PUBLISHED + 1);
  await cluster.wherry(`up --publish ${PUBLISHED + 1}-`);
  await expect(fetch(`http://127.0.0.1:${PUBLISHED + 1}/`)).rejects.toThrow();
  expect(await bootId()).toBe(before);
});

test('an image of the engine runs on the machines', async () => {
  const image = 'wherry-test/machines:1';
  await succeed('sh', ['-ec', 'tar -chC "$(dirname "$(command -v busybox)")" busybox | docker import - "$0"', image]);
  onTestFinished(() => docker('rmi', image));
  const anyCluster = { environment: { WHERRY_CLUSTER: undefined } };
  expect(await cluster.wherry(`image load ${image}`, anyCluster)).toContain('on control-plane-1, node-1');
  await cluster.wherry(`run own --image ${image} --image-pull-policy Never --command -- /busybox sleep 3600`);
  await cluster.wherry('wait pod/own --for condition=Ready --timeout 3m');
  expect((await cluster.attempt('image load /etc/passwd')).stderr).toContain('Cannot load /etc/passwd');
});

test('a cut separates two machines and their pods, and ends also while the programs of one are paused', async () => {
  const pod = await cluster.wherry('get pods -l app=echo -o jsonpath={.items[0].status.podIP}');
  const ping = async (target: string) =>
    (await cluster.attempt(`node shell ${FIRST} -- ping -c 1 -W 2 ${target}`)).code;
  const [cut] = (await cluster.wherry('fault add partition node-1 apiserver --for 10m')).split(':');
  expect([await ping('node-1'), await ping(pod)]).toEqual([1, 1]);
  await cluster.wherry('fault add pause node-1 --for 10m');
  expect(await stateOf('kubelet-node-1')).toBe('paused');
  await cluster.wherry(`fault clear ${cut}`);
  await cluster.wherry('fault clear --all');
  expect([await ping('node-1'), await ping(pod)]).toEqual([0, 0]);
});

test('single programs are killed and paused, until their faults end', async () => {
  await cluster.wherry('fault add kill scheduler,kubelet-node-1 --for 10m');
  await cluster.wherry('fault add pause kube-proxy-node-1 --for 10m');
  await eventually('the scheduler is gone', async () => expect(await stateOf('scheduler-1')).toBe('gone'));
  expect([await stateOf('kubelet-node-1'), await stateOf('proxy-node-1')]).toEqual(['gone', 'paused']);
  expect((await cluster.attempt('status')).code).toBe(2);
  await cluster.wherry('fault clear --all');
  await cluster.wherry('fault add pause node-1 --for 2s');
  await cluster.healthy();
});

test('a killed machine stays dead, and then boots with its journal', async () => {
  await cluster.wherry('node kill node-1');
  expect((await cluster.attempt('node shell node-1')).stderr).toContain('node-1 is stopped');
  await cluster.wherry('wait node/node-1 --for condition=Ready=Unknown --timeout 3m');
  await cluster.wherry('node start node-1');
  expect(await cluster.on('node-1', 'journalctl --boot -1 -u kubelet')).toContain('Started kubelet.service');
  await echoAnswers();
});

test('the cluster outlives the removal of its network and of a stopped container', async () => {
  const { container } = (await cluster.status()).machines[0];
  await cluster.wherry('down');
  expect((await cluster.attempt('status')).stdout).toContain('is down');
  await docker('rm', container);
  await docker('network', 'rm', container.replace(`-${FIRST}`, ''));
  await cluster.wherry('up');
  await echoAnswers();
  expect(await cluster.on(FIRST, `ssh node-1 ssh ${FIRST} hostname 2>&1`)).toBe(`${FIRST}\n`);
});

test('the machines of a deleted folder are not taken over, and down --delete leaves nothing', async () => {
  rmSync(join(cluster.home, cluster.name), { recursive: true });
  expect((await cluster.attempt('up --kubeadm')).stderr).toContain('still has the machines');
  await cluster.wherry('down --delete');
  expect(await cluster.onEngine()).toBe('');
  await expectHostUnchanged();
});
