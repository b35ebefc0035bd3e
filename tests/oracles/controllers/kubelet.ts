import { createHash } from 'node:crypto';
import { at, type Item, isGenerated, pathOf } from './objects.ts';
import type { Side } from './side.ts';

/** Annotation of a pod: `ready`, `unready`, `pending`, `crashing` or `exit-<code>`. Without it, its image's name. */
export const STATE = 'oracle/state';
/** Annotation of a pod that stays terminating while it has it. */
export const SLOW_STOP = 'oracle/slow-stop';

const GONE_OR_REPLACED = [404, 409, 422];
const now = (): string => new Date().toISOString().replace(/\.\d+/, '');

/**
 * Acts as the kubelet of every node: reports pods' status, finishes their deletion and renews the nodes' leases. Also
 * acts as the CSI attacher. A node named `*.silent` gets no lease.
 */
export function startKubelet(side: Side): () => void {
  const nodes = new Set<string>();
  const sent = new Map<string, string>();
  const queues = new Map<string, Promise<unknown>>();
  const failed = (error: Error): void => side.fail(error);
  side.onChange = (item) => {
    const { name, uid = '', namespace } = item.metadata;
    if (item.kind === 'Node' && !name.endsWith('.silent')) {
      nodes.add(name);
    }
    if (item.kind === 'VolumeAttachment' && at(item, 'status.attached') !== true) {
      side.send('PATCH', `${pathOf(item.kind)}/${name}/status`, { status: { attached: true } }, [404]).catch(failed);
    }
    const next = nextReport(item);
    if (next === undefined || sent.get(uid) === next) {
      return;
    }
    sent.set(uid, next);
    const path = `${pathOf('Pod', namespace)}/${name}`;
    const report = () =>
      next === 'removed'
        ? side.send('DELETE', path, { gracePeriodSeconds: 0, preconditions: { uid } }, GONE_OR_REPLACED)
        : side.send('PATCH', `${path}/status`, { metadata: { uid }, status: statusOf(item, next) }, GONE_OR_REPLACED);
    queues.set(uid, (queues.get(uid) ?? Promise.resolve()).then(report).catch(failed));
  };
  const timer = setInterval(() => {
    for (const name of nodes) {
      renewLease(side, name).catch(failed);
    }
  }, 10_000);
  return () => clearInterval(timer);
}

async function renewLease(side: Side, name: string): Promise<void> {
  const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
  const spec = { holderIdentity: name, renewTime: new Date().toISOString().replace('Z', '000Z') };
  const answer = await side.send('PATCH', `${leases}/${name}`, { spec }, [404]);
  if (answer.kind === 'Status') {
    await side.send('POST', leases, { metadata: { name }, spec }, [409]);
  }
}

/** The state that the kubelet has yet to report of a pod, which it keeps in `status.message`. */
export function nextReport(pod: Item): string | undefined {
  if (pod.kind !== 'Pod' || at(pod, 'spec.nodeName') === undefined) {
    return undefined;
  }
  const { annotations = {}, deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  const isStopping = deletionTimestamp !== undefined && annotations[SLOW_STOP] === undefined;
  if (['Succeeded', 'Failed'].includes(at<string>(pod, 'status.phase') ?? '')) {
    return isStopping && deletionGracePeriodSeconds !== 0 ? 'removed' : undefined;
  }
  const state = isStopping ? 'exit-143' : (annotations[STATE] ?? at<string>(pod, 'spec.containers.0.image'));
  const name = state?.replace(/:.*/, '');
  return name === (at(pod, 'status.message') ?? 'pending') ? undefined : name;
}

function statusOf(pod: Item, state: string): object {
  const time = now();
  const exitCode = state.startsWith('exit-') ? Number(state.slice(5)) : undefined;
  const ready = state === 'ready';
  const others = (at<{ type: string }[]>(pod, 'status.conditions') ?? []).filter(({ type }) => type !== 'Ready');
  const digest = createHash('sha256').update(pod.metadata.name).digest();
  const ip = `10.${isGenerated(pod) ? 2 : 1}.${digest[0]}.${digest[1]}`;
  const running = { running: { startedAt: time } };
  return {
    message: state,
    phase: exitCode === undefined ? 'Running' : exitCode === 0 ? 'Succeeded' : 'Failed',
    startTime: at(pod, 'status.startTime') ?? time,
    podIP: ip,
    podIPs: [{ ip }],
    conditions: [...others, { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: time }],
    containerStatuses: at<{ name: string; image: string }[]>(pod, 'spec.containers')?.map(({ name, image }) => ({
      name,
      image,
      imageID: image,
      ready,
      restartCount: state === 'crashing' ? 3 : 0,
      // The API server resizes only a pod whose kubelet reports resources.
      resources: {},
      state: exitCode === undefined ? running : { terminated: { exitCode, startedAt: time, finishedAt: time } },
    })),
  };
}
