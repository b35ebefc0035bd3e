// Upstream: pkg/registry/core/namespace/strategy.go; pkg/apis/core/validation/validation.go, ValidateNamespace.

import type { Namespace } from '@wherry/api';
import { pick } from '@wherry/formats';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { type ErrorList, invalid } from '../validation/errors.ts';
import { validateWith } from '../validation/fields.ts';
import { isQualifiedFinalizer } from '../validation/finalizers.ts';
import { asPrefix, dns1123Label, qualifiedName } from '../validation/names.ts';

/** Keeps a namespace until its contents are deleted. */
export const NAMESPACE_FINALIZER = 'kubernetes';
export const NAMESPACE_NAME_LABEL = 'kubernetes.io/metadata.name';

export const namespaceStrategy = defineStrategy<Namespace>({
  validateName: asPrefix(dns1123Label),
  prepareForCreate: (namespace) => {
    const finalizers = namespace.spec?.finalizers ?? [];
    return {
      ...withNameLabel(namespace),
      spec: {
        ...namespace.spec,
        finalizers: finalizers.includes(NAMESPACE_FINALIZER) ? finalizers : [...finalizers, NAMESPACE_FINALIZER],
      },
      status: { phase: 'Active' },
    };
  },
  prepareForUpdate: (next, old) => {
    const { finalizers: _finalizers, ...spec } = next.spec ?? {};
    return { ...withNameLabel(next), spec: { ...spec, ...pick(old.spec ?? {}, 'finalizers') } };
  },
  validateCreate: (errors, namespace) => {
    for (const finalizer of namespace.spec?.finalizers ?? []) {
      validateFinalizer(errors, finalizer, 'spec.finalizers');
    }
  },
  validateStatus: (errors, next) => {
    const phase = next.status?.phase;
    const isTerminating = next.metadata?.deletionTimestamp !== undefined;
    if (!isTerminating && phase !== 'Active') {
      errors.push(invalid('status.Phase', phase, "may only be 'Active' if `deletionTimestamp` is empty"));
    } else if (isTerminating && phase !== 'Terminating') {
      errors.push(invalid('status.Phase', phase, "may only be 'Terminating' if `deletionTimestamp` is not empty"));
    }
  },
  subresources: {
    finalize: {
      prepareForUpdate: (next, old) => ({ ...next, ...pick(old, 'status') }),
      validateChange: (errors, next) => {
        for (const [index, finalizer] of (next.spec?.finalizers ?? []).entries()) {
          validateFinalizer(errors, finalizer, `spec.finalizers[${index}]`);
        }
      },
    },
  },
  fieldSelectors: { 'status.phase': (namespace) => namespace.status?.phase ?? '' },
  columns: [nameColumn, text('Status', (namespace) => namespace.status?.phase ?? ''), ageColumn],
});

/** Every namespace has its name as a label, so that a namespace selector can select it by name. */
function withNameLabel(namespace: Namespace): Namespace {
  const name = namespace.metadata?.name;
  if (name === undefined || namespace.metadata?.labels?.[NAMESPACE_NAME_LABEL] === name) {
    return namespace;
  }
  const labels = { ...namespace.metadata?.labels, [NAMESPACE_NAME_LABEL]: name };
  return { ...namespace, metadata: { ...namespace.metadata, labels } };
}

function validateFinalizer(errors: ErrorList, finalizer: string, path: string): void {
  validateWith(errors, qualifiedName, finalizer, path);
  if (!isQualifiedFinalizer(finalizer)) {
    const detail = 'name is neither a standard finalizer name nor is it fully qualified';
    errors.push(invalid(path, finalizer, detail));
  }
}
