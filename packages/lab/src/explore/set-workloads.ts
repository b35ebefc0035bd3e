// StatefulSets and DaemonSets, and the taints that decide where pods may stay.
import type { ApiObject } from '@wherry/api';
import { apiObject, failingProbe, HOSTNAME, pod, server, sleeper, workload } from './objects.ts';
import { anyNode, apply, recreate, run, type User, type Workload } from './user.ts';

function database({ script }: User, name: 'db' | 'queue'): ApiObject {
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
  };
  const rolling = { type: 'RollingUpdate', rollingUpdate: { partition: script.pick(0, 0, 1) } };
  const common = {
    replicas: script.pick(1, 2, 3, 3),
    serviceName: name,
    updateStrategy: script.happens(0.85) ? rolling : { type: 'OnDelete' },
    minReadySeconds: script.pick(0, 0, 2),
    revisionHistoryLimit: 0,
  };
  const container = server(script.between(1, 2));
  if (name === 'queue') {
    const ordinals = { start: script.pick(0, 0, 1) };
    return workload(
      'StatefulSet',
      name,
      { ...common, ordinals, podManagementPolicy: 'Parallel' },
      { containers: [container] },
    );
  }
  const persistentVolumeClaimRetentionPolicy = {
    whenScaled: script.pick('Retain', 'Delete'),
    whenDeleted: script.pick('Retain', 'Delete'),
  };
  const containers = [{ ...container, volumeMounts: [{ name: 'data', mountPath: '/data' }] }];
  return workload(
    'StatefulSet',
    name,
    { ...common, persistentVolumeClaimRetentionPolicy, volumeClaimTemplates: [claim] },
    { containers },
  );
}

const peers = apiObject(
  'v1',
  'Service',
  { name: 'db' },
  { spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: { app: 'db' } } },
);

export const statefulSets: Workload = {
  resources: ['pods', 'statefulsets', 'persistentvolumeclaims', 'persistentvolumes', 'controllerrevisions'],
  controllers: ['statefulset-controller', 'persistent-volume-binder', 'pvc-protection-controller'],
  objects: (user) => [database(user, 'db'), database(user, 'queue'), peers],
  moves: {
    'change a StatefulSet': (user) => apply(user, database(user, 'db'), database(user, 'queue')),
    'roll out a StatefulSet, and lose a pod meanwhile'(user) {
      run(user, 'scale statefulset db queue --replicas=3');
      user.script.wait(2_000, 5_000);
      const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 1 } };
      run(user, `patch statefulset queue -p '${JSON.stringify({ spec: { updateStrategy, ordinals: null } })}'`);
      run(user, 'rollout restart statefulset db queue');
      user.script.wait(0, 6_000);
      run(user, 'delete pod db-0 queue-0 --ignore-not-found --wait=false');
    },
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
    'delete a StatefulSet and create it again': (user) =>
      recreate(user, database(user, user.script.pick('db', 'queue'))),
  },
};

/** Returns two DaemonSets. One is updated in place, and the other with a surge. */
function agents({ script }: User, outcome: 'ready' | 'unready' = 'ready'): readonly ApiObject[] {
  const initContainers = [{ ...sleeper('1'), name: 'init' }];
  const container = outcome === 'ready' ? sleeper('inf', 1) : { ...sleeper('inf', 2), readinessProbe: failingProbe };
  const containers = [{ ...container, env: [{ name: 'SETTING', value: `${script.between(1, 4)}` }] }];
  const bounds = {
    agent: { maxUnavailable: script.pick<number | string>(1, 1, '50%') },
    surging: { maxUnavailable: 0, maxSurge: 1 },
  };
  return Object.entries(bounds).map(([name, rollingUpdate]) => {
    const spec = { updateStrategy: { rollingUpdate }, minReadySeconds: script.pick(0, 0, 2), revisionHistoryLimit: 1 };
    return workload('DaemonSet', name, spec, { terminationGracePeriodSeconds: 1, initContainers, containers }, outcome);
  });
}

/** @param seconds how long it tolerates each taint */
function tolerantPod(user: User, node: string, seconds: Readonly<Record<string, number>>): void {
  const tolerations = Object.entries(seconds).map(([key, tolerationSeconds]) => ({
    key,
    effect: 'NoExecute',
    tolerationSeconds,
  }));
  const spec = { nodeSelector: { [HOSTNAME]: node }, tolerations, containers: [server()] };
  apply(user, pod(`tolerant-${user.script.lines.length}`, 'tolerant', 'ready', spec));
}

const driver = workload(
  'DaemonSet',
  'driver',
  { updateStrategy: { type: 'OnDelete' } },
  { nodeSelector: { disk: 'ssd' }, containers: [server()] },
);

export const daemonSets: Workload = {
  resources: ['pods', 'daemonsets', 'nodes'],
  controllers: ['daemon-set-controller'],
  objects: (user) => [...agents(user), driver],
  moves: {
    'change a DaemonSet': (user) => apply(user, ...agents(user)),
    'roll out a DaemonSet that never gets ready, and roll back'(user) {
      apply(user, ...agents(user, 'unready'));
      user.script.wait(4_000, 7_000);
      apply(user, ...agents(user));
    },
    'delete the pods of a DaemonSet': (user) => run(user, 'delete pods -l app=agent --wait=false'),
    'label a node for a DaemonSet'(user) {
      run(user, `label node ${anyNode(user)} disk=ssd --overwrite`);
      user.script.wait(500, 4_000);
      run(user, 'rollout restart daemonset driver');
      run(user, `label node ${anyNode(user)} disk-`);
    },
    'taint a node with NoExecute'(user) {
      const node = anyNode(user);
      tolerantPod(user, node, { repair: user.script.between(2, 6), upgrade: 8 });
      run(user, `taint node ${node} repair:NoExecute upgrade:NoExecute`);
      user.script.wait(500, 8_000);
      run(user, `taint node ${node} repair:NoExecute- upgrade:NoExecute-`);
    },
    'taint a node again before a toleration would have ended'(user) {
      const node = anyNode(user);
      const taintFor = (ms: number) => {
        run(user, `taint node ${node} repair:NoExecute`);
        user.script.wait(ms, ms + 1_000);
        run(user, `taint node ${node} repair:NoExecute-`);
      };
      tolerantPod(user, node, { repair: 8 });
      taintFor(1_000);
      user.script.wait(4_000, 5_000);
      taintFor(4_000);
    },
  },
};
