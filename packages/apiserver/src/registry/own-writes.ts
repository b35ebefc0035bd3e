// How admission treats the writes that the API server makes itself.
import { type ApiObject, invalid } from '@wherry/api';
import { type Json, jsonEqual } from '@wherry/formats';
import type { AdmissionContext } from '../admission/chain.ts';
import { groups, type UserInfo } from '../auth/user.ts';
import { LatencyTracker } from '../request/latency-tracker.ts';
import type { RequestInfo } from '../request/request-info.ts';
import { WRITE_MS_MAX } from '../request/timeouts.ts';
import { type OwnWrite, type OwnWriteAdmission, type Registry, strategyContext } from './context.ts';
import { metadataUpdateErrors } from './metadata.ts';

export const loopbackUser: UserInfo = { name: 'system:apiserver', uid: '', groups: [groups.masters], extra: {} };

/** Upstream's way: they are requests of its loopback client, which webhooks and policies see like any other. */
export const admitOwnWrites: OwnWriteAdmission = {
  contextOfCreate: (registry, write) => contextOf(registry, write, 'create', ''),

  async update(registry, write, old, desired) {
    const subresource = jsonEqual(statusOf(old), statusOf(desired)) ? '' : 'status';
    const context = contextOf(registry, write, 'update', subresource);
    const attributes = { ...attributesOf(write, old), operation: 'UPDATE', subresource, context } as const;
    const object = await registry.admission.admit({ ...attributes, object: desired }, desired);
    if (object !== desired) {
      validateMutated(registry, write, subresource, old, object);
    }
    await registry.admission.validate({ ...attributes, object });
    return object;
  },

  remove(registry, write, old) {
    const context = contextOf(registry, write, 'delete', '');
    const attributes = { ...attributesOf(write, old), operation: 'DELETE', subresource: '', context } as const;
    return registry.admission.validateDeletion({ ...attributes, object: undefined });
  },
};

/** The mitigation `own-writes-skip-admission`. Creates still pass the built-in plugins. */
export const skipAdmission: OwnWriteAdmission = {
  contextOfCreate: () => undefined,
  update: (_registry, _write, _old, desired) => Promise.resolve(desired),
  remove: () => Promise.resolve(),
};

const statusOf = (object: ApiObject): Json => (object as { status?: Json }).status ?? null;

function attributesOf({ storedKind, namespace, name }: OwnWrite, old: ApiObject) {
  return { storedKind, namespace, name, old, user: loopbackUser, dryRun: false, warnings: [] };
}

function contextOf({ clock }: Registry, write: OwnWrite, verb: string, subresource: string): AdmissionContext {
  const { kind, namespace, name } = write;
  const { group, version, resource } = kind.resource;
  const info: RequestInfo = {
    isResourceRequest: true,
    path: '',
    verb,
    group,
    version,
    resource,
    subresource,
    namespace,
    name: verb === 'create' ? '' : name,
    fields: [],
    rest: '',
  };
  return {
    info,
    query: new URLSearchParams(),
    kind,
    signal: new AbortController().signal,
    endsAtMs: clock.monotonicMs() + WRITE_MS_MAX,
    latency: new LatencyTracker(),
    audit: undefined,
  };
}

/** @throws StatusError Invalid */
function validateMutated(
  registry: Registry,
  write: OwnWrite,
  subresource: string,
  old: ApiObject,
  object: ApiObject,
): void {
  const { kind, storedKind, name } = write;
  const rules = subresource === '' ? kind.strategy : kind.strategy.subresources?.[subresource];
  const errors = [
    ...metadataUpdateErrors(kind, object.metadata ?? {}, old.metadata ?? {}),
    ...(rules?.validateUpdate(object, old, strategyContext(registry, loopbackUser)) ?? []),
  ];
  if (errors.length > 0) {
    throw invalid(storedKind, name, errors);
  }
}
