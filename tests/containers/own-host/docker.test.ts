// What a user may do to a cluster's containers with Docker. The tests run in order.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { OwnMachine } from '../../lab/own-machine.ts';
import { create, dockerOn, fetchOn } from './workloads.ts';

const machine = new OwnMachine('hosts-docker');
const network = `wherry-${machine.clusterName}`;
const docker = dockerOn(machine);
const containers = async (...filters) =>
  (await docker('ps', '-aq', ...filters.map((filter) => `--filter=${filter}`))).split('\n').filter(Boolean);
const field = (object, path) => machine.wherry('get', object, '-o', `jsonpath={${path}}`);
const nodeJs = (script) => machine.wherry('exec', 'web', '-c', 'web', '--', '/bin/node', '-p', script);
const append = (path) => ['/bin/node', '-e', `fs.appendFileSync('${path}', 'x')`];

async function expectWorking() {
  await eventually(
    'the pods answer, also through a Service on the other node',
    async () => {
      await fetchOn(machine, `${await field('pod/web', '.status.podIP')}:8080`);
      await fetchOn(machine, `${await field('node/node-1', '.status.addresses[0].address')}:30080`);
      await fetchOn(machine, `${await field('pod/on-host', '.status.podIP')}:8080`);
      const lookUp =
        "void dns.promises.lookup('web.default.svc.cluster.local.').then(({ address }) => console.log(address))";
      expect(await nodeJs(lookUp)).toContain(await field('service/web', '.spec.clusterIP'));
    },
    { timeoutMs: 90_000 },
  );
  expect(await nodeJs("['/scratch/kept', '/data/kept'].map((path) => fs.readFileSync(path)).join()")).toBe('a,b\n');
  await machine.wherry('status');
}

async function expectOneJobRun() {
  expect(await field('pod/once', '.status.phase')).toBe('Succeeded');
  expect(await nodeJs("fs.readFileSync('/data/once', 'utf8')")).toBe('x\n');
}

beforeAll(async () => {
  await machine.start();
  await machine.wherry('up', '--nodes=2', '--kubelet-arg=max-container-restart-period=2s');
  const image = 'wherry/echo:1';
  const volumeMounts = ['scratch', 'data'].map((name) => ({ name, mountPath: `/${name}` }));
  const spec = {
    nodeSelector: { 'kubernetes.io/hostname': 'node-2' },
    securityContext: { runAsUser: 0 },
    terminationGracePeriodSeconds: 1,
    volumes: [
      { name: 'scratch', emptyDir: {} },
      { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
    ],
  };
  const web = { name: 'web', image, volumeMounts };
  const initContainers = [{ ...web, name: 'init', command: append('/scratch/inits') }];
  await create(machine, [
    {
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
    },
    {
      kind: 'Pod',
      metadata: { name: 'web', labels: { app: 'web' } },
      spec: { ...spec, initContainers, containers: [web] },
    },
    { kind: 'Pod', metadata: { name: 'on-host' }, spec: { ...spec, hostNetwork: true, containers: [web] } },
    {
      kind: 'Pod',
      metadata: { name: 'once' },
      spec: { ...spec, restartPolicy: 'Never', containers: [{ ...web, command: append('/data/once') }] },
    },
    {
      kind: 'Service',
      metadata: { name: 'web' },
      spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 8080, nodePort: 30_080 }] },
    },
  ]);
  await machine.wherry('wait', 'pod/web', '--for=condition=Ready', '--timeout=200s');
  await machine.wherry('wait', 'pod/once', '--for=jsonpath={.status.phase}=Succeeded', '--timeout=200s');
  await nodeJs("fs.writeFileSync('/scratch/kept', 'a'), fs.writeFileSync('/data/kept', 'b')");
});
afterAll(() => machine.remove());

test('no kind of prune disturbs a running cluster, or runs a container again', async () => {
  const running = await containers('status=running');
  for (const kind of ['container', 'image -a', 'network', 'volume', 'builder -a', 'system -a --volumes']) {
    const [noun, ...flags] = kind.split(' ');
    await docker(noun, 'prune', '--force', ...flags);
  }
  await expectWorking();
  await machine.wherry('daemon', 'kill', 'kubelet-node-2');
  await machine.wherry('up');
  await expectWorking();
  expect(await containers('status=running')).toEqual(running);
  expect(await nodeJs("fs.readFileSync('/scratch/inits', 'utf8')")).toBe('x\n');
  await expectOneJobRun();
});

test.each([
  ['restart -t 0', 'web'],
  ['restart -t 0', 'POD'],
  ['rm -f', 'web'],
  ['stop -t 0', 'POD'],
])("the kubelet repairs docker %s of a pod's container %s", async (line, name) => {
  const ofPod = ['label=io.kubernetes.pod.name=web', 'status=running'];
  const [id] = await containers(...ofPod, `label=io.kubernetes.container.name=${name}`);
  await docker(...line.split(' '), id);
  await eventually('the pod has one sandbox and one container, in one network namespace', async () => {
    const pids = await docker('inspect', '--format=/proc/{{.State.Pid}}/ns/net', ...(await containers(...ofPod)));
    const [first, ...others] = (await machine.run('readlink', ...pids.trim().split('\n'))).trim().split('\n');
    expect(others).toEqual([first]);
  });
  await expectWorking();
});

test.each([
  ['restart -t 0', 'up'],
  ['stop -t 0', 'node start node-2'],
  ['rm -f', 'up'],
])("status and doctor see docker %s of a node's container, and %s repairs it", async (line, cure) => {
  await docker(...line.split(' '), `${network}-node-2`);
  const status = await machine.attempt(['status'], 60_000);
  expect(status).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(/kubelet-node-2 .*unhealthy.*The container of node-2/s),
  });
  const { stdout } = await machine.attempt(['doctor'], 120_000);
  expect(stdout.match(/^✗.*/gm)).toEqual([expect.stringMatching(/kubelet-node-2: its node's container .*"wherry up/)]);
  await machine.wherry(...cure.split(' '));
  await expectWorking();
});

test('up repairs a node that was disconnected from its network', async () => {
  await docker('network', 'disconnect', network, `${network}-node-2`);
  await machine.wherry('up');
  await expectWorking();
});

test('up repairs a running cluster whose containers were all stopped and pruned', async () => {
  await docker('stop', '-t', '0', ...(await containers('status=running')));
  await docker('system', 'prune', '--force', '--all', '--volumes');
  expect((await machine.attempt(['status'], 60_000)).code).toBe(2);
  await machine.wherry('up');
  await expectWorking();
  await expectOneJobRun();
});

test('up resumes a cluster whose network was pruned, also if another has taken its subnet', async () => {
  await machine.wherry('down');
  await docker('network', 'prune', '--force');
  await docker('network', 'create', '--subnet=172.30.0.0/24', 'other');
  await machine.wherry('up');
  await expectWorking();
});

test('down --delete leaves no container after the network was pruned', async () => {
  await machine.wherry('down');
  await docker('network', 'prune', '--force');
  await machine.wherry('down', '--delete');
  expect(await containers()).toEqual([]);
});
