// What webhooks and expressions are told of a request, beside its objects: upstream's AdmissionRequest.
import { type DeleteOptions, groupVersion, type Resource } from '@wherry/api';
import type { UserInfo } from '../../auth/user.ts';
import type { Asked, Telling } from './admission-request.ts';

export function requestFacts(telling: Telling, asked: Asked): object {
  const { attributes, asPut, subresource, name, namespace } = asked;
  const below = subresource === '' ? undefined : subresource;
  return {
    kind: kindOf(telling.kind),
    resource: resourceOf(telling.served.resource),
    subResource: below,
    requestKind: kindOf(asPut.kind),
    requestResource: resourceOf(asPut.served.resource),
    requestSubResource: below,
    name: name || undefined,
    namespace: namespace || undefined,
    operation: attributes.operation,
    userInfo: userInfo(attributes.user),
  };
}

const kindOf = ({ group, version, kind }: Telling['kind']) => ({ group, version, kind });
const resourceOf = ({ group, version, resource }: Resource) => ({ group, version, resource });

function userInfo({ name, uid, groups, extra }: UserInfo): object {
  return {
    username: name,
    uid: uid || undefined,
    groups: groups.length === 0 ? undefined : groups,
    extra: Object.keys(extra).length === 0 ? undefined : extra,
  };
}

/** Options of what is done, not of what was asked: a patch that makes an object has CreateOptions. */
export function optionsOf({ attributes, from }: Asked): object | undefined {
  const { operation, deleteOptions } = attributes;
  const type = { apiVersion: groupVersion({ group: 'meta.k8s.io', version: 'v1' }) };
  switch (operation) {
    case 'CONNECT':
      return undefined;
    case 'DELETE':
      return { ...deleteOptions, kind: 'DeleteOptions', ...type } satisfies DeleteOptions;
    default: {
      const dryRun = from.query.getAll('dryRun').filter((value) => value !== '');
      return {
        kind: operation === 'CREATE' ? 'CreateOptions' : 'UpdateOptions',
        ...type,
        dryRun: dryRun.length === 0 ? undefined : dryRun,
        fieldManager: from.query.get('fieldManager') || undefined,
        fieldValidation: from.query.get('fieldValidation') || undefined,
      };
    }
  }
}
