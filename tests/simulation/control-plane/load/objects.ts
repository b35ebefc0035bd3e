import type {
  CronJob,
  DaemonSet,
  Deployment,
  Job,
  JobSpec,
  PersistentVolume,
  PersistentVolumeClaim,
  PodDisruptionBudget,
  PodTemplateSpec,
  Service,
  StatefulSet,
  StorageClass,
} from '@wherry/api';

/** How simulated containers behave (docs/use/hollow-nodes.md). */
export interface Behaviour {
  readonly runTime?: string;
  readonly readyAfter?: string;
  readonly exitCode?: string;
}

export function template(
  app: string,
  version: number,
  { runTime, readyAfter, exitCode }: Behaviour = {},
): PodTemplateSpec {
  const readinessProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 1 };
  return {
    metadata: {
      labels: { app },
      annotations: {
        ...(runTime !== undefined && { 'hollow.wherry.io/run-time': runTime }),
        ...(readyAfter !== undefined && { 'hollow.wherry.io/ready-after': readyAfter }),
        ...(exitCode !== undefined && { 'hollow.wherry.io/exit-code': exitCode }),
      },
    },
    spec: {
      terminationGracePeriodSeconds: 5,
      containers: [
        {
          name: 'c',
          image: `${app}:v${version}`,
          resources: { requests: { cpu: '150m' } },
          ...(readyAfter !== undefined && { readinessProbe }),
        },
      ],
    },
  };
}

const selector = (app: string) => ({ matchLabels: { app } });

export function deployment(
  namespace: string,
  name: string,
  replicas: number,
  pods: PodTemplateSpec,
  rollingUpdate: Steps,
  minReadySeconds = 0,
): Deployment {
  const strategy = { type: 'RollingUpdate', rollingUpdate };
  return {
    metadata: { namespace, name },
    spec: { replicas, minReadySeconds, selector: selector(name), strategy, template: pods, revisionHistoryLimit: 2 },
  };
}

export function statefulSet(
  namespace: string,
  name: string,
  replicas: number,
  storageClassName: string,
  podManagementPolicy: string,
  maxUnavailable: number | string,
): StatefulSet {
  const data = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], storageClassName, resources: { requests: { storage: '1Gi' } } },
  };
  return {
    metadata: { namespace, name },
    spec: {
      replicas,
      serviceName: name,
      podManagementPolicy,
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable } },
      selector: selector(name),
      template: template(name, 1),
      volumeClaimTemplates: [data],
      persistentVolumeClaimRetentionPolicy: { whenScaled: 'Retain', whenDeleted: 'Delete' },
    },
  };
}

export interface Steps {
  readonly maxSurge: number | string;
  readonly maxUnavailable: number | string;
}

export function daemonSet(namespace: string, name: string, rollingUpdate: Steps): DaemonSet {
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate };
  return {
    metadata: { namespace, name },
    spec: { selector: selector(name), updateStrategy, template: template(name, 1) },
  };
}

export function job(
  namespace: string,
  name: string,
  { metadata = {}, spec: pods }: PodTemplateSpec,
  spec: Omit<JobSpec, 'template'>,
): Job & { readonly spec: JobSpec } {
  const ending = { containers: [], ...pods, restartPolicy: 'Never' };
  return { metadata: { namespace, name }, spec: { ...spec, template: { metadata, spec: ending } } };
}

export function cronJob(namespace: string, name: string): CronJob {
  const { spec } = job(namespace, name, template(name, 1, { runTime: '2s' }), { backoffLimit: 50 });
  return {
    metadata: { namespace, name },
    spec: {
      schedule: '* * * * *',
      concurrencyPolicy: 'Forbid',
      successfulJobsHistoryLimit: 2,
      failedJobsHistoryLimit: 1,
      jobTemplate: { spec },
    },
  };
}

export function service(namespace: string, name: string): Service {
  return { metadata: { namespace, name }, spec: { selector: { app: name }, ports: [{ port: 80 }] } };
}

export function budget(namespace: string, name: string, minAvailable: number): PodDisruptionBudget {
  return { metadata: { namespace, name }, spec: { selector: selector(name), minAvailable } };
}

export function claim(namespace: string, name: string, accessMode: string): PersistentVolumeClaim {
  return {
    metadata: { namespace, name },
    spec: {
      accessModes: [accessMode],
      storageClassName: AT_ONCE,
      resources: { requests: { storage: '1Gi' } },
    },
  };
}

export const AT_ONCE = 'at-once';
export const WITH_POD = 'with-pod';

export function storageClass(name: string): StorageClass {
  return {
    metadata: { name },
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: name === AT_ONCE ? 'Immediate' : 'WaitForFirstConsumer',
  };
}

/** @param node where the volume is; by default everywhere */
export function volume(
  name: string,
  storageClassName: string,
  node?: string,
  accessMode = 'ReadWriteOnce',
): PersistentVolume {
  const expression = { key: 'kubernetes.io/hostname', operator: 'In', values: [node ?? ''] };
  return {
    metadata: { name },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: [accessMode],
      persistentVolumeReclaimPolicy: 'Retain',
      storageClassName,
      hostPath: { path: `/volumes/${name}` },
      ...(node !== undefined && {
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [expression] }] } },
      }),
    },
  };
}
