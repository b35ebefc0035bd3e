// The faults of a generated experiment. Kinds, targets and times are drawn, but the moments are not uniform: a fault at a
// random time would almost never meet an election, or the instant between two writes of one plan.
import type { Cluster } from './clusters.ts';
import { HOSTNAME, needing, pod, server } from './objects.ts';
import type { FaultFields, Moves, Script } from './script.ts';
import { anyNode, apply, run, type User, type Workload } from './user.ts';

export interface Target extends User {
  readonly cluster: Cluster;
  /** The workloads of the trial. Faults for one client are aimed at their controllers and resources. */
  readonly workloads: readonly Workload[];
  /** Makes a move of a user in the present branch. */
  change(): void;
}

export const LEADERS = 'user/system:kube-controller-manager,user/system:kube-scheduler';

const numbered = (script: Script, kind: string, count: number): string => `${kind}-${script.between(1, count)}`;
const anyMember = ({ script, cluster }: Target): string =>
  cluster.stores > 1 && script.happens(0.5)
    ? script.pick('store-leader', 'store-follower')
    : numbered(script, 'store', cluster.stores);
const anyServer = ({ script, cluster }: Target): string => numbered(script, 'apiserver', cluster.apiservers);
const anyLeader = ({ script }: Target): string => script.pick('scheduler-leader', 'controller-manager-leader');
/** What the daemons connect to. */
const api = ({ cluster }: Target): string => (cluster.apiservers > 1 ? 'balancer' : 'apiserver');

const stoppage = (script: Script, target: string): FaultFields => ({
  fault: script.pick('kill', 'power-loss', 'pause'),
  target,
});

function link(script: Script, one: string, other: string): FaultFields {
  const common = { target: script.pick([one, other], [other, one]), ...(script.happens(0.3) && { oneWay: true }) };
  return script.pick<FaultFields>(
    { fault: 'partition', ...common },
    { fault: 'partition', ...common },
    { fault: 'delay', ...common, delay: `${script.between(20, 1500)}ms`, jitter: `${script.between(0, 300)}ms` },
    { fault: 'packet-loss', ...common, percent: script.between(5, 50) },
  );
}

function clock(script: Script, target: string): FaultFields {
  return {
    fault: 'clock',
    target,
    ...script.pick({ skew: `${script.between(-600, 600) || 1}s` }, { rate: script.pick(0.2, 0.9, 1.1, 3) }),
  };
}

const slowDisk = (script: Script, target: string): FaultFields => ({
  fault: 'slow-disk',
  target,
  delay: `${script.between(50, 400)}ms`,
});

export const storeFaults: Moves<Target> = {
  'stop a member of the store': (target) => target.script.fault(stoppage(target.script, anyMember(target)), 10, 8_000),
  'stop all members during writes'({ script }) {
    script.fault(slowDisk(script, 'store'), 2_000, 4_000);
    script.wait(300, 1_500);
    script.fault(
      { fault: script.pick('kill', 'power-loss', 'power-loss'), target: script.pick('store', 'store,apiserver') },
      10,
      2_000,
    );
  },
  'break a disk': (target) =>
    target.script.fault(
      { fault: target.script.pick('torn-write', 'failing-disk'), target: anyMember(target) },
      1_000,
      5_000,
    ),
  'slow a disk': (target) => target.script.fault(slowDisk(target.script, anyMember(target)), 1_000, 8_000),
  "change a member's clock": (target) => target.script.fault(clock(target.script, anyMember(target)), 1_000, 10_000),
  'cut an API server from the store': (target) =>
    target.script.fault(
      link(target.script, anyServer(target), target.script.pick('store', anyMember(target))),
      1_000,
      12_000,
    ),
};

/** These faults need a store with several members. */
export const electionFaults: Moves<Target> = {
  'disturb a link between members': ({ script }) =>
    script.fault(link(script, 'store-leader', script.pick('store-follower', 'store-followers')), 500, 10_000),
  'leave the leader in a minority'(target) {
    const { script } = target;
    script.fault({ fault: 'partition', target: [anyServer(target), 'store-followers'] }, 3_000, 12_000);
    script.fault(
      { fault: 'partition', target: ['store-leader', 'store-followers'], ...(script.happens(0.3) && { oneWay: true }) },
      3_000,
      12_000,
    );
  },
  'depose each new leader at once'({ script }) {
    const depose = () =>
      script.hold(
        script.happens(0.6)
          ? { fault: 'partition', target: ['store-leader', 'store-followers'] }
          : stoppage(script, 'store-leader'),
      );
    let endPrevious = depose();
    // Without clients, a new leader's log stays shorter than that of the old one.
    script.wait(100, 900);
    const endSilence = script.happens(0.5) ? script.hold({ fault: 'pause', target: 'apiserver' }) : undefined;
    for (let elections = script.between(1, 3); elections > 0; elections--) {
      script.attempt({ until: { leader: 'store', changed: true }, within: '8s' });
      script.wait(0, script.pick(20, 500));
      const end = depose();
      endPrevious();
      endPrevious = end;
    }
    script.wait(1_000, 4_000);
    endPrevious();
    endSilence?.();
  },
  'restart a deposed leader just after it has returned'({ script }) {
    const endCut = script.hold({ fault: 'partition', target: ['store-leader', 'store-followers'] });
    script.attempt({ until: { leader: 'store', changed: true }, within: '8s' });
    script.wait(0, 500);
    endCut();
    // After this wait, the new leader has replaced the end of the old leader's log, and no snapshot covers that yet.
    script.wait(150, 1_200);
    script.fault({ fault: script.pick('kill', 'power-loss'), target: 'store' }, 10, 1_000);
  },
  'restart a voter after an election'({ script }) {
    script.fault(stoppage(script, 'store-leader'), 3_000, 8_000);
    script.attempt({ until: { leader: 'store', changed: true }, within: '8s' });
    script.fault(
      { fault: script.pick('kill', 'power-loss'), target: script.pick('store-follower', 'store') },
      10,
      1_000,
    );
  },
  'stop a member again while it catches up'({ script, cluster }) {
    const member = numbered(script, 'store', cluster.stores);
    const endCut = script.hold({ fault: 'partition', target: [member, 'store'] });
    script.wait(2_000, 4_000);
    script.fault(slowDisk(script, member), 1_000, 2_000);
    endCut();
    script.wait(100, 1_200);
    script.fault({ fault: script.pick('kill', 'power-loss'), target: member }, 10, 1_000);
  },
  'let a member that is behind campaign first'({ script }) {
    const endLag = script.hold({ fault: 'kill', target: 'store-follower' });
    script.wait(500, 3_000);
    script.fault({ fault: script.pick('kill', 'power-loss'), target: 'store' }, 1_000, 2_000);
    endLag();
    script.fault({ fault: 'clock', target: 'store', rate: 3 }, 3_000, 5_000);
  },
};

export const serverFaults: Moves<Target> = {
  'stop an API server': (target) => target.script.fault(stoppage(target.script, anyServer(target)), 10, 8_000),
  'drop all watches': (target) => target.script.fault({ fault: 'drop-watches', target: anyServer(target) }, 10, 1_000),
  'let watch caches lag'(target) {
    const { script } = target;
    script.fault(
      {
        fault: 'stale-cache',
        target: script.pick('apiserver', anyServer(target)),
        delay: `${script.between(300, 2_500)}ms`,
      },
      5_000,
      15_000,
    );
    target.change();
  },
  'move clients to an API server that lags'({ script, cluster }) {
    const lagging = script.between(1, cluster.apiservers);
    const other = (lagging % cluster.apiservers) + 1;
    script.fault(
      { fault: 'stale-cache', target: `apiserver-${lagging}`, delay: `${script.between(4, 12)}s` },
      6_000,
      12_000,
    );
    script.wait(2_000, 4_000);
    script.fault({ fault: script.pick('kill', 'drop-watches'), target: `apiserver-${other}` }, 2_000, 6_000);
  },
};

/**
 * These faults end an API server's watch on the store, so that it must refill its caches. They need several members.
 */
export const reloadFaults: Moves<Target> = {
  'leave the store without a leader'({ script }) {
    const end = script.hold({ fault: 'kill', target: 'store-followers' });
    script.wait(6_000, 8_000);
    end();
    script.wait(2_000, 3_000);
  },
  'compact what an API server has missed'(target) {
    const { script } = target;
    const endCut = script.hold({ fault: 'partition', target: [anyServer(target), 'store'] });
    // A connection that survived would deliver the events late.
    script.fault({ fault: 'kill', target: 'store' }, 10, 100);
    script.wait(7_000, 9_000);
    run(target, 'store compact');
    endCut();
    script.wait(2_000, 3_000);
  },
};

/** The next list then has another object under a name that the cache knows, and lacks one that it has. */
export const missedChanges: Moves<Target> = {
  'reuse names while watches are down'(target) {
    const { script } = target;
    const name = `reused-${script.lines.length}`;
    const node = anyNode(target);
    const podOn = (podName: string, nodeName: string) =>
      pod(podName, 'reused', 'ready', {
        nodeSelector: { [HOSTNAME]: nodeName },
        terminationGracePeriodSeconds: 1,
        containers: [needing('500m')],
      });
    apply(target, podOn(name, node), podOn(`${name}-gone`, node));
    script.wait(500, 1_500);

    const end = script.hold({ fault: 'stall-watch', target: LEADERS, resource: 'pods', expire: true });
    run(target, `delete pod ${name} ${name}-gone --timeout=5s`);
    apply(target, podOn(name, anyNode(target)));
    target.change();
    if (script.happens(0.5)) {
      script.fault({ fault: 'refuse-requests', target: LEADERS, verb: 'list', times: 1 }, 3_000, 3_000);
    }
    end();
  },
};

function anyWatcher(target: Target): Pick<FaultFields, 'target' | 'resource'> {
  const { script, workloads } = target;
  const resource = script.pick(...script.pick(...workloads).resources);
  if (!['pods', 'nodes'].includes(resource)) {
    return { target: 'user/system:kube-controller-manager', resource };
  }
  const user = script.pick(
    'system:kube-controller-manager',
    'system:kube-scheduler',
    'system:kube-scheduler',
    `system:node:${anyNode(target)}`,
  );
  return { target: `user/${user}`, resource };
}

function anyWriter(target: Target): string {
  const controllers = target.workloads
    .flatMap((each) => each.controllers)
    .map((name) => `serviceaccount/kube-system/${name}`);
  return target.script.pick(...controllers, 'user/system:kube-scheduler', `user/system:node:${anyNode(target)}`);
}

/** Begins the fault just before a user's change, so that the fault hits the work that the change causes. */
function beforeChange(draw: (target: Target) => FaultFields): (target: Target) => void {
  return (target) => {
    target.script.fault(draw(target), 3_000, 12_000);
    target.change();
  };
}

export const controllerFaults: Moves<Target> = {
  "let one client's watch lag": beforeChange((target) => ({
    fault: 'lag-watch',
    ...anyWatcher(target),
    delay: `${target.script.between(300, 4_000)}ms`,
  })),
  "stall one client's watch": beforeChange((target) => ({ fault: 'stall-watch', ...anyWatcher(target) })),
  "expire one client's watch": beforeChange((target) => ({
    fault: 'stall-watch',
    ...anyWatcher(target),
    expire: true,
  })),
  'expire all watches of a leader': beforeChange(({ script }) => ({
    fault: 'stall-watch',
    target: `user/system:${script.pick('kube-controller-manager', 'kube-scheduler')}`,
    expire: true,
  })),
  'lose the answers to writes': beforeChange((target) => ({
    fault: 'lose-response',
    target: anyWriter(target),
    times: target.script.between(1, 4),
  })),
  'refuse requests': beforeChange((target) => ({
    fault: 'refuse-requests',
    target: anyWriter(target),
    times: target.script.between(1, 6),
  })),
  'delay requests': beforeChange((target) => ({
    fault: 'delay-requests',
    target: anyWriter(target),
    delay: `${target.script.between(100, 3_000)}ms`,
  })),
  'stop a leader between two writes'(target) {
    const { script } = target;
    const writer = anyWriter(target);
    script.fault({ fault: 'cut-off', target: writer, after: script.between(1, 4) }, 2_000, 4_000);
    target.change();
    script.wait(200, 1_500);
    script.fault(
      { fault: 'kill', target: writer.startsWith('user/') ? 'scheduler-leader' : 'controller-manager-leader' },
      10,
      3_000,
    );
  },
  'stop a leader just after a change'(target) {
    const { script } = target;
    target.change();
    script.wait(0, 40);
    const leader = anyLeader(target);
    script.fault(script.pick(stoppage(script, leader), link(script, leader, api(target))), 500, 25_000);
  },
  "change a leader's clock": (target) => target.script.fault(clock(target.script, anyLeader(target)), 1_000, 15_000),
};

/** Caches of different resources are in no order with each other, but only a lag makes that show. */
export const cacheSkews: Moves<Target> = {
  'let each cache of a daemon lag by its own time'({ script, workloads }) {
    const watches = [...new Set(workloads.flatMap(({ resources }) => resources))].map((resource) => ({
      target: 'user/system:kube-controller-manager',
      resource,
    }));
    watches.push(...['pods', 'nodes'].map((resource) => ({ target: 'user/system:kube-scheduler', resource })));
    for (const watch of watches.filter(() => script.happens(0.5))) {
      script.fault({ fault: 'lag-watch', ...watch, delay: `${script.between(100, 1_500)}ms` }, 8_000, 10_000);
    }
  },
};

/** These faults get a round to themselves. In a busy cluster, some other event would make up for a forgotten retry. */
export const failedWrites: Moves<Target> = {
  'fail the first writes of every daemon in a quiet cluster'(target) {
    const { script, workloads } = target;
    const controllers = new Set(workloads.flatMap((each) => each.controllers));
    const writers = [
      ...[...controllers].map((name) => ({ target: `serviceaccount/kube-system/${name}` })),
      { target: 'user/system:kube-scheduler', resource: 'pods/binding' },
      { target: `user/system:node:${anyNode(target)}`, resource: 'pods/status' },
    ];
    for (const writer of writers) {
      const fault = script.pick('refuse-requests', 'refuse-requests', 'lose-response');
      script.fault({ fault, ...writer, times: script.between(1, 3) }, 5_000, 5_000);
    }
    target.change();
    target.change();
  },
};

function nodeFault(target: Target, node: string): FaultFields {
  return target.script.pick<FaultFields>(
    { fault: 'disconnect-node', target: node },
    { fault: 'kill-node', target: node },
    { fault: target.script.pick('kill', 'pause'), target: `kubelet-${node}` },
    { fault: 'partition', target: [`kubelet-${node}`, api(target)] },
  );
}

/** A short search may never draw an outage that is long enough for evictions. */
export const nodeLoss: Moves<Target> = {
  'lose a node under all workloads'({ script }) {
    const end = script.hold({ fault: 'kill-node', target: 'node-1' });
    script.add({ wait: '12s' });
    script.converge();
    // The pod garbage collector looks every 20 s.
    script.add({ wait: '25s' });
    end();
  },
};

export interface NodeTarget extends Target {
  /** The fault ends when the cluster has converged without the node. */
  afterRound(end: () => void): void;
}

/** A round has at most one, because the end of one fault would start what another has stopped. */
export const nodeFaults: Moves<NodeTarget> = {
  'interrupt a kubelet just after a change'(target) {
    target.change();
    target.script.wait(0, 1_500);
    const end = target.script.hold(nodeFault(target, anyNode(target)));
    target.script.wait(10, 8_000);
    end();
  },
  'delete a pod by force while its kubelet is down'(target) {
    const { script } = target;
    const nodeName = anyNode(target);
    const name = `forced-${script.lines.length}`;
    script.attempt({ apply: [pod(name, 'forced', 'ready', { nodeName, containers: [server()] })] });
    script.wait(1_000, 3_000);
    const end = script.hold({ fault: 'kill', target: `kubelet-${nodeName}` });
    script.attempt({ run: `delete pod ${name} --force --grace-period=0 --wait=false` });
    script.wait(10, 3_000);
    end();
  },
  'lose a node until its pods are evicted'(target) {
    target.afterRound(target.script.hold(nodeFault(target, anyNode(target))));
    // After this wait, the node's Lease is late, and the models wait for all that follows.
    target.script.wait(11_000, 12_000);
  },
  'lose the same node twice'(target) {
    const { script } = target;
    const node = anyNode(target);
    for (let outage = 0; outage < 2; outage++) {
      const end = script.hold(nodeFault(target, node));
      script.attempt({ until: { node, ready: false }, within: '1m' });
      script.wait(1_000, 8_000);
      end();
      script.attempt({ until: { node, ready: true }, within: '1m' });
      script.wait(4_000, 8_000);
    }
  },
  'delete a node that has lost power'(target) {
    const node = anyNode(target);
    target.afterRound(target.script.hold({ fault: 'kill-node', target: node }));
    target.script.wait(0, 5_000);
    target.script.attempt({ run: `delete node ${node} --wait=false` });
  },
};
