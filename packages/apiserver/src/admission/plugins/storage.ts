// Upstream: plugin/pkg/admission/storage.
import {
  claimClass,
  compareQuantities,
  defaultClassName,
  forbidden,
  hasClaimClass,
  type Ingress,
  type PersistentVolumeClaim,
  resources,
} from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionPlugin, isCreate } from '../chain.ts';

/** Gives the default StorageClass to claims that name none. */
export function defaultStorageClass(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'DefaultStorageClass',
    resources: ['/persistentvolumeclaims'],
    admit(attributes, object) {
      const claim = object as PersistentVolumeClaim;
      if (!isCreate(attributes) || hasClaimClass(claim)) {
        return claim;
      }
      const found = defaultClassName('StorageClass', reader.all(resources.storageclasses));
      return found === undefined ? claim : { ...claim, spec: { ...claim.spec, storageClassName: found } };
    },
  };
}

/** Gives the default IngressClass to Ingresses that name none. */
export function defaultIngressClass(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'DefaultIngressClass',
    resources: ['networking.k8s.io/ingresses'],
    admit(attributes, object) {
      const ingress = object as Ingress;
      const isSet = ingress.spec?.ingressClassName ?? ingress.metadata?.annotations?.['kubernetes.io/ingress.class'];
      if (!isCreate(attributes) || isSet !== undefined) {
        return ingress;
      }
      const found = defaultClassName('IngressClass', reader.all(resources.ingressclasses));
      return found === undefined ? ingress : { ...ingress, spec: { ...ingress.spec, ingressClassName: found } };
    },
  };
}

const protections: Readonly<Record<string, string>> = {
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
  persistentvolumes: 'kubernetes.io/pv-protection',
};

/** Adds the finalizers that keep claims and volumes from being deleted while in use. */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  resources: ['/persistentvolumeclaims', '/persistentvolumes'],
  admit({ operation, subresource, storedKind }, object) {
    const finalizer = ownValue(protections, storedKind.resource);
    const finalizers = object.metadata?.finalizers ?? [];
    if (operation !== 'CREATE' || subresource !== '' || finalizer === undefined || finalizers.includes(finalizer)) {
      return object;
    }
    return { ...object, metadata: { ...object.metadata, finalizers: [...finalizers, finalizer] } };
  },
};

/** Allows expanding a claim only if its StorageClass has allowVolumeExpansion. */
export function persistentVolumeClaimResize(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'PersistentVolumeClaimResize',
    resources: ['/persistentvolumeclaims'],
    validate({ operation, subresource, object, old, storedKind, name }) {
      const next = object as PersistentVolumeClaim;
      const before = old as PersistentVolumeClaim | undefined;
      if (operation !== 'UPDATE' || subresource !== '' || before === undefined || !grows(next, before)) {
        return;
      }
      if (before.status?.phase !== 'Bound') {
        throw forbidden(storedKind, name, 'Only bound persistent volume claims can be expanded');
      }
      const className = claimClass(next);
      const found = className === claimClass(before) ? reader.read(resources.storageclasses, '', className) : undefined;
      if (found?.allowVolumeExpansion !== true) {
        throw forbidden(
          storedKind,
          name,
          'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
        );
      }
    },
  };
}

function grows(next: PersistentVolumeClaim, old: PersistentVolumeClaim): boolean {
  const size = next.spec?.resources?.requests?.['storage'] ?? '0';
  return compareQuantities(size, old.spec?.resources?.requests?.['storage'] ?? '0') > 0;
}
