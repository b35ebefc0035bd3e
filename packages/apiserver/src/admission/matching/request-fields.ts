// The fields of an AdmissionRequest other than its objects, for webhooks and CEL expressions.
import { type DeleteOptions, groupVersion, type Resource } from '@wherry/api';
import type { UserInfo } from '../../auth/user.ts';
import type { AdmissionRequest, TargetVersion } from './admission-request.ts';

export function requestFields(target: TargetVersion, request: AdmissionRequest): object {
  const { attributes, original, subresource, name, namespace } = request;
  const subResource = subresource === '' ? undefined : subresource;
  return {
    kind: kindOf(target.kind),
    resource: resourceOf(target.served.resource),
    subResource,
    requestKind: kindOf(original.kind),
    requestResource: resourceOf(original.served.resource),
    requestSubResource: subResource,
    name: name || undefined,
    namespace: namespace || undefined,
    operation: attributes.operation,
    userInfo: userInfo(attributes.user),
  };
}

const kindOf = ({ group, version, kind }: TargetVersion['kind']) => ({ group, version, kind });
const resourceOf = ({ group, version, resource }: Resource) => ({ group, version, resource });

function userInfo({ name, uid, groups, extra }: UserInfo): object {
  return {
    username: name,
    uid: uid || undefined,
    groups: groups.length === 0 ? undefined : groups,
    extra: Object.keys(extra).length === 0 ? undefined : extra,
  };
}

/** The options follow the operation, not the verb: a patch that creates an object has CreateOptions. */
export function optionsOf({ attributes, context }: AdmissionRequest): object | undefined {
  const { operation, deleteOptions } = attributes;
  const type = { apiVersion: groupVersion({ group: 'meta.k8s.io', version: 'v1' }) };
  switch (operation) {
    case 'CONNECT':
      return undefined;
    case 'DELETE':
      return { ...deleteOptions, kind: 'DeleteOptions', ...type } satisfies DeleteOptions;
    case 'CREATE':
    case 'UPDATE': {
      const dryRun = context.query.getAll('dryRun').filter((value) => value !== '');
      return {
        kind: operation === 'CREATE' ? 'CreateOptions' : 'UpdateOptions',
        ...type,
        dryRun: dryRun.length === 0 ? undefined : dryRun,
        fieldManager: context.query.get('fieldManager') || undefined,
        fieldValidation: context.query.get('fieldValidation') || undefined,
      };
    }
  }
}
