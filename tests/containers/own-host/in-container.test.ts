// A cluster inside a container, beside a mock VPN and under Docker's commands. The tests run in order.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { OwnMachine } from '../../lab/own-machine.ts';
import { dockerOn } from './workloads.ts';

const machine = new OwnMachine('hosts-inside');
const container = `wherry-${machine.clusterName}`;
const docker = dockerOn(machine);
const hasData = async () => (await machine.wherry('get', 'namespaces', '-o', 'name')).includes('namespace/kept');

beforeAll(async () => {
  await machine.start();
  // It has the range that Docker would give to the next network, and the default one of Services.
  await machine.run(
    'sh',
    '-ec',
    `ip link add tun0 type veth peer name far; ip link set tun0 up; ip link set far up
    for range in 172.18.0.0/16 10.96.0.0/16; do ip route add $range dev tun0 table 77; done; ip rule add lookup 77`,
  );
  await machine.wherry('engine', 'start', '--yes');
  await machine.wherry('up', '--in-container', '--nodes=0');
  await machine.wherry('create', 'namespace', 'kept');
}, 600_000);
afterAll(() => machine.remove());

test("its network and its Services avoid the host's routes", async () => {
  const address = await docker(
    'inspect',
    '--format={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}',
    container,
  );
  expect(address).toMatch(/^172\.30\.0\./);
  expect(await machine.wherry('get', 'service/kubernetes', '-o', 'jsonpath={.spec.clusterIP}')).toBe('10.112.0.1');
});

test.each(['restart -t 0', 'pause', 'rm -f'])('status fails after docker %s, and up repairs it', async (line) => {
  await docker(...line.split(' '), container);
  expect((await machine.attempt(['status'], 60_000)).code).not.toBe(0);
  await machine.wherry('up');
  expect(await hasData()).toBe(true);
});

test('up resumes it after its network was pruned', async () => {
  await machine.wherry('down');
  await docker('network', 'prune', '--force');
  await machine.wherry('up');
  expect(await hasData()).toBe(true);
});

test('up says that its volumes were removed', async () => {
  await docker('rm', '--force', container);
  await docker('volume', 'rm', ...(await docker('volume', 'ls', '-q')).trim().split('\n'));
  const up = await machine.attempt(['up', '--nodes=0'], 220_000);
  expect(up).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/Warning: the Docker volumes .* it starts empty/),
  });
  expect(await hasData()).toBe(false);
});
