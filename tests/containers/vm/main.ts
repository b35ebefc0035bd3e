// `npm run test:vm [-- part...]`: Wherry, installed from its tarball, in Debian under qemu. See README.md.
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { run } from '../../harness/run.ts';
import { cgroups } from './cgroups.ts';
import { cloudInit, cloudInitSettings, waitForCluster } from './cloud-init.ts';
import { composeCluster, composeDown, composeMachines } from './compose.ts';
import { vmCache } from './debian-tree.ts';
import { makeDisk, makeStockDisk, pack } from './disk.ts';
import { GuestCluster } from './guest-cluster.ts';
import * as hosts from './hosts.ts';
import { ipvsCluster } from './ipvs-cluster.ts';
import { checkoutImage, runInGuest } from './kernel-tests.ts';
import { kubeadmInContainer } from './kubeadm-container.ts';
import { joinByHand } from './kubeadm-hosts.ts';
import { freePort, Machine, type MachineNumber, type User } from './machine.ts';
import { behindFirewalld, behindUfw, onRootlessDocker, startRootlessDocker } from './other-machines.ts';
import { extrasOfParts } from './parts.ts';
import { Report } from './report.ts';
import { down, reboot, tour, up } from './tour.ts';

/** Starts a further machine on the link, unless it runs. */
type OtherMachine = (number: 2 | 3) => Promise<Machine>;

const stockNames = ['control-plane-1', 'node-1', 'node-2'];

/** Parts that share one machine and its cluster. Each of them also runs alone. */
interface Scenario {
  readonly name: string;
  readonly user: User;
  readonly kubeconfig?: string;
  /** Whether the machine gets the checkout as a second disk. */
  readonly hasCheckout?: true;
  /** Whether the first two machines are stock images, on which cloud-init runs. */
  readonly isStock?: true;
  readonly setUp?: (cluster: GuestCluster, other: OtherMachine) => Promise<void>;
  readonly parts: Record<string, (cluster: GuestCluster, report: Report, other: OtherMachine) => Promise<void>>;
  readonly tearDown?: (cluster: GuestCluster) => Promise<void>;
}

const scenarios: readonly Scenario[] = [
  {
    name: 'root',
    user: 'root',
    setUp: (cluster) => up(cluster),
    parts: { cgroups, reboot },
    tearDown: down,
  },
  { name: 'member', user: 'member', setUp: (cluster) => up(cluster), parts: { member: tour }, tearDown: down },
  {
    name: 'units',
    user: 'root',
    kubeconfig: '/etc/wherry/kubeconfig',
    setUp: hosts.installUnits,
    parts: {
      systemd: hosts.systemd,
      join: async (cluster, report, other) => hosts.join(cluster, await other(2), report),
    },
  },
  {
    name: 'ipvs',
    user: 'root',
    hasCheckout: true,
    parts: {
      ipvs: async ({ machine }, report) => {
        await report.step('the cases of all data planes pass, and those of IPVS', () =>
          runInGuest(machine, 'tests/containers/vm/ipvs/vitest.config.ts'),
        );
      },
      'ipvs-cluster': ipvsCluster,
    },
  },
  { name: 'machine', user: 'member', parts: { machine: kubeadmInContainer } },
  {
    name: 'vms',
    user: 'root',
    kubeconfig: '/etc/kubernetes/admin.conf',
    isStock: true,
    setUp: async (cluster, other) => waitForCluster(cluster, await other(2)),
    parts: {
      kubeadm: async (cluster, report, other) => joinByHand(cluster, await other(3), report),
      'cloud-init': async (cluster, report, other) => cloudInit(cluster, await other(2), report),
    },
  },
  {
    name: 'compose',
    user: 'member',
    kubeconfig: '/home/member/kubeconfig',
    parts: { compose: composeCluster },
    tearDown: composeDown,
  },
  {
    name: 'compose-machines',
    user: 'member',
    kubeconfig: '/home/member/kubeconfig',
    parts: { 'compose-machines': composeMachines },
    tearDown: composeDown,
  },
  { name: 'ufw', user: 'root', parts: { ufw: behindUfw }, tearDown: down },
  { name: 'firewalld', user: 'root', parts: { firewalld: behindFirewalld }, tearDown: down },
  {
    name: 'rootless',
    user: 'member',
    setUp: startRootlessDocker,
    parts: { rootless: onRootlessDocker },
    tearDown: down,
  },
];

const options = {
  tarball: { type: 'string' },
  keep: { type: 'boolean' },
} as const;
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const known = scenarios.flatMap(({ parts }) => Object.keys(parts));
const wanted = positionals.length === 0 ? known : positionals;
const extras = new Set(wanted.flatMap((part) => extrasOfParts[part] ?? []));
const problem = await findProblem();
if (problem !== undefined) {
  console.error(problem);
  process.exit(1);
}

const report = new Report();
console.log(`Making the disk in ${vmCache}; the first time takes some minutes`);
const tarball = values.tarball === undefined ? await pack() : resolve(values.tarball);
const disk = await makeDisk(tarball, extras);
for (const scenario of scenarios) {
  if (wanted.some((part) => part in scenario.parts)) {
    await play(scenario);
  }
}
console.log(`\n${report.passed} steps passed, ${report.failed.length} failed`);
for (const name of report.failed) {
  console.log(`  ✗ ${name}`);
}
process.exitCode = report.failed.length === 0 ? 0 : 1;

async function findProblem(): Promise<string | undefined> {
  const unknown = wanted.find((part) => !known.includes(part));
  if (unknown !== undefined) {
    return `There is no part "${unknown}": choose from ${known.join(', ')}`;
  }
  if (process.platform !== 'linux' || process.arch !== 'x64' || process.getuid?.() !== 0) {
    return 'This suite needs root on Debian (amd64), to build the disk';
  }
  for (const program of ['qemu-system-x86_64', 'qemu-img', 'debootstrap', 'mkfs.ext4', 'ssh']) {
    if ((await run('sh', ['-c', `command -v ${program}`])).code !== 0) {
      return `${program} is missing: apt-get install qemu-system-x86 qemu-utils debootstrap e2fsprogs openssh-client`;
    }
  }
  if (extras.size > 0 && (await run('sh', ['-c', 'command -v micromamba && docker version'])).code !== 0) {
    return `The parts ${Object.keys(extrasOfParts).join(', ')} need micromamba and a running Docker, to build the disk`;
  }
  return undefined;
}

async function play(scenario: Scenario): Promise<void> {
  const { name, user, kubeconfig, hasCheckout, isStock, setUp, parts, tearDown } = scenario;
  const folder = join(vmCache, 'runs', name);
  const stockDisk = isStock ? await makeStockDisk(tarball, cloudInitSettings) : undefined;
  const linkPorts = [await freePort(), await freePort()];
  const failedBefore = report.failed.length;
  const hasFailed = () => report.failed.length > failedBefore;
  rmSync(folder, { recursive: true, force: true });
  await using stack = new AsyncDisposableStack();
  const started: Machine[] = [];
  const create = (number: MachineNumber) => stack.use(new Machine(folder, number, isStock && stockNames[number - 1]));
  const start = async (machine: Machine, from = stockDisk ?? disk) => {
    await machine.start(from, linkPorts, hasCheckout && (await checkoutImage()));
    started.push(machine);
    return machine;
  };
  const other: OtherMachine = async (number) =>
    started[number - 1] ?? start(create(number), number === 3 ? disk : undefined);
  const cluster = stack.use(new GuestCluster(create(1), user, kubeconfig));
  console.log(`\nA machine for "${name}"`);
  const isUp =
    (await report.step('it boots', () => start(cluster.machine))) &&
    (setUp === undefined || (await report.step('the cluster starts', () => setUp(cluster, other))));
  for (const [part, work] of Object.entries(parts)) {
    if (isUp && wanted.includes(part)) {
      console.log(part);
      await work(cluster, report, other);
    }
  }
  // After a failure the cluster stays, for its logs.
  if (tearDown !== undefined && !hasFailed()) {
    await report.step('removing the cluster leaves nothing behind', () => tearDown(cluster));
  }
  if (!hasFailed()) {
    return;
  }
  for (const machine of started) {
    await saveLogs(machine);
  }
  if (!values.keep) {
    return;
  }
  for (const machine of started) {
    console.log(`ssh -F ${join(machine.folder, 'ssh.conf')} ${user}@${machine.name}`);
  }
  console.log('The machines stay until you press Ctrl-C');
  await once(process, 'SIGINT');
}

async function saveLogs(machine: Machine): Promise<void> {
  const logs = '/root/.wherry/*/logs/* /home/member/.wherry/*/logs/* /var/lib/docker/volumes/*/_data/*/logs/*';
  const podLogs = '/var/log/cloud-init-output.log /var/log/pods/*/*/* /var/lib/docker/volumes/*/_data/log/pods/*/*/*';
  const journals = "journalctl -n 3000; journalctl -n 3000 --file '/var/lib/docker/volumes/*/_data/log/journal/*/*'";
  const containers = 'for id in $(docker ps -aq); do docker logs --tail 100 $id 2>&1; done';
  const { stdout } = await machine.run(`${journals}; ${containers}; tail -n 300 ${logs} ${podLogs}`);
  writeFileSync(join(machine.folder, 'guest.log'), stdout);
  console.log(`Logs of ${machine.name}: ${machine.folder}`);
}
