// The entry point for the kubelet, which validates the pods that reach it without an API server.
import type { FieldError, Pod } from '@wherry/api';
import { type ErrorList, withErrorLimit } from '../../validation/errors.ts';
import { validateAnnotations, validateLabels, validateWith } from '../../validation/fields.ts';
import { dns1123Label, dns1123Subdomain } from '../../validation/names.ts';
import { validateNewPod } from '../pod/validation.ts';

/** @param pod with its defaults */
export function staticPodErrors(pod: Pod): readonly FieldError[] {
  return withErrorLimit(() => {
    const { name = '', namespace = '', labels, annotations } = pod.metadata ?? {};
    const errors: ErrorList = [];
    validateWith(errors, dns1123Subdomain, name, 'metadata.name');
    validateWith(errors, dns1123Label, namespace, 'metadata.namespace');
    validateLabels(errors, labels, 'metadata.labels');
    validateAnnotations(errors, annotations, 'metadata.annotations');
    validateNewPod(errors, pod);
    return errors;
  });
}
