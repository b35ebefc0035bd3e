import { controllerOf, isPodActive, type Job, type Pod } from '@wherry/api';
import type { Check, CheckContext } from './invariants.ts';

const INDEX = 'batch.kubernetes.io/job-completion-index';

/** Each pod is counted once, each index has one active pod, and no count is lost. */
export function checkJobs(context: CheckContext): Check {
  const { stored } = context;
  const ended = { Succeeded: new Map<string, Set<string>>(), Failed: new Map<string, Set<string>>() };
  const remember = (phase: keyof typeof ended, job: string, pod: string) =>
    void ended[phase].set(job, (ended[phase].get(job) ?? new Set()).add(pod));

  /** By Job, the pods that were created while the outcome of another creation was unknown. Each may be an extra one. */
  const extraPods = new Map<string, number>();

  const sawPod = (pod: Pod, isNew: boolean, isGone: boolean): void => {
    const owner = controllerOf(pod.metadata);
    if (owner?.kind !== 'Job') {
      return;
    }
    const { uid = '', deletionTimestamp, namespace } = pod.metadata ?? {};
    const phase = pod.status?.phase;
    if (phase === 'Succeeded') {
      remember('Succeeded', owner.uid, uid);
    } else if (phase === 'Failed' || deletionTimestamp !== undefined || isGone) {
      remember('Failed', owner.uid, uid);
    }
    if (!isNew) {
      return;
    }
    const doubtful = context.doubtful('POST', `/namespaces/${namespace}/pods`);
    if (doubtful > 0) {
      extraPods.set(owner.uid, (extraPods.get(owner.uid) ?? 0) + 1);
    }
    const index = pod.metadata?.annotations?.[INDEX];
    if (index === undefined) {
      return;
    }
    const rivals = stored
      .list<Pod>('Pod')
      .filter((other) => controllerOf(other.metadata)?.uid === owner.uid && isPodActive(other))
      .filter(({ metadata }) => metadata?.annotations?.[INDEX] === index);
    if (rivals.length > 1 + doubtful) {
      throw new Error(`Job ${owner.name} has ${rivals.length} pods for index ${index}`);
    }
  };

  const sawJob = ({ metadata, spec, status }: Job, before: Job | undefined): void => {
    const { uid = '', name } = metadata ?? {};
    const uncounted = status?.uncountedTerminatedPods ?? {};
    const succeeded = (status?.succeeded ?? 0) + (uncounted.succeeded ?? []).length;
    const failed = (status?.failed ?? 0) + (uncounted.failed ?? []).length;
    const really = { succeeded: ended.Succeeded.get(uid)?.size ?? 0, failed: ended.Failed.get(uid)?.size ?? 0 };
    if (succeeded > really.succeeded) {
      throw new Error(`Job ${name}: ${succeeded} successes of ${really.succeeded} pods`);
    }
    if (succeeded > (spec?.completions ?? 1) + (extraPods.get(uid) ?? 0)) {
      throw new Error(`Job ${name} succeeded ${succeeded} times, not ${spec?.completions ?? 1}`);
    }
    if (failed > really.failed) {
      throw new Error(`Job ${name}: ${failed} failures of ${really.failed} pods`);
    }
    if ((status?.succeeded ?? 0) < (before?.status?.succeeded ?? 0)) {
      throw new Error(`Job ${name} forgot a success`);
    }
    if ((status?.failed ?? 0) < (before?.status?.failed ?? 0)) {
      throw new Error(`Job ${name} forgot a failure`);
    }
  };

  return ({ kind, now, before }) => {
    if (kind === 'Pod') {
      sawPod((now ?? before) as Pod, before === undefined, now === undefined);
    }
    if (kind === 'Job' && now !== undefined) {
      sawJob(now as Job, before as Job | undefined);
    }
  };
}
