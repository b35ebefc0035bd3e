// The README's tour, with two nodes and as few pods as show each step.
import assert from 'node:assert/strict';
import { resources } from '@wherry/api';
import { installed } from './disk.ts';
import { fetchCommand, fetchInPod, type GuestCluster, nameOf, namespace } from './guest-cluster.ts';
import type { Report } from './report.ts';

export async function up(cluster: GuestCluster, flags = ''): Promise<void> {
  const isRoot = cluster.user === 'root';
  await cluster.machine.startDocker();
  const packages = await cluster.sh('dpkg-query -W');
  const command = isRoot ? 'sudo wherry up' : 'wherry up --publish 30080';
  const said = await cluster.machine.ok(`${command} ${flags} --nodes 2 --timeout 20m 2>&1`, 'member');
  assert.match(said, /Cluster "default" is up/);
  // Also after sudo, the kubeconfig is the caller's.
  await cluster.machine.ok(`test -O ${/kubectl --kubeconfig (\S+)/.exec(said)?.[1]}`, 'member');
  assert.equal(await cluster.sh('dpkg-query -W'), packages, 'the installed packages changed');
  await cluster.connect();
  const { items } = await cluster.api.list(resources.nodes);
  const runtimes = items.map(({ status }) => status.nodeInfo.containerRuntimeVersion.split(':')[0]);
  assert.deepEqual(runtimes, ['docker', 'docker']);
  const { address } = items[0].status.addresses.find(({ type }) => type === 'InternalIP');
  cluster.echoUrl = `http://${isRoot ? address : '127.0.0.1'}:30080`;
}

export async function tour(cluster: GuestCluster, report: Report): Promise<void> {
  await report.step('--version names release and commit', async () => {
    assert.match(await cluster.sh('wherry --version'), /\d+\.\d+\.\d+.*\b[0-9a-f]{7}/);
  });
  if (!(await report.step('two pods answer at the NodePort', () => cluster.applyEcho()))) {
    return;
  }
  await report.step('doctor finds nothing wrong', () => cluster.sh('wherry doctor'));
  await report.step('a killed container is started again', () => killContainer(cluster));
  await report.step('the pods of a killed node are replaced', () => killNode(cluster));
  await report.step('no request fails in a rolling update', () => rollOut(cluster));
  await report.step('a volume outlives its pod', () => keepData(cluster));
  await report.step('traffic goes on without the control plane', () => killControlPlane(cluster));
  await report.step('"why" and "daemon logs" tell what happened', async () => {
    assert.match(await cluster.sh('wherry why deploy/echo'), /kubernetes-admin/);
    const lines = (await cluster.sh('wherry daemon logs scheduler --tail 5')).split('\n');
    assert.equal(lines.map((line) => JSON.parse(line).msg).filter(Boolean).length, 5);
  });
}

async function killContainer(cluster: GuestCluster): Promise<void> {
  const [pod] = await cluster.readyPods('echo', 2);
  const { containerID, restartCount } = pod.status.containerStatuses[0];
  const docker = cluster.user === 'root' ? 'docker' : 'docker exec wherry-default docker';
  await cluster.sh(`${docker} kill ${containerID.replace('docker://', '')}`);
  await cluster.machine.eventually('the restart is counted', async () => {
    const { status } = await cluster.api.get(resources.pods, nameOf(pod), { namespace });
    assert.equal(status.containerStatuses[0].restartCount, restartCount + 1);
  });
  await cluster.readyPods('echo', 2);
  assert.match(await cluster.sh('wherry get pods -o wide'), new RegExp(`^${nameOf(pod)} +1/1 +Running +1 `, 'm'));
}

async function killNode(cluster: GuestCluster): Promise<void> {
  const lost = (await cluster.pods('app=echo')).filter(({ spec }) => spec.nodeName === 'node-2');
  assert.notEqual(lost.length, 0, 'no pod runs on node-2');
  // Instead of the profile "fast", whose four seconds of grace are too few for one emulated processor.
  for (const pod of lost) {
    const tolerations = pod.spec.tolerations.map((toleration) => ({ ...toleration, tolerationSeconds: 1 }));
    await cluster.api.patch(resources.pods, nameOf(pod), { spec: { tolerations } }, { namespace });
  }
  await cluster.sh('wherry node kill node-2');
  await cluster.nodeIs('node-2', 'Unknown');
  const pods = await cluster.machine.eventually('all pods run on node-1', async () => {
    const ready = await cluster.readyPods('echo', 2);
    assert.deepEqual(new Set(ready.map(({ spec }) => spec.nodeName)), new Set(['node-1']));
    return ready;
  });
  await cluster.echoAnswers(pods);
  await cluster.sh('wherry node start node-2');
  await cluster.nodeIs('node-2', 'True');
}

async function rollOut(cluster: GuestCluster): Promise<void> {
  const loop = `until rm /tmp/stop 2>/dev/null; do ${fetchCommand(cluster.echoUrl)} 2>&1; sleep 1; done`;
  const requests = cluster.machine.run(loop, cluster.user);
  try {
    await cluster.sh('wherry scale deployment echo --replicas 1');
    await cluster.sh('wherry set image deployment/echo echo=wherry/echo:2 && wherry rollout status deployment/echo');
    await cluster.echoAnswers(await cluster.readyPods('echo', 1));
    assert.match(await cluster.sh(fetchCommand(cluster.echoUrl)), /version 2$/);
    // Time for one more iteration of the loop.
    await cluster.sh('sleep 2');
  } finally {
    await cluster.sh('touch /tmp/stop');
  }
  const answers = (await requests).stdout.trim().split('\n');
  assert.deepEqual(
    new Set(answers.map((line) => line.replace(/^Hello from .*, /, ''))),
    new Set(['version 1', 'version 2']),
  );
}

/** @returns the number of this visit, which the pod counts in its volume */
async function visit(cluster: GuestCluster): Promise<number> {
  await cluster.readyPods('visits', 1);
  const answer = await cluster.sh(`wherry exec visits-0 -- ${fetchInPod('http://visits-0.visits:8080')}`);
  return Number(/^visit (\d+)$/.exec(answer)?.[1] ?? assert.fail(answer));
}

async function keepData(cluster: GuestCluster): Promise<void> {
  await cluster.apply('visits', 1);
  assert.equal(await visit(cluster), 1);
  await cluster.sh('wherry delete pod visits-0');
  assert.equal(await visit(cluster), 2);
}

async function killControlPlane(cluster: GuestCluster): Promise<void> {
  const pods = await cluster.readyPods('echo', 1);
  await cluster.sh('wherry daemon kill apiserver && wherry daemon kill store');
  try {
    await cluster.echoAnswers(pods);
    const { code, stdout } = await cluster.machine.run('wherry status', cluster.user);
    assert.match(stdout, /^store-1 +store +- +gone/m);
    assert.equal(code, 2);
  } finally {
    await cluster.sh('wherry up');
  }
  const containers = (list) => list.map(({ status }) => status.containerStatuses[0].containerID);
  assert.deepEqual(containers(await cluster.readyPods('echo', 1)), containers(pods));
}

export async function reboot(cluster: GuestCluster, report: Report): Promise<void> {
  await report.step('"up" resumes the cluster after a reboot, with its pods and their data', async () => {
    // The tour has left them, if it ran.
    for (const app of ['echo', 'visits'] as const) {
      if ((await cluster.pods(`app=${app}`)).length === 0) {
        await cluster.apply(app, 1);
      }
    }
    const pods = await cluster.readyPods('echo', 1);
    const visits = await visit(cluster);
    await cluster.machine.reboot();
    await cluster.sh('wherry up');
    await cluster.connect();
    await cluster.echoAnswers(pods);
    assert.equal(await cluster.machine.eventually('a visit', () => visit(cluster)), visits + 1);
  });
}

export async function down(cluster: GuestCluster): Promise<void> {
  await cluster.machine.ok(`${cluster.user === 'root' ? 'sudo ' : ''}wherry down --delete`, 'member');
  const leftovers = [
    'docker ps -aq',
    'docker volume ls -q',
    'docker network ls -q --filter type=custom',
    "systemctl list-units --no-legend 'wherry*'",
    "find /sys/fs/cgroup -maxdepth 1 -name 'wherry*'",
    `find /root/.wherry /home/member/.wherry -name default 2>/dev/null || true`,
    "ps -eo args | grep 'programs/.*/main[.]mjs' || true",
    // Nothing is written into the package. The machine got its id at its first boot.
    `find ${installed} -newer /etc/machine-id`,
  ];
  for (const command of leftovers) {
    assert.equal(await cluster.machine.ok(command), '', `left behind: ${command}`);
  }
}
