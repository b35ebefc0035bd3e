// Wherry from its tarball, for users who are not root on the engine's host.

import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { logsOfPrefixedLines, reportDaemonLogs } from '../../harness/daemon-logs.ts';
import { eventually } from '../../harness/eventually.ts';
import { run, succeed } from '../../harness/run.ts';
import {
  type InstalledPackage,
  installPackage,
  processesOf,
  removePackage,
} from '../../processes/package/installed-package.ts';
import { DOCKER_SOCKET, DockerMember, USER_ID } from './docker-member.ts';

const PUBLISHED = 19_418;
const NAME = 'member';
const CONTAINER = `wherry-${NAME}`;
const own = { WHERRY_CLUSTER: NAME };

let installed: InstalledPackage;
let member: DockerMember;
const wherry = (line: string) => member.ok(line, own);
const hello = async () =>
  (
    await fetch(`http://127.0.0.1:${PUBLISHED}/`, {
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(3000),
    })
  ).text();
const answers = (text: string) =>
  eventually(text, async () => expect(await hello()).toContain(text), { timeoutMs: 120_000 });
const docker = (...words: readonly string[]) => succeed('docker', words);

async function leftOnEngine(name: string): Promise<string> {
  const label = `--filter=label=io.wherry.home=${join(member.home, '.wherry', name)}`;
  const lists = [docker('ps', '-aq', label), docker('network', 'ls', '-q', label), docker('volume', 'ls', '-q', label)];
  return (await Promise.all(lists)).join('');
}

/** Also removes the clusters of a killed run, whose folder is gone. */
async function removeClusters(): Promise<void> {
  for (const name of [NAME, 'far', 'lab-own', 'simulated']) {
    await member.ok(`down --delete --name ${name}`);
  }
}

beforeAll(async () => {
  installed = await installPackage('containers');
  await succeed(installed.command, ['engine', 'start', '--yes'], {
    environment: { WHERRY_HOME: join(installed.folder, 'root') },
  });
  member = new DockerMember(installed);
  await removeClusters();
});

afterAll(async () => {
  await removeClusters();
  await succeed(installed.command, ['engine', 'stop'], {
    environment: { WHERRY_HOME: join(installed.folder, 'root') },
  });
  await removePackage(installed);
});

describe('a member of group docker', () => {
  test('gets real nodes inside a container, and reaches a NodePort at 127.0.0.1', async () => {
    const said = await wherry(`up --nodes 2 --profile fast --enable-fault-injection --publish ${PUBLISHED}:30080`);
    expect(said).toMatch(/node-2 +Ready .* docker:\/\//);
    expect(said).toContain(`kubectl --kubeconfig ${member.home}/.wherry/${NAME}/kubeconfig`);
    expect(await docker('port', CONTAINER)).toMatch(/^(\d+\/tcp -> 127\.0\.0\.1:\d+\n){2}$/);
    // No Service has the published port yet, which is no fault.
    expect(await wherry('doctor')).toMatch(/^✓ daemons /m);
    await wherry(`apply -f ${installed.root}/examples/echo.yaml`);
    await wherry('rollout status deployment/echo --timeout=120s');
    await answers('version 1');
  });

  test('doctor prints a line for each check, and why shows scheduler decisions and logs', async () => {
    const lines = (await wherry('doctor')).trim().split('\n');
    const names =
      'engine kernel nft cgroups inotify firewall network resolver ports disk node.js daemons nodes service'.split(' ');
    expect(lines.map((line) => line.split(/ +/)[1])).toEqual(names);
    expect(lines.at(-1)).toMatch(/^✓ service +a pod on node-\d reaches/);
    const pod = (await wherry('get pods -o name')).split('\n')[0];
    expect(JSON.stringify(JSON.parse(await wherry(`why ${pod} -o json`)).history)).toContain('replicaset');
    // A scheduler that loses its lease forgets its attempts, but tries a pending pod again.
    await wherry('run pending --image=any --overrides={"spec":{"nodeSelector":{"no":"such"}}}');
    await eventually('the scheduler has refused both nodes', async () => {
      const { stdout, stderr } = await member.wherry(['why', 'pending', '-o', 'json'], own);
      const refusal = { plugin: 'NodeAffinity' };
      expect(JSON.parse(stdout).attempts[0], stderr).toMatchObject({ refusals: [refusal, refusal] });
    });
    await wherry('delete pod pending');
  });

  test('faults can be injected into daemons and nodes, and the exit code of status reports them', async () => {
    await wherry('daemon kill apiserver');
    const status = await member.wherry(['status'], own);
    expect(status).toMatchObject({ code: 2, stdout: expect.stringMatching(/apiserver-1 +apiserver +- +gone/) });
    await answers('Hello from');
    await wherry('up');
    await wherry('fault add pause scheduler --for 5m');
    expect(await wherry('fault list')).toContain('pause');
    await wherry('fault clear --all');
    expect(await wherry('node kill node-2')).toMatch(/node node-2 killed \(2 daemons, [1-9]\d* containers?\)/);
    await answers('on node-1');
    await wherry('node start node-2');
    await eventually('all daemons are healthy', () => wherry('status'));
  });

  test("an image of the user's engine is loaded into a cluster that is not named", async () => {
    const image = 'wherry-test/local:1';
    const folder = join(installed.folder, 'image');
    mkdirSync(folder);
    writeFileSync(join(folder, 'busybox'), readFileSync((await succeed('which', ['busybox'])).trim()), { mode: 0o755 });
    await succeed('sh', ['-c', 'tar -C "$1" -c . | docker import - "$2"', 'sh', folder, image]);
    onTestFinished(() => docker('rmi', image));
    await wherry(
      `run local --image=${image} --image-pull-policy=Never --restart=Never --command -- /busybox echo loaded`,
    );
    await eventually('the pod is told what to do', async () =>
      expect(await wherry('describe pod local')).toContain(`run "wherry image load ${image}"`),
    );
    expect(await member.ok(`image load ${image}`)).toContain(image);
    await eventually('the pod has run', async () => expect(await wherry('logs local')).toBe('loaded\n'));
    expect((await member.wherry(['image', 'load', 'no/such:image'], own)).stderr).toContain(
      'neither a file nor an image',
    );
  });

  test('a backup leaves the container, and is restored into it after down', async () => {
    await wherry('create configmap before');
    await wherry('store snapshot save backup.db');
    await wherry('create configmap after');
    expect(statSync(join(member.home, 'backup.db'))).toMatchObject({ uid: USER_ID, mode: 0o100600 });
    const logs = await docker('exec', CONTAINER, 'sh', '-c', `cd "$WHERRY_HOME/${NAME}/logs" && grep -H level *.jsonl`);
    reportDaemonLogs(NAME, logsOfPrefixedLines(logs));
    await wherry('down');
    expect(await docker('inspect', '-f', '{{.State.Running}}', CONTAINER)).toBe('false\n');
    expect(await member.wherry(['status'], own)).toMatchObject({ code: 2, stdout: expect.stringContaining('is down') });
    await wherry('store snapshot restore backup.db');
    await wherry('up');
    expect(await wherry('get configmaps -o name')).toBe('configmap/before\nconfigmap/kube-root-ca.crt\n');
    await answers('Hello from');
  });

  test('a failed up without a record keeps the volumes', async () => {
    for (const name of ['container.json', 'container.json.copy']) {
      rmSync(join(member.home, '.wherry', NAME, name));
    }
    await wherry('down');
    expect((await member.wherry(['up', '--timeout=1ms'], own)).code).not.toBe(0);
    await wherry('up --secrets-encryption');
    expect(await wherry('get configmaps -o name')).toContain('configmap/before\n');
  });

  test('a backup comes with its key, and is restored into a new cluster', async () => {
    await wherry('create secret generic precious');
    await wherry('secrets-encrypt rotate-keys');
    expect(await wherry('store snapshot save backup.db')).toContain('backup.db.keys.json');
    await wherry('down --delete');
    await wherry('up --in-container --nodes 0');
    await wherry('store snapshot restore backup.db --restart');
    expect(await wherry('get secrets -o name')).toBe('secret/precious\n');
  });

  test('down --delete leaves nothing, even when the record is damaged', async () => {
    expect(await leftOnEngine(NAME)).not.toBe('');
    for (const name of ['container.json', 'container.json.copy']) {
      writeFileSync(join(member.home, '.wherry', NAME, name), '{');
    }
    await wherry('down --delete');
    expect(await leftOnEngine(NAME)).toBe('');
  });

  test('the lab runs an experiment from a file on real nodes, and its report is outside', async () => {
    const experiment = {
      title: 'A pod runs',
      description: 'Nothing fails.',
      cluster: { nodes: 1 },
      steps: [
        { run: 'run one --image wherry/echo:1', name: 'asked' },
        { until: { pods: 'run=one', ready: 1 }, within: '120s', name: 'ready' },
        { run: 'exec one -- /bin/node -p 6*7', matches: '42' },
      ],
      expect: [
        {
          name: 'start',
          from: 'asked',
          to: 'ready',
          atMost: '120s',
          upstream: 'soon',
          source: 'https://kubernetes.io',
        },
      ],
    };
    writeFileSync(join(member.home, 'own.yaml'), JSON.stringify(experiment));
    const report = /Report: (.*)/.exec(await member.ok('lab run own.yaml --profile fast'))?.[1] ?? '';
    expect(readFileSync(report, 'utf8')).toContain('A pod runs');
    expect(readFileSync(report, 'utf8')).toContain('wherry lab run own.yaml --profile fast');
    expect(await member.ok('lab report')).toBe(`${report}\n`);
    expect(await leftOnEngine('lab-own')).toBe('');
  });
});

test('the engine of a remote context is reached over ssh, and its ports through a tunnel', async () => {
  const programs = join(installed.folder, 'programs');
  mkdirSync(programs);
  // Runs the remote command here. The last word is that command.
  const ssh = `#!/bin/sh\nfor last; do :; done\nPATH='${process.env.PATH}' DOCKER_CONTEXT=default exec sh -c "$last"\n`;
  writeFileSync(join(programs, 'ssh'), ssh, { mode: 0o755 });
  const environment = {
    DOCKER_CONFIG: join(member.home, 'docker'),
    WHERRY_CLUSTER: 'far',
    PATH: `${programs}:/usr/bin:/bin`,
  };
  await succeed('docker', ['context', 'create', 'far', '--docker', 'host=ssh://me@far.invalid'], {
    environment: { DOCKER_CONFIG: environment.DOCKER_CONFIG },
  });
  await succeed('chown', ['-R', String(USER_ID), environment.DOCKER_CONFIG]);
  onTestFinished(() => member.ok('down --delete', environment));
  await member.ok('up --nodes 0 --in-container', { ...environment, DOCKER_CONTEXT: 'far' });
  expect(await docker('port', 'wherry-far')).toBe('');
  // The cluster stays on its engine, whichever context is chosen now.
  expect(await member.ok('get namespaces -o name', environment)).toContain('namespace/kube-system');
  await member.ok('down --delete', environment);
  expect(processesOf(installed.project)).toEqual([]);
  expect(await leftOnEngine('far')).toBe('');
});

test.each(['instances', 'watches'])("doctor says when the user's inotify %s are used up", async (limit) => {
  // A user namespace has limits of its own.
  const script = `echo 0 >/proc/sys/user/max_inotify_${limit}; exec "$0" doctor`;
  const { stdout } = await run('unshare', ['--map-root-user', 'sh', '-ec', script, installed.command], {
    environment: { WHERRY_HOME: join(installed.folder, 'root') },
  });
  expect(stdout).toMatch(new RegExp(`^! inotify .*fs.inotify.max_user_${limit}=`, 'm'));
});

test('DOCKER_HOST may name an engine by TCP', async () => {
  const relay = createServer((client) => client.pipe(connect(DOCKER_SOCKET)).pipe(client)).listen(0, '127.0.0.1');
  await once(relay, 'listening');
  onTestFinished(() => void relay.close());
  const host = `tcp://127.0.0.1:${relay.address().port}`;
  const { stdout, stderr } = await member.wherry(['doctor'], { DOCKER_HOST: host }, false);
  expect(stderr).toBe('');
  expect(stdout).toContain(`at ${host}; clusters run inside a container`);
});

test('a user without access to the engine gets hollow nodes and a final notice', async () => {
  const { code, stdout } = await member.wherry(['up', '--name', 'simulated', '--nodes', '1'], {}, false);
  expect(code).toBe(0);
  expect(stdout.trim().split('\n').slice(-3).join('\n')).toMatch(/hollow.*\n.*usermod -aG docker.*\nFor real nodes/);
});

test("after sudo the kubeconfig is the calling user's, also when root's folder is closed", async () => {
  const closed = join(installed.folder, 'closed');
  mkdirSync(closed, { mode: 0o700 });
  writeFileSync(join(closed, 'getent'), `#!/bin/sh\necho 'me:x:${USER_ID}:${USER_ID}::${member.home}:/bin/sh'\n`, {
    mode: 0o755,
  });
  const sudo = { SUDO_UID: `${USER_ID}`, SUDO_GID: `${USER_ID}`, PATH: `${closed}:${process.env.PATH}` };
  const environment = { ...sudo, WHERRY_HOME: join(closed, 'wherry'), WHERRY_CLUSTER: 'sudo', WHERRY_TIMEOUT: '3m' };
  onTestFinished(() => run(installed.command, ['down', '--delete'], { environment }));
  const kubeconfig = join(member.home, '.wherry/sudo/kubeconfig');
  expect(await succeed(installed.command, ['up', '--nodes', '0'], { environment })).toContain(
    `kubectl --kubeconfig ${kubeconfig} `,
  );
  expect(statSync(kubeconfig)).toMatchObject({ uid: USER_ID, mode: 0o100600 });
  expect(await member.ok('get namespaces -o name', { KUBECONFIG: kubeconfig })).toContain('namespace/default');
  chmodSync(closed, 0o711);
  const rootsOwn = { WHERRY_HOME: environment.WHERRY_HOME, WHERRY_CLUSTER: 'sudo' };
  expect(await member.ok('get namespaces -o name', rootsOwn)).toContain('namespace/default');
  expect((await member.wherry(['status'], rootsOwn)).stderr).toContain('belongs to another user');
  await succeed(installed.command, ['down', '--delete'], { environment });
  expect(existsSync(kubeconfig)).toBe(false);
});
