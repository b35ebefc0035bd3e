import { resources } from '@wherry/api';
import {
  AT_ONCE,
  budget,
  claim,
  cronJob,
  daemonSet,
  deployment,
  job,
  service,
  statefulSet,
  template,
  WITH_POD,
} from './objects.ts';
import type { User } from './user.ts';

/** A user's workload: created once, then changed repeatedly. */
export interface Workload {
  start(): Promise<void>;
  /** Called again and again until the load ends. */
  change(): Promise<void>;
  /** Stops any activity that would keep the cluster from settling. */
  end?(): Promise<void>;
}

type Make = (user: User, namespace: string, name: string) => Workload;

const steps = [
  { maxSurge: '25%', maxUnavailable: '25%' },
  { maxSurge: 1, maxUnavailable: 0 },
  { maxSurge: 0, maxUnavailable: 1 },
  { maxSurge: '100%', maxUnavailable: '50%' },
];

const rollingDeployment: Make = (user, namespace, name) => {
  let version = 1;
  const pods = (next: number) => template(name, next, { readyAfter: `${next % 3}s` });
  const make = () =>
    user.create(
      resources.deployments,
      deployment(namespace, name, user.between(1, 5), pods(version), user.pick(steps), user.pick([0, 0, 2])),
    );
  const patch = (spec: object) => user.patch(resources.deployments, namespace, name, { spec });
  return {
    start: async () => {
      await user.create(resources.services, service(namespace, name));
      await make();
    },
    change: async () => {
      const dice = user.between(1, 10);
      if (dice <= 4) {
        await patch({ template: pods(++version) });
      } else if (dice <= 6) {
        await patch({ template: pods(Math.max(1, version - 1)) });
      } else if (dice <= 9) {
        await patch({ replicas: user.between(0, 6) });
      } else {
        // A new Deployment with the same name must adopt the orphans, and nothing else.
        await user.delete(resources.deployments, namespace, name, user.pick(['Background', 'Orphan', 'Foreground']));
        await make();
      }
    },
  };
};

const database: Make = (user, namespace, name) => ({
  start: async () => {
    await user.create(resources.services, service(namespace, name));
    const policy = user.pick(['OrderedReady', 'Parallel']);
    const storage = user.pick([AT_ONCE, WITH_POD]);
    const set = statefulSet(namespace, name, user.between(1, 3), storage, policy, user.pick([1, 2, '50%']));
    await user.create(resources.statefulsets, set);
    // Nothing recreates this ConfigMap, so a wrongful deletion is detected.
    await user.createOwned(resources.statefulsets, set, { metadata: { namespace, name: `${name}-notes` } });
  },
  change: async () => {
    const spec =
      user.random.next() < 0.5
        ? { replicas: user.between(0, 3) }
        : { template: template(name, user.between(1, 9), { readyAfter: '1s' }) };
    await user.patch(resources.statefulsets, namespace, name, { spec });
  },
});

const jobs: Make = (user, namespace, name) => {
  let count = 0;
  const next = async () => {
    const completionMode = user.pick(['Indexed', 'NonIndexed']);
    const fails = user.random.next() < 0.2;
    const pods = template(name, 1, { runTime: `${user.between(1, 4)}s`, exitCode: fails ? '1' : '0' });
    const spec = { completions: user.between(1, 5), parallelism: user.between(1, 3), backoffLimit: fails ? 1 : 50 };
    const podReplacementPolicy = user.pick(['TerminatingOrFailed', 'Failed']);
    // Failures then count for each index alone.
    const perIndex = completionMode === 'Indexed' && user.random.next() < 0.5 && { backoffLimitPerIndex: 1 };
    const limits = { ...spec, completionMode, podReplacementPolicy, ...perIndex };
    await user.create(resources.jobs, job(namespace, `${name}-${++count}`, pods, limits));
  };
  return { start: next, change: next };
};

/** Its pods all need exclusive use of one volume, so they must run one at a time. */
const turns: Make = (user, namespace, name) => ({
  start: async () => {
    await user.create(resources.persistentvolumeclaims, claim(namespace, name, 'ReadWriteOncePod'));
    const { metadata, spec } = template(name, 1, { runTime: '2s' });
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: name } }];
    const pods = { metadata: metadata ?? {}, spec: { containers: [], ...spec, volumes } };
    const limits = { completions: 3, parallelism: 2, backoffLimit: 50 };
    await user.create(resources.jobs, job(namespace, name, pods, limits));
  },
  change: async () => undefined,
});

/** DaemonSet updates use maxSurge or maxUnavailable, never both. */
const daemonSteps = [
  { maxSurge: 0, maxUnavailable: 1 },
  { maxSurge: 0, maxUnavailable: '50%' },
  { maxSurge: 1, maxUnavailable: 0 },
  { maxSurge: '100%', maxUnavailable: 0 },
];

const daemons: Make = (user, namespace, name) => ({
  start: () => user.create(resources.daemonsets, daemonSet(namespace, name, user.pick(daemonSteps))),
  change: () =>
    user.patch(resources.daemonsets, namespace, name, { spec: { template: template(name, user.between(1, 9)) } }),
});

const everyMinute: Make = (user, namespace, name) => ({
  start: () => user.create(resources.cronjobs, cronJob(namespace, name)),
  change: async () => undefined,
  end: () => user.patch(resources.cronjobs, namespace, name, { spec: { suspend: true } }),
});

/** A workload that is evicted repeatedly and never changed, so that its disruption budget can be checked exactly. */
export const GUARDED = 'guarded';
const guarded: Make = (user, namespace, name) => {
  const replicas = user.between(2, 4);
  return {
    start: async () => {
      await user.create(resources.poddisruptionbudgets, budget(namespace, name, replicas - 1));
      const pods = template(name, 1, { readyAfter: '1s' });
      await user.create(
        resources.deployments,
        deployment(namespace, name, replicas, pods, { maxSurge: 1, maxUnavailable: 0 }),
      );
    },
    change: async () => {
      for (let i = 0; i < 3; i++) {
        await user.tryTo(`evict a pod of ${name}`, async (client) => {
          const { items } = await client.list(resources.pods, { namespace, labelSelector: `app=${name}` });
          const pod = user.pick(items).metadata?.name ?? '';
          const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name: pod } };
          await client.create(resources.pods as never, eviction as never, {
            namespace,
            name: pod,
            subresource: 'eviction',
          });
        });
      }
    },
  };
};

/** A namespace that is created and deleted with its contents. */
const team: Make = (user, _, name) => {
  const inside = rollingDeployment(user, name, 'inside');
  const make = async () => {
    await user.create(resources.namespaces, { metadata: { name } });
    await user.create(resources.configmaps, { metadata: { namespace: name, name: 'notes' } });
    await inside.start();
    await user.create(resources.jobs, job(name, 'once', template('once', 1, { runTime: '20s' }), { backoffLimit: 50 }));
  };
  return {
    start: make,
    change: async () => {
      await user.delete(resources.namespaces, '', name);
      await user.wait(user.random.next() * 20_000);
      await make();
    },
  };
};

/** Services that take and release addresses and node ports, and pods that do so with a host port. */
const ports: Make = (user, namespace, name) => {
  const pods = () => {
    const containers = [{ name: 'c', image: name, ports: [{ containerPort: 80, hostPort: user.between(81, 83) }] }];
    return { ...template(name, 1), spec: { containers } };
  };
  const make = (index: number) => {
    const { metadata = {}, spec } = service(namespace, `${name}-${index}`);
    return user.create(resources.services, { metadata, spec: { ...spec, type: user.pick(['ClusterIP', 'NodePort']) } });
  };
  return {
    start: async () => {
      await Promise.all([1, 2, 3].map(make));
      await user.create(
        resources.deployments,
        deployment(namespace, name, 2, pods(), { maxSurge: 0, maxUnavailable: 1 }),
      );
    },
    change: async () => {
      if (user.random.next() < 0.3) {
        return user.patch(resources.deployments, namespace, name, { spec: { template: pods() } });
      }
      const index = user.between(1, 3);
      const spec = { type: user.pick(['ClusterIP', 'NodePort']) };
      if (user.random.next() < 0.5) {
        return user.patch(resources.services, namespace, `${name}-${index}`, { spec });
      }
      await user.delete(resources.services, namespace, `${name}-${index}`);
      await make(index);
    },
  };
};

export const workloads = {
  web: rollingDeployment,
  db: database,
  job: jobs,
  turns,
  daemon: daemons,
  cron: everyMinute,
  [GUARDED]: guarded,
  team,
  ports,
} satisfies Record<string, Make>;

export type WorkloadName = keyof typeof workloads;
