// Upstream: pkg/registry/core/pod/storage/storage.go, BindingREST.

import {
  aggregateText,
  type Binding,
  badRequest,
  conflict,
  dns1123SubdomainProblems,
  invalidValue,
  isBeingDeleted,
  notSupported,
  type Pod,
  pathSegmentProblems,
  quote,
  required,
  type Stored,
  setCondition,
} from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { success, valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { genericError } from '../../request/generic-error.ts';
import { builtInKind, readObject } from '../../resources/decode.ts';
import type { StoredKind } from '../../resources/served-kind.ts';
import { type Registry, type RequestContext, requestAttributes } from '../context.ts';
import { inNamespace } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { checkStoredUid, preconditionFailed } from '../preconditions.ts';
import { writtenBy } from '../responses/object-response.ts';

/** POST of `pods/<name>/binding` and of the older `bindings`: a scheduler assigns a pod to a node. */
export async function bind(context: RequestContext, pods: StoredKind): Promise<ApiResponse> {
  const options = parseWriteOptions(context.query, 'CreateOptions');
  const body = await readObject(context.request, builtInKind('', 'v1', 'Binding'), options.fieldValidation);
  const binding = inNamespace(body.object, context.info.namespace) as Binding;
  const podName = context.info.subresource === 'binding' ? context.info.name : (binding.metadata?.name ?? '');
  if (context.info.subresource === 'binding' && binding.metadata?.name !== podName) {
    throw badRequest(`name in URL does not match name in Binding object`);
  }
  if (context.info.subresource === '') {
    checkPodName(podName);
  }
  checkTarget(binding);
  const { registry, info } = context;
  const attributes = {
    ...requestAttributes(context, options.dryRun),
    storedKind: pods,
    subresource: 'binding',
    name: podName,
  };
  const admitted = await registry.admission.admitPosted(attributes, binding);
  const update = { dryRun: options.dryRun, signal: context.signal };
  const { entry } = await registry.objects.update(pods, info.namespace, podName, update, (current) => {
    checkPreconditions(pods, current, admitted, options.dryRun);
    return { kind: 'write', object: assigned(current.object() as Stored<Pod>, admitted, registry) };
  });
  return { ...valueResponse(201, { ...success(), code: 201 }, context.representation), written: writtenBy(entry) };
}

/** With the `bindings` resource, the pod's name comes from the body and has not been checked as a path segment. */
function checkPodName(name: string): void {
  if (name === '') {
    throw badRequest('Name parameter required.');
  }
  const problems = pathSegmentProblems(name);
  if (problems.length > 0) {
    throw badRequest(`Name parameter invalid: ${quote(name)}: ${problems.join(';')}`);
  }
}

/** @throws StatusError with the code 500, since upstream does not wrap these errors as `Invalid` */
function checkTarget({ target: { kind = '', name = '' } }: Binding): void {
  const isNode = kind === '' || kind === 'Node';
  const errors = isNode ? [] : [notSupported('target.kind', kind, ['Node', '<empty>'])];
  if (name === '') {
    errors.push(required('target.name', ''));
  } else if (isNode) {
    errors.push(...dns1123SubdomainProblems(name).map((text) => invalidValue('target.name', name, text)));
  }
  if (errors.length > 0) {
    throw genericError(aggregateText(errors));
  }
}

/** @throws StatusError Conflict */
function checkPreconditions(pods: StoredKind, current: Entry, { metadata }: Binding, dryRun: boolean): void {
  checkStoredUid(pods, current, metadata?.uid, dryRun);
  const revision = metadata?.resourceVersion ?? '';
  if (revision !== '' && revision !== String(current.revision)) {
    const mismatch = { field: 'ResourceVersion', wanted: revision, found: String(current.revision) } as const;
    throw preconditionFailed(pods, current, mismatch, dryRun);
  }
}

/** @throws StatusError Conflict */
function assigned(pod: Stored<Pod>, binding: Binding, { clock, consistency }: Registry): Pod {
  const { name } = pod.metadata;
  const bindConflict = (reason: string) => conflict({ group: '', resource: 'pods/binding' }, name, reason);
  if (isBeingDeleted(pod)) {
    throw bindConflict(`pod ${name} is being deleted, cannot be assigned to a host`);
  }
  if (consistency.isBound(pod)) {
    throw bindConflict(`pod ${name} is already assigned to node ${quote(pod.spec?.nodeName ?? '')}`);
  }
  if ((pod.spec?.schedulingGates ?? []).length > 0) {
    throw bindConflict(`pod ${name} has non-empty .spec.schedulingGates`);
  }
  const conditions = setCondition(pod.status?.conditions, {
    type: 'PodScheduled',
    status: 'True',
    lastTransitionTime: rfc3339(clock.now()),
  });
  // Binding clears the nomination.
  const { nominatedNodeName: _, ...status } = pod.status ?? {};
  const annotations = { ...pod.metadata.annotations, ...binding.metadata?.annotations };
  const labels = { ...pod.metadata.labels, ...binding.metadata?.labels };
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
      ...(Object.keys(labels).length === 0 ? {} : { labels }),
    },
    spec: { containers: [], ...pod.spec, nodeName: binding.target.name ?? '' },
    status: { ...status, conditions },
  };
}
