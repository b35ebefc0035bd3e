// Upstream: k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go.
import { type ApiObject, forbidden, isBeingDeleted, type Namespace, resources, StatusError } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, type AdmissionPlugin, displayName } from '../chain.ts';

const immortal = new Set(['default', 'kube-system', 'kube-public']);

/** Rejects writes in a missing namespace, creates in a terminating one, and the deletion of three system namespaces. */
export function namespaceLifecycle(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'NamespaceLifecycle',
    admit(attributes, object) {
      const { operation, storedKind, namespace } = attributes;
      if (namespace === '' || !storedKind.namespaced || (operation !== 'CREATE' && operation !== 'UPDATE')) {
        return object;
      }
      const cached = reader.read(resources.namespaces, '', namespace);
      if (cached !== undefined) {
        return unlessTerminating(attributes, cached, object);
      }
      // The cache may not have seen a namespace that was just created.
      return reader
        .readExisting(resources.namespaces, '', namespace)
        .then((found) => unlessTerminating(attributes, found, object));
    },
    validate({ operation, storedKind, name }) {
      if (
        operation === 'DELETE' &&
        storedKind.group === '' &&
        storedKind.resource === 'namespaces' &&
        immortal.has(name)
      ) {
        throw forbidden(storedKind, name, 'this namespace may not be deleted');
      }
    },
  };
}

function unlessTerminating(attributes: AdmissionAttributes, namespace: Namespace, object: ApiObject): ApiObject {
  if (attributes.operation !== 'CREATE') {
    return object;
  }
  if (namespace.status?.phase === 'Terminating' || isBeingDeleted(namespace)) {
    throw terminating(attributes);
  }
  return object;
}

function terminating(attributes: AdmissionAttributes): StatusError {
  const { storedKind, namespace } = attributes;
  const base = forbidden(
    storedKind,
    displayName(attributes),
    `unable to create new content in namespace ${namespace} because it is being terminated`,
  );
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  };
  return new StatusError({ ...base.status, details: { ...base.status.details, causes: [cause] } });
}
