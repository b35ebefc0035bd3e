// The scheduler starts on pods that are waiting.
import { pathOf } from '../../controllers/objects.ts';
import { claim, containers, node, object, pod, requesting } from '../../controllers/scenarios/manifests.ts';
import { storageClass, using, volume } from '../../controllers/scenarios/volumes.ts';
import type { Stage, Trouble } from '../stage.ts';
import { refuse } from './refusal.ts';

async function begin(stage: Stage): Promise<void> {
  await stage.startApi();
  await stage.create(object('ServiceAccount', 'default'));
  for (const name of ['one', 'two']) {
    await stage.create(
      node(name, { 'example.com/filter': '1', 'example.com/prioritize': '1', 'example.com/bind': '1' }),
    );
    await stage.send('PATCH', `${pathOf('Node')}/${name}`, { spec: { taints: null } });
  }
}

function startScheduler(stage: Stage, fields = {}): Promise<void> {
  const config = stage.file('scheduler.json', {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    leaderElection: { leaderElect: false },
    clientConnection: { kubeconfig: stage.plane.kubeconfig },
    profiles: [
      {
        schedulerName: 'default-scheduler',
        pluginConfig: [{ name: 'VolumeBinding', args: { bindTimeoutSeconds: 2 } }],
      },
    ],
    ...fields,
  });
  return stage.test('scheduler', [`--config=${config}`]);
}

const onOne = { nodeSelector: { 'kubernetes.io/hostname': 'one' } };

const preemption = [
  object('PriorityClass', 'high', { value: 10 }),
  pod('victim', 'a', { nodeName: 'one', terminationGracePeriodSeconds: 0, ...requesting({ cpu: '3' }) }),
  pod('preemptor', 'a', { priorityClassName: 'high', ...onOne, ...requesting({ cpu: '3' }) }),
];

const lateVolume = [
  storageClass('late', 'example.com/absent', 'WaitForFirstConsumer'),
  claim('late', '1Gi', { storageClassName: 'late' }),
  using('unprovided', 'late'),
];

export async function podFits(stage: Stage): Promise<void> {
  await begin(stage);
  await stage.create(pod('plain', 'a'));
  await startScheduler(stage);
}

export async function podPreempts(stage: Stage): Promise<void> {
  await begin(stage);
  await stage.create(...preemption);
  await startScheduler(stage);
}

export async function volumeIsNotProvided(stage: Stage): Promise<void> {
  await begin(stage);
  await stage.create(...lateVolume);
  await startScheduler(stage);
}

export async function pluginsRefuse(stage: Stage): Promise<void> {
  await begin(stage);
  const port = containers('ready', { ports: [{ containerPort: 80, hostPort: 80 }] });
  const term = { labelSelector: { matchLabels: { app: 'absent' } }, topologyKey: 'zone' };
  await stage.create(
    node('cordoned', {}, {}, { unschedulable: true }),
    node('tainted'),
    pod('listening', 'a', { nodeName: 'one', ...port }),
    pod('ports', 'a', { ...onOne, ...port }),
    pod('resources', 'a', requesting({ cpu: '100' })),
    pod('affinity', 'a', { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
    pod('spread', 'a', { topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] }),
    using('claimless', 'absent'),
    claim('unbound', '1Gi'),
    using('unbound', 'unbound'),
    pod('devices', 'a', { resourceClaims: [{ name: 'c', resourceClaimName: 'absent' }] }),
    pod('gated', 'a', { schedulingGates: [{ name: 'example.com/gate' }] }),
  );
  await startScheduler(stage);
}

export async function writesAreRefused(stage: Stage): Promise<void> {
  await begin(stage);
  await stage.create(pod('plain', 'a'), ...preemption, ...lateVolume);
  await refuse(stage, ['CREATE', 'UPDATE', 'DELETE']);
  await startScheduler(stage);
}

/** Each verb has an extender, and a pod that only this extender is interested in. */
export async function extendersFail(stage: Stage, trouble: Trouble): Promise<void> {
  await begin(stage);
  const urlPrefix = `https://127.0.0.1:${await stage.troubledService(trouble)}`;
  const common = { urlPrefix, enableHTTPS: true, tlsConfig: { insecure: true }, httpTimeout: '2s', weight: 1 };
  const extenders = [];
  for (const name of ['filter', 'prioritize', 'bind', 'ignorable']) {
    const verb = name === 'ignorable' ? 'filter' : name;
    const ignorable = name === 'ignorable';
    const managedResources = [{ name: `example.com/${name}`, ignoredByScheduler: ignorable }];
    extenders.push({ ...common, [`${verb}Verb`]: verb, ignorable, managedResources });
    await stage.create(
      pod(name, 'a', containers('ready', { resources: { limits: { [`example.com/${name}`]: '1' } } })),
    );
  }
  await startScheduler(stage, { extenders });
}

/** One volume is in another zone, one is for a single pod that runs already, and the nodes can attach no further one. */
export async function volumePluginsRefuse(stage: Stage): Promise<void> {
  await begin(stage);
  const zone = (name: string) => ({ labels: { 'topology.kubernetes.io/zone': name } });
  const drivers = [{ name: 'example.com', nodeID: 'any', allocatable: { count: 1 } }];
  await stage.create(object('CSINode', 'one', { apiVersion: 'storage.k8s.io/v1', spec: { drivers } }));
  for (const name of ['one', 'two']) {
    await stage.send('PATCH', `${pathOf('Node')}/${name}`, { metadata: zone('here') });
  }
  for (const name of ['far', 'single', 'further']) {
    const accessModes = [name === 'single' ? 'ReadWriteOncePod' : 'ReadWriteOnce'];
    const bound = claim(name, '1Gi', { accessModes, volumeName: `disks.${name}` });
    bound.metadata.annotations = { 'pv.kubernetes.io/bind-completed': 'yes' };
    await stage.create(
      volume({ name: 'disks' }, name, '1Gi', { accessModes }, zone(name === 'far' ? 'far' : 'here')),
      bound,
    );
  }
  await stage.create(
    using('holder', 'single', { nodeName: 'one' }),
    using('second', 'single'),
    using('far', 'far'),
    using('further', 'further', onOne),
  );
  await startScheduler(stage);
}

export async function preemptingExtenderIsDown(stage: Stage): Promise<void> {
  await begin(stage);
  await stage.create(...preemption);
  const urlPrefix = `http://127.0.0.1:${await stage.troubledService('down')}`;
  await startScheduler(stage, { extenders: [{ urlPrefix, preemptVerb: 'preempt' }] });
}
