// A scene is a shape of failure whose targets, kinds and times are random. Faults at uniformly random times would
// almost never meet the few milliseconds in which, say, a vote can be forgotten.
import { shuffled } from '@wherry/daemon';
import { type FaultFields, REQUIRED, type Script } from './script.ts';
import { apart, change, database, large, pinned, troubledPods, web } from './workloads.ts';

export type Scene = (script: Script) => void;

export const clusterSize = { stores: 3, apiservers: 2, schedulers: 2, controllerManagers: 2, nodes: 3 };

const anyNode = (script: Script): string => `node-${script.between(1, clusterSize.nodes)}`;
const apiservers = (script: Script): readonly string[] => shuffled(script.random, ['apiserver-1', 'apiserver-2']);

function linkFault(script: Script, ...ends: readonly string[]): FaultFields {
  const common = { target: shuffled(script.random, ends), ...script.pick({}, { oneWay: true }) };
  return script.pick<FaultFields>(
    { fault: 'partition', ...common },
    { fault: 'partition', ...common },
    { fault: 'delay', ...common, delay: `${script.between(20, 1500)}ms`, jitter: `${script.between(0, 300)}ms` },
    { fault: 'packet-loss', ...common, percent: script.between(5, 50) },
  );
}

function daemonFault(script: Script, target: string): FaultFields {
  const clock = script.pick({ skew: `${script.between(-600, 600)}s` }, { rate: script.pick(0.2, 0.9, 1.1, 3) });
  return script.pick<FaultFields>(
    { fault: 'kill', target },
    { fault: 'power-loss', target },
    { fault: 'pause', target },
    { fault: 'clock', target, ...clock },
  );
}

const slowDisk = (script: Script, target: string): FaultFields => ({
  fault: 'slow-disk',
  target,
  delay: `${script.between(50, 400)}ms`,
});

/** Holds the faults for a while, and ends them in any order. */
function hold(script: Script, leastMs: number, mostMs: number, ...ends: readonly (() => void)[]): void {
  script.wait(leastMs, mostMs);
  for (const end of shuffled(script.random, ends)) end();
}

/** The leader of the store keeps running in a minority, together with an API server. */
function minority(script: Script): void {
  const [near = ''] = apiservers(script);
  const beside = script.fault({ fault: 'partition', target: [near, 'store-followers'] });
  const oneWay = script.pick({}, {}, { oneWay: true });
  hold(
    script,
    5_000,
    25_000,
    beside,
    script.fault({ fault: 'partition', target: ['store-leader', 'store-followers'], ...oneWay }),
  );
}

/** All members die with writes on their way to the disk. */
function blackout(script: Script): void {
  const slow = script.fault(slowDisk(script, 'store'));
  script.wait(500, 2_000);
  hold(
    script,
    10,
    2_000,
    slow,
    script.fault({ fault: script.pick('kill', 'power-loss'), target: script.pick('store', 'store,apiserver') }),
  );
}

/** A member that has missed writes is the first to ask for votes. */
function staleCandidate(script: Script): void {
  const behind = script.fault({ fault: 'kill', target: 'store-follower' });
  script.wait(500, 2_000);
  const others = script.fault({ fault: script.pick('kill', 'power-loss'), target: 'store' });
  behind();
  const eager = script.fault({ fault: 'clock', target: 'store', rate: 3 });
  hold(script, 1_000, 2_000, others);
  hold(script, 2_000, 3_000, eager);
}

/** Slow messages stretch an election, and its voter and winner die before they have heard from each other. */
function brokenElection(script: Script): void {
  const slow = script.fault({ fault: 'clock', target: 'store', rate: 0.02 });
  const delayed = script.fault({
    fault: 'delay',
    target: ['store-follower', 'store-followers'],
    delay: `${script.between(500, 3_000)}ms`,
  });
  const cut = script.fault({ fault: 'partition', target: ['store-leader', 'store-followers'] });
  script.wait(500, 1_500);
  const quiet = script.fault({ fault: 'pause', target: 'apiserver' });
  const absent = script.fault({ fault: 'kill', target: 'store-leader' });
  cut();
  script.add({ until: { leader: 'store', changed: true } });
  const voter = script.fault({ fault: script.pick('kill', 'power-loss'), target: 'store-follower' });
  const winner = script.fault({ fault: 'kill', target: 'store-leader' });
  for (const end of [delayed, slow, quiet, voter, absent]) end();
  hold(script, 3_000, 6_000, winner);
}

/** A partitioned leader collects entries that never commit, and returns two elections later (Raft, figure 7). */
function divergentLogs(script: Script): void {
  const cut = script.fault({ fault: 'partition', target: ['store-leader', 'store-followers'] });
  script.wait(300, 800);
  const quiet = script.fault({ fault: 'pause', target: 'apiserver' });
  script.add({ until: { leader: 'store', changed: true } });
  hold(script, 10, 500, script.fault({ fault: 'kill', target: 'store-leader' }));
  script.wait(3_000, 4_000);
  cut();
  hold(script, 500, 2_000, quiet);
}

/** Clients move to an API server whose cache is behind. */
function failover(script: Script): void {
  const [lagging = '', other = ''] = apiservers(script);
  const stale = script.fault({ fault: 'stale-cache', target: lagging, delay: `${script.between(5, 20)}s` });
  script.wait(2_000, 4_000);
  hold(script, 3_000, 8_000, stale, script.fault({ fault: script.pick('kill', 'drop-watches'), target: other }));
}

/** A node is silent until its pods are evicted, while its containers keep running. In the end it may lose power. */
function silentNode(script: Script): void {
  const node = anyNode(script);
  script.add({ apply: [database(script.between(3, 5))] });
  script.wait(1_000, 5_000);
  const fault = script.pick<FaultFields>(
    { fault: 'disconnect-node', target: node },
    { fault: script.pick('kill', 'pause'), target: `kubelet-${node}` },
    { fault: 'partition', target: [`kubelet-${node}`, 'balancer'] },
  );
  const ends = [script.fault(fault)];
  script.wait(70_000, 80_000);
  if (script.pick(true, false)) ends.push(script.fault({ fault: 'kill-node', target: node }));
  hold(script, 100, 10_000, ...ends);
}

/** A leader or a kubelet is hit in the middle of its work. */
function interruptedWork(script: Script): void {
  const target = script.pick('scheduler-leader', 'controller-manager-leader', `kubelet-${anyNode(script)}`);
  if (target.endsWith('-leader')) script.require({ leader: target.replace('-leader', '') });
  change(script);
  script.wait(0, 40);
  const end = script.fault(script.pick(daemonFault(script, target), linkFault(script, target, 'balancer')));
  change(script);
  hold(script, 1_000, 30_000, end);
}

/** Any faults of the control plane, overlapping. */
function anyFaults(script: Script): void {
  change(script);
  const [one = '', two = '', three = ''] = shuffled(script.random, ['store-1', 'store-2', 'store-3']);
  const [server = ''] = apiservers(script);
  // No daemon is hit twice, because a fault on one that does not run would end the trial.
  const faults = [
    script.pick(daemonFault(script, one), slowDisk(script, one), {
      fault: script.pick('torn-write', 'failing-disk'),
      target: one,
    }),
    script.pick(daemonFault(script, two), linkFault(script, two, three)),
    script.pick(daemonFault(script, server), linkFault(script, server, script.pick(three, 'balancer'))),
    { fault: 'kill-node', target: anyNode(script) },
  ];
  const ends = shuffled(script.random, faults)
    .slice(script.between(0, 2))
    .map((fault) => {
      script.wait(0, 1_500);
      return script.fault(fault);
    });
  for (const end of ends) hold(script, 100, 8_000, end);
}

/** Controllers see their own writes late, and other changes meanwhile. */
function laggingCaches(script: Script): void {
  const stale = script.fault({ fault: 'stale-cache', target: 'apiserver', delay: `${script.between(500, 3_000)}ms` });
  for (let replicas = 4; replicas < 8; replicas += script.between(1, 2)) {
    script.add({ apply: [web(replicas)] });
    script.wait(100, 1_000);
  }
  change(script);
  // A wait that ends the trial at ten pods. Surplus pods can multiply with each round of the lag, until a trial takes minutes.
  const runaway = ': \\d{2,} of \\d replicas exist';
  script.add({ assert: { event: runaway, logged: false }, for: `${script.between(5, 10)}s` });
  stale();
}

/** More pods than fit, on nodes that not all may use. Those that wait must get the room that becomes free. */
function fullNodes(script: Script): void {
  const [node, other] = shuffled(script.random, ['node-1', 'node-2', 'node-3']);
  const taint = { run: `taint node ${node} reserved:NoSchedule` };
  const open = script.add(
    ...script.pick<[object, object]>(
      [taint, { run: `${taint.run}-` }],
      [{ run: `cordon ${node}` }, { run: `uncordon ${node}` }],
    ),
  );
  script.wait(11_000, 12_000);
  const first = script.add(
    { apply: [...large('first', 3), ...large('second', 2)] },
    { run: 'delete pods -l app=first --wait=false' },
  );
  const fewer = script.add({ apply: [apart(4)] }, { apply: [apart(3)] });
  script.add({ apply: pinned(other ?? '') });
  hold(script, 2_000, 4_000, open, fewer);
  hold(script, 1_000, 3_000, first);
}

/** Containers that fail their probes, exit, or ignore SIGTERM, while users change other things. */
function troubledContainers(script: Script): void {
  const note = REQUIRED;
  const has = (pod: string, status: object) => ({ until: { object: `pods/${pod}`, contains: { status } }, note });
  const restarted = { containerStatuses: [{ lastState: { terminated: {} } }] };
  change(script);
  script.addAll(
    { apply: troubledPods() },
    has('done', { phase: 'Succeeded', containerStatuses: [{ restartCount: 0 }] }),
    has('exits', restarted),
    has('dead', restarted),
    has('unready', { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] }),
    { assert: { endpoints: 'default/unready', count: 0 }, note },
    { run: 'delete pods -l troubled --wait=false' },
    { assert: { object: 'pods/deaf' }, for: '6s', note },
  );
  change(script);
}

/** These come first in a trial: after a fault of the control plane, surplus pods and overfull nodes are allowed. */
export const workloadScenes: readonly Scene[] = [laggingCaches, fullNodes, troubledContainers];

export const faultScenes: readonly Scene[] = [
  minority,
  blackout,
  staleCandidate,
  brokenElection,
  failover,
  silentNode,
  interruptedWork,
  divergentLogs,
  anyFaults,
];
