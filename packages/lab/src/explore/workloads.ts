// What the users of a generated cluster run and do. No move needs an earlier one, so shrinking may remove any.
import type { ApiObject, OwnerReference } from '@wherry/api';
import type { Outcome } from '../models/history/objects.ts';
import {
  apartFrom,
  apiObject,
  HOSTNAME,
  needing,
  type PodSpec,
  pod,
  server,
  service,
  sleeper,
  template,
  widgetDefinition,
  workload,
} from './objects.ts';
import type { Moves, Script } from './script.ts';

export interface User {
  readonly script: Script;
  readonly nodes: number;
}

export interface Workload {
  /** The resources that its controllers watch, at which faults are aimed. */
  readonly resources: readonly string[];
  /** The ServiceAccounts of those controllers. */
  readonly controllers: readonly string[];
  /** Applied before the first round. */
  objects(user: User): readonly ApiObject[];
  readonly moves: Moves<User>;
}

export const anyNode = ({ script, nodes }: User): string => `node-${script.between(1, nodes)}`;
const apply = ({ script }: User, ...objects: readonly ApiObject[]): void => script.attempt({ apply: objects });
const run = ({ script }: User, command: string): void => script.attempt({ run: command });

function remove(user: User, what: string): void {
  const cascade = user.script.pick('background', 'foreground', 'orphan');
  run(user, `delete ${what} --cascade=${cascade} --ignore-not-found --wait=false`);
}

/** Runs a command on the first pod of an app. */
function withPod({ script }: User, app: string, command: (name: string) => string): void {
  const saveAs = script.variable();
  script.attempt(
    { run: `get pods -l app=${app} -o name`, matches: '^pod/(\\S+)', saveAs },
    { run: command(`{{${saveAs}}}`) },
  );
}

function web({ script }: User, version = script.between(1, 2)): ApiObject {
  const rollingUpdate = script.pick(
    { maxSurge: 1, maxUnavailable: 0 },
    { maxSurge: 0, maxUnavailable: 1 },
    { maxSurge: '50%', maxUnavailable: '25%' },
  );
  const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 2 };
  const spec = { replicas: script.between(2, 5), revisionHistoryLimit: script.pick(0, 2), strategy: { rollingUpdate } };
  return workload('Deployment', 'web', spec, {
    terminationGracePeriodSeconds: 8,
    containers: [{ ...server(version), readinessProbe }],
  });
}

const webBudget = apiObject(
  'policy/v1',
  'PodDisruptionBudget',
  { name: 'web' },
  { spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } } },
);

const deployments: Workload = {
  resources: ['pods', 'replicasets', 'deployments', 'poddisruptionbudgets', 'endpointslices'],
  controllers: ['deployment-controller', 'replicaset-controller', 'endpointslice-controller', 'disruption-controller'],
  objects: (user) => [web(user, 1), service('web', 'NodePort'), webBudget],
  moves: {
    'change a Deployment': (user) => apply(user, web(user)),
    'roll out a Deployment': (user) => run(user, 'rollout restart deployment web'),
    'scale a Deployment repeatedly'(user) {
      for (let times = 0; times < 3; times++) {
        run(user, `scale deployment web --replicas=${user.script.between(1, 7)}`);
        user.script.wait(50, 1_000);
      }
    },
    'delete a pod of a ReplicaSet': (user) => withPod(user, 'web', (name) => `delete pod ${name} --wait=false`),
    'take a label from a pod': (user) => withPod(user, 'web', (name) => `label pod ${name} app=released --overwrite`),
    'delete a Deployment and create it again'(user) {
      remove(user, 'deployment web');
      user.script.wait(0, 4_000);
      apply(user, web(user));
    },
    'drain a node under a budget'(user) {
      const node = anyNode(user);
      run(user, `drain ${node} --pod-selector app=web --force --timeout=12s`);
      run(user, `uncordon ${node}`);
    },
  },
};

function database({ script }: User, name: 'db' | 'queue'): ApiObject {
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
  };
  const replicas = script.between(1, 3);
  const container = server(script.between(1, 2));
  if (name === 'queue')
    return workload(
      'StatefulSet',
      name,
      { replicas, serviceName: name, podManagementPolicy: 'Parallel' },
      { containers: [container] },
    );
  const containers = [{ ...container, volumeMounts: [{ name: 'data', mountPath: '/data' }] }];
  return workload('StatefulSet', name, { replicas, serviceName: name, volumeClaimTemplates: [claim] }, { containers });
}

const statefulSets: Workload = {
  resources: ['pods', 'statefulsets', 'persistentvolumeclaims', 'persistentvolumes', 'controllerrevisions'],
  controllers: ['statefulset-controller', 'persistent-volume-binder', 'pvc-protection-controller'],
  objects: (user) => [database(user, 'db'), database(user, 'queue')],
  moves: {
    'change a StatefulSet': (user) => apply(user, database(user, user.script.pick('db', 'queue'))),
    'delete a pod of a StatefulSet': (user) =>
      run(user, `delete pod ${user.script.pick('db-0', 'db-1', 'queue-0')} --wait=false`),
    'delete a claim that is in use'(user) {
      const ordinal = user.script.between(0, 1);
      run(user, `delete pvc data-db-${ordinal} --wait=false`);
      user.script.wait(0, 3_000);
      run(user, `delete pod db-${ordinal} --wait=false`);
    },
    'delete a StatefulSet and create it again'(user) {
      remove(user, 'statefulset queue');
      user.script.wait(0, 4_000);
      apply(user, database(user, 'queue'));
    },
  },
};

function agent({ script }: User): ApiObject {
  const initContainers = [{ ...sleeper('1'), name: 'init' }];
  return workload('DaemonSet', 'agent', {}, { initContainers, containers: [sleeper('inf', script.between(1, 2))] });
}

const daemonSets: Workload = {
  resources: ['pods', 'daemonsets', 'nodes'],
  controllers: ['daemon-set-controller'],
  objects: (user) => [agent(user)],
  moves: {
    'change a DaemonSet': (user) => apply(user, agent(user)),
    'delete the pods of a DaemonSet': (user) => run(user, 'delete pods -l app=agent --wait=false'),
    'taint a node with NoExecute'(user) {
      const node = anyNode(user);
      run(user, `taint node ${node} repair:NoExecute`);
      user.script.wait(500, 8_000);
      run(user, `taint node ${node} repair:NoExecute-`);
    },
  },
};

function jobSpec({ script }: User, outcome: Outcome): object {
  const containers = [sleeper(outcome === 'fails' ? 'never' : `${script.between(1, 3)}`)];
  const pods = template('job', outcome, { restartPolicy: 'Never', containers });
  return {
    completions: script.between(1, 4),
    parallelism: script.between(1, 3),
    backoffLimit: outcome === 'fails' ? 1 : 3,
    template: pods,
  };
}

function job(user: User, outcome: Outcome, more: object = {}): string {
  const name = `job-${user.script.lines.length}`;
  apply(user, apiObject('batch/v1', 'Job', { name }, { spec: { ...jobSpec(user, outcome), ...more } }));
  return name;
}

function cronJob(user: User): ApiObject {
  const concurrencyPolicy = user.script.pick('Allow', 'Forbid', 'Replace');
  const spec = { schedule: '* * * * *', concurrencyPolicy, successfulJobsHistoryLimit: user.script.between(0, 1) };
  return apiObject(
    'batch/v1',
    'CronJob',
    { name: 'report' },
    { spec: { ...spec, jobTemplate: { spec: jobSpec(user, 'succeeds') } } },
  );
}

const jobs: Workload = {
  resources: ['pods', 'jobs', 'cronjobs'],
  controllers: ['job-controller', 'cronjob-controller', 'ttl-after-finished-controller'],
  objects: (user) => [cronJob(user)],
  moves: {
    'run a Job': (user) => job(user, 'succeeds', { completionMode: user.script.pick('NonIndexed', 'Indexed') }),
    'run a Job with a TTL': (user) => job(user, 'succeeds', { ttlSecondsAfterFinished: user.script.between(0, 8) }),
    'run a Job that fails': (user) => job(user, 'fails'),
    'suspend a Job'(user) {
      const name = job(user, 'succeeds');
      for (const suspend of [true, false]) {
        user.script.wait(100, 3_000);
        run(user, `patch job ${name} -p '{"spec":{"suspend":${suspend}}}'`);
      }
    },
    'delete a Job that runs'(user) {
      const name = job(user, 'succeeds');
      user.script.wait(0, 2_000);
      remove(user, `job ${name}`);
    },
    'change a CronJob': (user) => apply(user, cronJob(user)),
  },
};

const priorities = { low: 10, high: 1_000 };

/** Pods without an owner: if a kubelet rejected them, a ReplicaSet would create new ones without end. */
function barePods(user: User, count: number, spec: () => PodSpec, app = 'bare'): void {
  for (let index = 0; index < count; index++) {
    apply(user, pod(`${app}-${user.script.lines.length}`, app, 'ready', spec()));
    user.script.wait(0, 200);
  }
}

const fullNodes: Workload = {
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
      barePods(
        user,
        nodes + script.between(1, 2),
        () => ({ priorityClassName, containers: [needing(script.pick('1500m', '2500m', '3'))] }),
        'large',
      );
    },
    'create a large pod of high priority': (user) =>
      barePods(user, 1, () => ({ priorityClassName: 'high', containers: [needing('3500m')] }), 'large'),
    'create pods for one node'(user) {
      const nodeSelector = { [HOSTNAME]: anyNode(user) };
      barePods(user, 3, () => ({ nodeSelector, containers: [needing('1500m')] }), 'large');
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

/** @returns a reference to it, whose uid is a variable of the script */
function createOwner(user: User): OwnerReference {
  const { script } = user;
  const { apiVersion, kind } = script.pick(
    { apiVersion: 'v1', kind: 'ConfigMap' },
    { apiVersion: 'example.com/v1', kind: 'Widget' },
  );
  const name = `owner-${script.lines.length}`;
  const saveAs = script.variable();
  apply(user, apiObject(apiVersion, kind, { name }));
  script.attempt({ run: `get ${kind} ${name} -o jsonpath={.metadata.uid}`, saveAs });
  return { apiVersion, kind, name, uid: `{{${saveAs}}}`, blockOwnerDeletion: script.happens(0.5) };
}

/**
 * Creates one or two owners, and at once two dependents of them.
 * @returns the kind and name of the first owner
 */
function createDependents(user: User): string {
  const first = createOwner(user);
  const ownerReferences = user.script.happens(0.3) ? [first, createOwner(user)] : [first];
  const name = `of-${first.name}`;
  apply(
    user,
    apiObject('v1', 'Secret', { name, ownerReferences }),
    pod(name, 'owned', 'ready', { containers: [server()] }, { ownerReferences }),
  );
  return `${first.kind} ${first.name}`;
}

const owners: Workload = {
  resources: ['configmaps', 'widgets', 'secrets', 'pods'],
  controllers: ['generic-garbage-collector'],
  objects: () => [widgetDefinition],
  moves: {
    'create an owner with dependents': createDependents,
    'delete an owner with dependents'(user) {
      const owner = createDependents(user);
      user.script.wait(0, 5_000);
      remove(user, owner);
    },
    'delete all custom resources': (user) => remove(user, 'widgets --all'),
  },
};

function team({ script }: User): readonly ApiObject[] {
  const namespace = 'team';
  return [
    apiObject('v1', 'Namespace', { name: namespace }),
    apiObject('v1', 'ResourceQuota', { name: 'pods', namespace }, { spec: { hard: { pods: '3' } } }),
    apiObject('v1', 'ConfigMap', { name: 'settings', namespace }),
    workload('Deployment', `${namespace}/app`, { replicas: script.between(1, 4) }, { containers: [server()] }),
  ];
}

const namespaces: Workload = {
  resources: ['namespaces', 'resourcequotas', 'pods'],
  controllers: ['namespace-controller', 'resourcequota-controller'],
  objects: team,
  moves: {
    'fill a namespace that has a quota': (user) => apply(user, ...team(user)),
    'delete a namespace': (user) => run(user, 'delete namespace team --wait=false'),
  },
};

const failingProbe = { httpGet: { port: 81 }, periodSeconds: 1 };

function troubledPod(user: User, outcome: Outcome, spec: PodSpec): void {
  apply(user, pod(`${outcome}-${user.script.lines.length}`, 'troubled', outcome, spec));
}

const containers: Workload = {
  resources: ['pods', 'endpointslices', 'services'],
  controllers: ['endpointslice-controller'],
  objects: () => [service('troubled')],
  moves: {
    'run a pod that is never ready': (user) =>
      troubledPod(user, 'unready', { containers: [{ ...server(), readinessProbe: failingProbe }] }),
    'run a pod that fails its liveness probe': (user) =>
      troubledPod(user, 'restarts', {
        terminationGracePeriodSeconds: 1,
        containers: [{ ...server(), livenessProbe: failingProbe }],
      }),
    'run a pod that crashes': (user) =>
      troubledPod(user, 'restarts', {
        restartPolicy: user.script.pick('Always', 'OnFailure'),
        containers: [sleeper('never')],
      }),
    'run a pod that ends'(user) {
      troubledPod(user, 'succeeds', {
        restartPolicy: user.script.pick('Never', 'OnFailure'),
        containers: [sleeper('1')],
      });
      troubledPod(user, 'fails', { restartPolicy: 'Never', containers: [sleeper('never')] });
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

export const workloads = { deployments, statefulSets, daemonSets, jobs, fullNodes, owners, namespaces, containers };

/** What happens to anybody's pods. It goes with a file of the user. */
export const disruptions: Workload = {
  resources: ['pods', 'replicasets', 'nodes', 'endpointslices'],
  controllers: ['deployment-controller', 'replicaset-controller', 'statefulset-controller', 'endpointslice-controller'],
  objects: () => [],
  moves: {
    'drain a node'(user) {
      const node = anyNode(user);
      run(user, `drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout=40s`);
      user.script.add({ until: { run: `uncordon ${node}`, matches: 'uncordoned' }, within: '10m' });
    },
  },
};
