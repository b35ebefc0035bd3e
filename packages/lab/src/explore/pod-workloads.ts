import type { Outcome } from '../models/history/objects.ts';
import {
  apartFrom,
  apiObject,
  type Container,
  failingProbe,
  HOSTNAME,
  needing,
  type PodSpec,
  pod,
  server,
  service,
  sleeper,
} from './objects.ts';
import { anyNode, apply, run, type User, type Workload, withPod } from './user.ts';

const priorities = { low: 10, high: 1_000 };

/** Pods without an owner: if a kubelet rejected them, a ReplicaSet would create new ones without end. */
function barePods(user: User, count: number, spec: () => PodSpec, app = 'bare'): void {
  for (let index = 0; index < count; index++) {
    apply(user, pod(`${app}-${user.script.lines.length}`, app, 'ready', spec()));
    user.script.wait(0, 200);
  }
}

/** A pod of which a node can take one or two. */
function largeSpec({ script }: User): PodSpec {
  const large = needing(script.pick('1500m', '2500m', '3'));
  return script.pick<PodSpec>(
    { containers: [large] },
    { containers: [large] },
    { containers: [{ ...server(), resources: { requests: { memory: '5Gi' } } }] },
    { initContainers: [{ ...large, ...sleeper('1'), name: 'init' }], containers: [server()] },
  );
}

export const fullNodes: Workload = {
  resources: ['pods', 'nodes'],
  controllers: [],
  objects: () =>
    Object.entries(priorities).map(([name, value]) =>
      apiObject('scheduling.k8s.io/v1', 'PriorityClass', { name }, { value }),
    ),
  moves: {
    'create more pods than fit'(user) {
      const { script, nodes } = user;
      const priorityClassName = script.pick('low', 'low', 'high');
      const spec = largeSpec(user);
      barePods(user, nodes + script.between(1, 2), () => ({ priorityClassName, ...spec }), 'large');
    },
    'create a large pod of high priority': (user) =>
      barePods(user, 1, () => ({ priorityClassName: 'high', containers: [needing('3500m')] }), 'large'),
    'preempt a pod'(user) {
      const nodeSelector = { [HOSTNAME]: anyNode(user) };
      const create = (priorityClassName: string, count: number) =>
        barePods(user, count, () => ({ nodeSelector, priorityClassName, containers: [needing('1500m')] }), 'rival');
      run(user, `delete pods -l 'app in (large,rival)' --grace-period=1 --wait=false`);
      create('low', 2);
      user.script.wait(3_000, 4_000);
      create('high', 1);
      create('low', 1);
    },
    'create pods for one node'(user) {
      const nodeSelector = { [HOSTNAME]: anyNode(user) };
      // When this one ends, it makes room for one of the others.
      const brief = { nodeSelector, restartPolicy: 'Never', containers: [{ ...needing('1500m'), ...sleeper('3') }] };
      apply(user, pod(`brief-${user.script.lines.length}`, 'brief', 'succeeds', brief));
      barePods(user, 3, () => ({ nodeSelector, containers: [needing('1500m')] }), 'large');
    },
    'label a node for a pod that waits'(user) {
      const label = `pool-${user.script.lines.length}`;
      barePods(user, 1, () => ({ nodeSelector: { [label]: 'yes' }, containers: [server()] }));
      user.script.wait(0, 2_000);
      run(user, `label node ${anyNode(user)} ${label}=yes`);
    },
    'open the scheduling gate of a pod'(user) {
      const name = `gated-${user.script.lines.length}`;
      apply(user, pod(name, 'bare', 'ready', { schedulingGates: [{ name: 'wait' }], containers: [server()] }));
      user.script.wait(0, 2_000);
      run(user, `patch pod ${name} -p '{"spec":{"schedulingGates":null}}'`);
    },
    'create pods that must run apart': (user) =>
      barePods(user, user.nodes + 1, () => ({ affinity: apartFrom('apart'), containers: [server()] }), 'apart'),
    'create pods with one host port': (user) =>
      barePods(
        user,
        user.nodes + 1,
        () => ({ containers: [{ ...server(), ports: [{ containerPort: 8080, hostPort: 8000 }] }] }),
        'port',
      ),
    'make room on a node': (user) =>
      withPod(user, user.script.pick('large', 'large', 'apart', 'port'), (name) => `delete pod ${name} --wait=false`),
    'close a node for new pods'(user) {
      const node = anyNode(user);
      const isCordon = user.script.happens(0.5);
      run(user, isCordon ? `cordon ${node}` : `taint node ${node} reserved:NoSchedule`);
      barePods(user, 2, () => ({ nodeSelector: { [HOSTNAME]: node }, containers: [server()] }));
      user.script.wait(1_000, 5_000);
      run(user, isCordon ? `uncordon ${node}` : `taint node ${node} reserved:NoSchedule-`);
    },
  },
};

const named = (name: string, time: string): Container => ({ ...sleeper(time), name });

function troubledPod(user: User, outcome: Outcome, spec: PodSpec): void {
  apply(user, pod(`${outcome}-${user.script.lines.length}`, 'troubled', outcome, spec));
}

export const containers: Workload = {
  resources: ['pods', 'endpointslices', 'services'],
  controllers: ['endpointslice-controller'],
  objects: () => [service('troubled')],
  moves: {
    'run a pod that is never ready'(user) {
      const unready = { ...server(), readinessProbe: failingProbe };
      // No liveness probe runs before the startup probe has passed.
      const startupProbe = { ...failingProbe, periodSeconds: 10, failureThreshold: 10_000 };
      const starting = { ...server(), startupProbe, livenessProbe: failingProbe };
      troubledPod(user, 'unready', {
        containers: [user.script.pick<Container>(unready, starting), named('other', 'inf')],
      });
    },
    'run a pod that fails its liveness probe': (user) =>
      troubledPod(user, 'restarts', {
        terminationGracePeriodSeconds: 1,
        containers: [{ ...server(), livenessProbe: failingProbe }],
      }),
    'run a pod that crashes'(user) {
      const spec = user.script.pick<PodSpec>(
        { restartPolicy: 'Always', containers: [sleeper('never')] },
        { restartPolicy: 'Always', containers: [sleeper('1')] },
        { restartPolicy: 'OnFailure', containers: [sleeper('never')] },
      );
      troubledPod(user, 'restarts', spec);
    },
    'run a pod that ends'(user) {
      const { script } = user;
      const sidecar = { ...named('sidecar', 'inf'), restartPolicy: 'Always' };
      troubledPod(user, 'succeeds', {
        restartPolicy: script.pick('Never', 'OnFailure'),
        initContainers: script.pick([], [sidecar], [named('first', '1'), named('second', '1')]),
        containers: [sleeper('1'), named('slower', '3')],
      });
      const failing = script.pick<PodSpec>(
        { containers: [sleeper('never'), named('slower', '3')] },
        { initContainers: [named('init', 'never')], containers: [sleeper('1')] },
      );
      troubledPod(user, 'fails', { restartPolicy: 'Never', ...failing });
    },
    'delete a pod while it starts'(user) {
      const name = `brief-${user.script.lines.length}`;
      const initContainers = [{ ...sleeper('1'), name: 'init' }];
      apply(
        user,
        pod(name, 'troubled', 'ready', {
          terminationGracePeriodSeconds: 6,
          initContainers,
          containers: [sleeper('inf')],
        }),
      );
      user.script.wait(0, 3_000);
      run(user, `delete pod ${name} --wait=false`);
    },
    'delete pods that crash or have ended': (user) => run(user, 'delete pods -l app=troubled --wait=false'),
  },
};
