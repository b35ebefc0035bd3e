// Upstream: pkg/controller/resourceclaim/controller.go.
import {
  claimReferences,
  ignoreErrors,
  isConflict,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  type Pod,
  type PodResourceClaimStatus,
  RESOURCE_CLAIM_FINALIZER,
  type ResourceClaim,
  resources,
  type Stored,
  statusReservedFor,
} from '@wherry/api';
import type { EventRecorder } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { BY_CONTROLLER, BY_RESOURCE_CLAIM, BY_TEMPLATE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { isPodConsumer, isPodDone, planClaim, planPod } from './plan.ts';

const POD = 'pod:';
const CLAIM = 'claim:';
const CONFLICT_RETRY_MS = 100;

type CountCreation = (claim: ResourceClaim, status: 'success' | 'failure') => void;

/**
 * Generates the ResourceClaims of pods from templates, and releases claims whose pods have ended. A key is that of a
 * pod or a claim, after a prefix.
 */
export function startResourceClaims(context: ControllerContext): void {
  const { caches, controller } = context;
  const { pods } = caches;
  const claims = caches.of(resources.resourceclaims);
  const templates = caches.of(resources.resourceclaimtemplates);
  const recorder = context.recorder('resource_claim');
  const creations = context.metrics.counter(
    'dynamic_resource_allocation_resourceclaim_creates_total',
    'Attempts to create a claim',
    ['admin_access', 'owner_api_group', 'owner_api_kind', 'status'],
  );
  const countCreation: CountCreation = ({ spec }, status) => {
    const hasAdminAccess = spec.devices?.requests?.some(({ exactly }) => exactly?.adminAccess) ?? false;
    creations.inc({ admin_access: String(hasAdminAccess), owner_api_group: '', owner_api_kind: 'Pod', status });
  };
  const podKeys = (index: string, key: string) => pods.byIndex(index, key).map((pod) => POD + objectKey(pod));
  controller.watch(pods, ({ kind, key, object }) => {
    if (object.spec?.resourceClaims === undefined) {
      return [];
    }
    if (kind !== 'deleted' && !isPodDone(object)) {
      return [POD + key];
    }
    return claimReferences(object).map((reference) => reference.key && CLAIM + reference.key);
  });
  controller.watch(claims, ({ key }) => [CLAIM + key, ...podKeys(BY_RESOURCE_CLAIM, key)]);
  controller.watch(templates, ({ kind, key }) => (kind === 'added' ? podKeys(BY_TEMPLATE, key) : []));
  controller.run([pods, claims, templates], async (key, sync) => {
    try {
      if (key.startsWith(POD)) {
        await syncPod(key.slice(POD.length), sync, recorder, countCreation);
      } else {
        await syncClaim(key.slice(CLAIM.length), sync);
      }
    } catch (error) {
      if (isConflict(error)) {
        return { requeueAfterMs: CONFLICT_RETRY_MS };
      }
      if (!isNotFound(error)) {
        throw error;
      }
    }
    return undefined;
  });
}

async function syncPod(
  key: string,
  sync: Sync,
  recorder: Pick<EventRecorder, 'event'>,
  countCreation: CountCreation,
): Promise<void> {
  const { caches } = sync.context;
  const pod = caches.pods.get(key);
  if (pod === undefined) {
    return;
  }
  const { namespace = '', uid } = pod.metadata;
  const claims = caches.of(resources.resourceclaims);
  const steps = planPod(pod, {
    claim: (claimKey) => claims.get(claimKey),
    owned: claims.byIndex(BY_CONTROLLER, uid),
    template: (name) => caches.of(resources.resourceclaimtemplates).get(`${namespace}/${name}`),
  });
  const warn = (entry: string, problem: string) => {
    const message = `PodResourceClaim ${entry}: ${problem}`;
    recorder.event(referenceTo(resources.pods, pod), 'Warning', 'FailedResourceClaimCreation', message);
  };
  const statuses: PodResourceClaimStatus[] = [];
  for (const step of steps) {
    const { entry: name } = step;
    if (step.kind === 'fail') {
      warn(name, step.problem);
      throw new Error(`pod ${key}, PodResourceClaim ${name}: ${step.problem}`);
    }
    if (step.kind === 'record') {
      statuses.push({ name, resourceClaimName: step.name });
    } else if (step.kind === 'reserve') {
      await sync.updateStatus(resources.resourceclaims, { ...step.claim, status: statusReservedFor(step.claim, pod) });
      sync.logPlan([pod, step.claim], 'the pod is bound, and the claim was not reserved for it');
    } else {
      try {
        const { metadata } = await sync.create(resources.resourceclaims, step.claim);
        countCreation(step.claim, 'success');
        statuses.push({ name, resourceClaimName: metadata.name });
        sync.logPlan([pod], `resource claim ${name} of the pod names a template`);
      } catch (error) {
        countCreation(step.claim, 'failure');
        if (isNamespaceTerminating(error) || sync.signal.aborted) {
          return;
        }
        warn(name, `create ResourceClaim : ${messageOf(error)}`);
        throw error;
      }
    }
  }
  if (statuses.length === 0) {
    return;
  }
  const patch = { metadata: { uid }, status: { resourceClaimStatuses: statuses } };
  await sync.patch(resources.pods, pod, 'update-status', patch, { subresource: 'status', type: 'strategic' });
  sync.logPlan([pod], 'the claims of the pod were generated');
}

async function syncClaim(key: string, sync: Sync): Promise<void> {
  const { caches } = sync.context;
  const cached = caches.of(resources.resourceclaims).get(key);
  if (cached === undefined) {
    return;
  }
  const podKey = (name: string) => `${cached.metadata.namespace}/${name}`;
  // The cache may not have a pod yet that the scheduler has just reserved the claim for.
  const confirmed = new Map<string, Stored<Pod> | undefined>();
  for (const { name, uid } of cached.status?.reservedFor?.filter(isPodConsumer) ?? []) {
    const known = caches.pods.get(podKey(name));
    const isKnown = known?.metadata.uid === uid;
    confirmed.set(name, isKnown ? known : await sync.get(resources.pods, podKey(name)).catch(ignoreErrors(isNotFound)));
  }
  const plan = planClaim(cached, (name) => (confirmed.has(name) ? confirmed.get(name) : caches.pods.get(podKey(name))));
  let claim = cached;
  if (plan.status !== undefined) {
    claim = await sync.updateStatus(resources.resourceclaims, { ...claim, status: plan.status });
  }
  if (plan.removesFinalizer) {
    const finalizers = (claim.metadata.finalizers ?? []).filter((name) => name !== RESOURCE_CLAIM_FINALIZER);
    const released = { ...claim, metadata: { ...claim.metadata, finalizers } };
    await sync.update(resources.resourceclaims, released, 'remove-finalizer');
  }
  if (plan.deletes) {
    await sync.delete(resources.resourceclaims, claim);
  }
  sync.logPlan([cached], plan.why);
}
