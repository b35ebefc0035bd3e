// The real Vagrant runs deploy/vms/Vagrantfile. Its guests are containers, each with two interfaces.
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { writeRelease } from '../../../../packages/cli/src/bundles/release.ts';
import { eventually } from '../../../harness/eventually.ts';
import { repository } from '../../../harness/repository.ts';
import { run, succeed } from '../../../harness/run.ts';
import { docker, SLOW, TestMachines } from '../test-machines.ts';

const MACHINE = 'wherry-test/machine:vagrant';
const BOX = 'wherry-test/vagrant-box';
/** Docker gives the default route to the network whose name comes first. */
const FIRST_NETWORK = 'test-wherry-vagrant';
const NETWORK = '172.29.68';

const builder = new TestMachines('machines-vagrant');
const vagrantHome = join(builder.home, 'vagrant');
const release = join(builder.home, 'wherry');
const folder = join(release, 'deploy/vms');
const kubeconfig = join(folder, 'kubeconfig');

const optionsWith = (settings: object) => ({
  cwd: folder,
  timeoutMs: 1_400_000,
  environment: {
    VAGRANT_HOME: vagrantHome,
    VAGRANT_CHECKPOINT_DISABLE: 'true',
    VAGRANT_DEFAULT_PROVIDER: 'docker',
    WHERRY_NETWORK: NETWORK,
    ...settings,
  },
});
const vagrantWith = (settings: object) => (line: string) => succeed('vagrant', line.split(' '), optionsWith(settings));
const kubectl = (line: string) =>
  builder.wherry(line, { environment: { WHERRY_CLUSTER: undefined, KUBECONFIG: kubeconfig } });
const containerOf = (name: string) => readFileSync(join(folder, '.vagrant/machines', name, 'docker/id'), 'utf8');
const on = (name: string, script: string) => docker('exec', containerOf(name), 'sh', '-ec', script);

async function removeAll(): Promise<void> {
  const guests = await docker('ps', '-aq', '--filter=label=io.wherry.test=vagrant');
  for (const id of guests.match(/\w+/g) ?? []) {
    await docker('rm', '--force', '--volumes', id);
  }
  const names = [FIRST_NETWORK, `vagrant_network_${NETWORK}.`].map((name) => `--filter=name=${name}`);
  for (const id of (await docker('network', 'ls', '-q', ...names)).match(/\w+/g) ?? []) {
    await docker('network', 'rm', id);
  }
  rmSync(builder.home, { recursive: true, force: true });
}

beforeAll(async () => {
  await removeAll();
  mkdirSync(vagrantHome, { recursive: true });
  await writeRelease(repository, release);
  // As in the packed file.
  const manifest = join(release, 'package.json');
  writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(/"(prepare)":/g, '"//$1":'));
  await succeed('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(vagrantHome, 'key')]);
  copyFileSync(join(import.meta.dirname, 'provider.rb'), join(vagrantHome, 'Vagrantfile'));
  await builder.wherry(`node image --tag ${MACHINE}`);
  const dockerfile = join(import.meta.dirname, 'Dockerfile');
  await docker('build', `--file=${dockerfile}`, `--build-arg=MACHINE=${MACHINE}`, `--tag=${BOX}`, vagrantHome);
  await docker('network', 'create', FIRST_NETWORK);
});

afterAll(async () => {
  await removeAll();
  await docker('rmi', BOX, MACHINE);
});

test('the file is valid, and has one control plane and two workers', async () => {
  const vagrant = vagrantWith({});
  expect(await vagrant('validate')).toContain('validated successfully');
  expect((await vagrant('status')).match(/^\S+(?= +not created)/gm)).toEqual(['control-plane-1', 'node-1', 'node-2']);
});

test('a wrong setting is named', async () => {
  const { code, stderr } = await run('vagrant', ['up'], optionsWith({ WHERRY_CONTROL_PLANES: 'three' }));
  expect([code, stderr]).toEqual([1, expect.stringContaining('WHERRY_CONTROL_PLANES must be from 1 to 5')]);
});

describe('three control planes', () => {
  const vagrant = vagrantWith({ WHERRY_CONTROL_PLANES: '3' });
  const names = ['control-plane-1', 'control-plane-2', 'control-plane-3'];

  test('use their second interfaces, and the host gets a kubeconfig', async () => {
    expect(await vagrant('up')).toContain(`export KUBECONFIG=${kubeconfig}`);
    expect(statSync(kubeconfig).mode & 0o777).toBe(0o600);
    await kubectl('wait nodes --all --for condition=Ready --timeout 5m');
    const addresses = [11, 12, 13].map((number) => `${NETWORK}.${number}`).join(' ');
    expect(await kubectl('get nodes -o jsonpath={.items[*].status.addresses[0].address}')).toBe(addresses);
    const advertised = () => kubectl('get endpoints kubernetes -o jsonpath={.subsets[0].addresses[*].ip}');
    await eventually('all API servers are listed', async () => expect(await advertised()).toBe(addresses), SLOW);
  });

  test('run pods and the add-ons', async () => {
    await kubectl(`apply -f ${join(repository, 'examples/echo.yaml')}`);
    await kubectl('wait deployments --all --all-namespaces --for condition=Available --timeout 5m');
    await kubectl('rollout status deployment/echo --timeout 5m');
    for (const address of (await kubectl('get pods -o jsonpath={.items[*].status.podIP}')).split(' ')) {
      expect(await on(names[0], `curl -fsS -m 20 http://${address}:8080`)).toContain('Hello from');
    }
    expect(await kubectl('get storageclass standard')).toContain('(default)');
  });

  test('get a new token when the first is provisioned again', async () => {
    await kubectl('delete secrets -n kube-system --field-selector type=bootstrap.kubernetes.io/token');
    await vagrant(`provision ${names[0]}`);
    const token = readFileSync(join(folder, '.vagrant/wherry/token'), 'utf8');
    expect(await on(names[0], 'kubeadm token list')).toContain(token);
  });

  test('keep their shared address when its holder dies', async () => {
    const held = await Promise.all(names.map((name) => on(name, `ip address show to ${NETWORK}.10`)));
    await docker('kill', containerOf(names[held.findIndex((text) => text !== '')]));
    const write = () => kubectl('annotate namespace default written=true --overwrite --request-timeout 10s');
    expect(await eventually('a write succeeds', write, SLOW)).toContain('annotated');
  });

  test('leave no secret behind', async () => {
    await vagrant('destroy --force');
    expect([kubeconfig, join(folder, '.vagrant/wherry')].filter(existsSync)).toEqual([]);
  });
});

test('a bare machine is ready for "kubeadm init"', async () => {
  await vagrantWith({ WHERRY_BARE: 'true' })('up control-plane-1');
  expect(existsSync(kubeconfig)).toBe(false);
  const config = '/etc/kubernetes/kubeadm.yaml';
  const text = await on('control-plane-1', `kubeadm config validate --config ${config}; cat ${config}`);
  expect(text).toContain(`advertiseAddress: ${NETWORK}.11`);
  expect(await on('control-plane-1', 'ls /etc/kubernetes/manifests')).toBe('');
});
