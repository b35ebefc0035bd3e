// What the users of a generated cluster run and do. No move needs an earlier one, so shrinking may remove any.
import type { ApiObject, OwnerReference } from '@wherry/api';
import { jobs } from './job-workloads.ts';
import { apiObject, failingProbe, pod, server, service, widgetDefinition, workload } from './objects.ts';
import { containers, fullNodes } from './pod-workloads.ts';
import { daemonSets, statefulSets } from './set-workloads.ts';
import { anyNode, apply, recreate, remove, run, type User, type Workload, withPod } from './user.ts';

function web({ script }: User, version = script.between(1, 2), outcome: 'ready' | 'unready' = 'ready'): ApiObject {
  const rollingUpdate = script.pick(
    { maxSurge: 1, maxUnavailable: 0 },
    { maxSurge: 0, maxUnavailable: 1 },
    { maxSurge: '50%', maxUnavailable: '25%' },
  );
  const readinessProbe =
    outcome === 'unready' ? failingProbe : { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 2 };
  const spec = {
    replicas: script.between(2, 5),
    revisionHistoryLimit: script.pick(0, 2),
    minReadySeconds: script.pick(0, 0, 3),
    progressDeadlineSeconds: outcome === 'unready' ? 4 : 600,
    strategy: { rollingUpdate },
  };
  return workload(
    'Deployment',
    'web',
    spec,
    {
      terminationGracePeriodSeconds: 8,
      containers: [{ ...server(version), readinessProbe, ports: [{ name: 'http', containerPort: 8080 }] }],
    },
    outcome,
  );
}

const recreated = workload('Deployment', 'single', { strategy: { type: 'Recreate' } }, { containers: [server()] });

function webBudget({ script }: User): ApiObject {
  const bound = script.pick<object>({ minAvailable: 2 }, { minAvailable: '60%' }, { maxUnavailable: 1 });
  return apiObject(
    'policy/v1',
    'PodDisruptionBudget',
    { name: 'web' },
    { spec: { ...bound, selector: { matchLabels: { app: 'web' } } } },
  );
}

const deployments: Workload = {
  resources: ['pods', 'replicasets', 'deployments', 'poddisruptionbudgets', 'endpointslices'],
  controllers: ['deployment-controller', 'replicaset-controller', 'endpointslice-controller', 'disruption-controller'],
  objects: (user) => [webBudget(user), web(user, 1), recreated, service('web', 'NodePort', 'http')],
  moves: {
    'change a Deployment': (user) => apply(user, web(user), webBudget(user)),
    'roll out a Deployment': (user) => run(user, 'rollout restart deployment web single'),
    'roll out pods that never get ready, and roll back'(user) {
      apply(user, web(user, 2, 'unready'));
      user.script.wait(3_000, 11_000);
      run(user, 'rollout undo deployment web single');
    },
    'change a paused Deployment'(user) {
      run(user, 'rollout pause deployment web');
      run(user, `set env deployment/web SETTING=${user.script.lines.length}`);
      run(user, `scale deployment web --replicas=${user.script.between(2, 4)}`);
      user.script.wait(1_000, 4_000);
      run(user, 'rollout resume deployment web');
    },
    'scale a Deployment repeatedly'(user) {
      for (let times = 0; times < 3; times++) {
        run(user, `scale deployment web --replicas=${user.script.between(1, 7)}`);
        user.script.wait(50, 1_000);
      }
    },
    'delete a pod of a ReplicaSet': (user) => withPod(user, 'web', (name) => `delete pod ${name} --wait=false`),
    'take a label from a pod': (user) => withPod(user, 'web', (name) => `label pod ${name} app=released --overwrite`),
    'delete a Deployment and create it again': (user) => recreate(user, web(user)),
    'drain a node under a budget'(user) {
      const node = anyNode(user);
      run(user, `drain ${node} --pod-selector app=web --force --timeout=12s`);
      run(user, `uncordon ${node}`);
    },
  },
};

/** @returns a reference to it, whose uid is a variable of the script */
function createOwner(user: User, ownerReferences: readonly OwnerReference[] = []): OwnerReference {
  const { script } = user;
  const { apiVersion, kind } = script.pick(
    { apiVersion: 'v1', kind: 'ConfigMap' },
    { apiVersion: 'example.com/v1', kind: 'Widget' },
  );
  const name = `owner-${script.lines.length}`;
  const saveAs = script.variable();
  apply(user, apiObject(apiVersion, kind, { name, ownerReferences }));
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
    'delete the first of a chain of owners, and reuse its name'(user) {
      const first = createOwner(user);
      const { apiVersion, kind, name } = first;
      const ownerReferences = [createOwner(user, [first])];
      apply(user, apiObject('v1', 'Secret', { name, ownerReferences }));
      user.script.wait(0, 2_000);
      remove(user, `${kind} ${name}`);
      apply(user, apiObject(apiVersion, kind, { name }));
      apply(user, apiObject('v1', 'Secret', { name: `late-${name}`, ownerReferences: [first] }));
    },
    'delete one of two owners'(user) {
      const first = createOwner(user);
      apply(user, apiObject('v1', 'Secret', { name: first.name, ownerReferences: [first, createOwner(user)] }));
      user.script.wait(0, 2_000);
      remove(user, `${first.kind} ${first.name}`);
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
    // This Deployment has the name and labels of one in another namespace. No controller may confuse the two.
    workload('Deployment', `${namespace}/web`, { replicas: script.between(1, 4) }, { containers: [server()] }),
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
