// What the users of a generated cluster run and do. No move needs an earlier one, so shrinking may remove any.
import type { ApiObject, OwnerReference } from '@wherry/api';
import type { Outcome } from '../models/history/objects.ts';
import {
  apiObject,
  failingProbe,
  HOSTNAME,
  pod,
  server,
  service,
  sleeper,
  template,
  widgetDefinition,
  workload,
} from './objects.ts';
import { containers, fullNodes } from './pod-workloads.ts';
import { anyNode, apply, remove, run, type User, type Workload, withPod } from './user.ts';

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
    strategy: { rollingUpdate },
  };
  return workload(
    'Deployment',
    'web',
    spec,
    {
      terminationGracePeriodSeconds: 8,
      containers: [{ ...server(version), readinessProbe }],
    },
    outcome,
  );
}

const recreated = workload('Deployment', 'single', { strategy: { type: 'Recreate' } }, { containers: [server()] });

const webBudget = apiObject(
  'policy/v1',
  'PodDisruptionBudget',
  { name: 'web' },
  { spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } } },
);

const deployments: Workload = {
  resources: ['pods', 'replicasets', 'deployments', 'poddisruptionbudgets', 'endpointslices'],
  controllers: ['deployment-controller', 'replicaset-controller', 'endpointslice-controller', 'disruption-controller'],
  objects: (user) => [web(user, 1), recreated, service('web', 'NodePort'), webBudget],
  moves: {
    'change a Deployment': (user) => apply(user, web(user)),
    'roll out a Deployment': (user) => run(user, 'rollout restart deployment web single'),
    'roll out pods that never get ready, and roll back'(user) {
      apply(user, web(user, 2, 'unready'));
      user.script.wait(2_000, 6_000);
      run(user, 'rollout undo deployment web');
    },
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
  const replicas = script.pick(1, 2, 3, 3);
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: script.pick(0, 0, 1) } };
  const container = server(script.between(1, 2));
  if (name === 'queue')
    return workload(
      'StatefulSet',
      name,
      { replicas, updateStrategy, serviceName: name, podManagementPolicy: 'Parallel' },
      { containers: [container] },
    );
  const containers = [{ ...container, volumeMounts: [{ name: 'data', mountPath: '/data' }] }];
  return workload(
    'StatefulSet',
    name,
    { replicas, updateStrategy, serviceName: name, volumeClaimTemplates: [claim] },
    { containers },
  );
}

const statefulSets: Workload = {
  resources: ['pods', 'statefulsets', 'persistentvolumeclaims', 'persistentvolumes', 'controllerrevisions'],
  controllers: ['statefulset-controller', 'persistent-volume-binder', 'pvc-protection-controller'],
  objects: (user) => [database(user, 'db'), database(user, 'queue')],
  moves: {
    'change a StatefulSet': (user) => apply(user, database(user, 'db'), database(user, 'queue')),
    'scale a StatefulSet up and down'(user) {
      run(user, 'scale statefulset db queue --replicas=3');
      user.script.wait(2_000, 8_000);
      run(user, `scale statefulset db queue --replicas=${user.script.between(0, 1)}`);
    },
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

const driver = workload('DaemonSet', 'driver', {}, { nodeSelector: { disk: 'ssd' }, containers: [server()] });

const daemonSets: Workload = {
  resources: ['pods', 'daemonsets', 'nodes'],
  controllers: ['daemon-set-controller'],
  objects: (user) => [agent(user), driver],
  moves: {
    'change a DaemonSet': (user) => apply(user, agent(user)),
    'delete the pods of a DaemonSet': (user) => run(user, 'delete pods -l app=agent --wait=false'),
    'label a node for a DaemonSet'(user) {
      run(user, `label node ${anyNode(user)} disk=ssd --overwrite`);
      user.script.wait(500, 4_000);
      run(user, `label node ${anyNode(user)} disk-`);
    },
    'taint a node with NoExecute'(user) {
      const node = anyNode(user);
      const tolerations = [{ key: 'repair', effect: 'NoExecute', tolerationSeconds: user.script.between(3, 10) }];
      const spec = { nodeSelector: { [HOSTNAME]: node }, tolerations, containers: [server()] };
      apply(user, pod(`tolerant-${user.script.lines.length}`, 'tolerant', 'ready', spec));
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
  // The policy matters only if a Job outlasts the minute.
  const endless = { template: template('job', 'ready', { restartPolicy: 'Never', containers: [sleeper('inf')] }) };
  const isEndless = concurrencyPolicy !== 'Allow' && user.script.happens(0.6);
  return apiObject(
    'batch/v1',
    'CronJob',
    { name: 'report' },
    { spec: { ...spec, jobTemplate: { spec: isEndless ? endless : jobSpec(user, 'succeeds') } } },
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
    // It has the name and the labels of a Deployment in another namespace, which no controller may confuse with it.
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
