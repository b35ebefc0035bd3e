// The strategy of one version of a custom resource, derived from its schema.
// Upstream: k8s.io/apiextensions-apiserver/pkg/registry/customresource/strategy.go;
// k8s.io/apiextensions-apiserver/pkg/registry/customresource/status_strategy.go.
import {
  type ApiObject,
  type CustomResourceDefinitionVersion,
  type FieldError,
  quote,
  valuesAtPath,
} from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import { withAllOldMetadata } from '../../strategy/old-metadata.ts';
import type { Strategy, UpdateStrategy } from '../../strategy/strategy.ts';
import { isQualifiedFinalizer } from '../../validation/finalizers.ts';
import { compileRuleTree, type RuleNode, rulesNotChecked, validateRules } from '../schema/cel-validation.ts';
import {
  validateEmbeddedMetadata,
  validateEmbeddedResources,
  validateListTypes,
} from '../schema/extension-validation.ts';
import type { StructuralSchema } from '../schema/structural.ts';
import { validateValue } from '../schema/value-validation.ts';
import { customColumns } from './columns.ts';
import { parseScaleFields, type ScaleFields, validateReplicas, validateSelector } from './scale.ts';

export function customResourceStrategy(
  version: CustomResourceDefinitionVersion,
  structure: StructuralSchema,
): Strategy {
  const scale = parseScaleFields(version);
  const cel = celValidator(structure);
  const validate = (object: ApiObject, old?: ApiObject): FieldError[] => {
    const errors: FieldError[] = [];
    // The old object has been converted to this version, so its type cannot excuse that of the new one.
    const before = old && { ...asJson(old), apiVersion: null, kind: null };
    validateValue(errors, structure, asJson(object), '', before);
    if (scale !== undefined) {
      validateReplicas(errors, scale.specReplicas, object);
      validateReplicas(errors, scale.statusReplicas, object);
    }
    validateEmbeddedResources(errors, structure, asJson(object));
    validateRatcheting(errors, object, old, (found, each) => {
      validateSelector(found, scale?.selector, each);
      validateEmbeddedMetadata(found, structure, asJson(each));
    });
    validateRatcheting(errors, object, old, (found, each) => validateListTypes(found, structure, asJson(each)));
    return errors;
  };
  return {
    generation: true,
    allowUnqualifiedFinalizers: true,
    allowUnconditionalUpdate: false,
    prepareForCreate: (object) => object,
    prepareForUpdate: (next) => next,
    validate: (object) => {
      const errors = validate(object);
      cel.validate(errors, object);
      return errors;
    },
    validateUpdate: (next, old) => {
      const errors = validate(next, old);
      cel.validate(errors, next, old);
      return errors;
    },
    warnings: (object, old) => [...finalizerWarnings(object, old), ...cel.warningsFor(object)],
    subresources: { status: statusStrategy(scale, structure, cel) },
    fieldSelectors: selectableFields(version),
    columns: customColumns(version.additionalPrinterColumns),
  };
}

function finalizerWarnings({ metadata }: ApiObject, old: ApiObject | undefined): readonly string[] {
  const known = old?.metadata?.finalizers ?? [];
  const added = (metadata?.finalizers ?? []).filter(
    (finalizer) => !known.includes(finalizer) && !isQualifiedFinalizer(finalizer),
  );
  return added.toSorted().map((finalizer) => {
    const name = finalizer.includes('.') ? 'name including a path (/)' : 'name';
    const advice = `prefer a domain-qualified finalizer ${name} to avoid accidental conflicts with other finalizer writers`;
    return `metadata.finalizers: ${quote(finalizer)}: ${advice}`;
  });
}

interface CelValidator {
  validate(errors: FieldError[], next: ApiObject, old?: ApiObject): void;
  /** The ratcheted errors from the validation of this object. */
  warningsFor(object: ApiObject): readonly string[];
}

function celValidator({ schema }: StructuralSchema): CelValidator {
  // Compiled on the first write, because a cluster has many CRDs and writes objects of few.
  let compiled: { readonly tree: RuleNode | undefined } | undefined;
  const warningsByObject = new WeakMap<ApiObject, readonly string[]>();
  return {
    validate: (errors, next, old) => {
      compiled ??= { tree: compileRuleTree(schema, true) };
      if (compiled.tree === undefined) {
        return;
      }
      const warnings: string[] = [];
      // The registry reports the missing name. Like other missing fields, it prevents the evaluation of rules.
      if (!next.metadata?.name) {
        errors.push(rulesNotChecked);
        return;
      }
      validateRules(errors, compiled.tree, asJson(next), old && asJson(old), warnings);
      if (warnings.length > 0) {
        warningsByObject.set(next, warnings);
      }
    },
    warningsFor: (object) => warningsByObject.get(object) ?? [],
  };
}

function statusStrategy(
  scale: ScaleFields | undefined,
  structure: StructuralSchema,
  cel: CelValidator,
): UpdateStrategy {
  const status = structure.properties.get('status');
  return {
    prepareForUpdate: withAllOldMetadata,
    validateUpdate: (next, old) => {
      const errors: FieldError[] = [];
      const value = asJson(next)['status'];
      if (status !== undefined && value !== undefined) {
        validateValue(errors, status, value, 'status', asJson(old)['status']);
      }
      if (scale !== undefined) {
        validateReplicas(errors, scale.statusReplicas, next);
      }
      validateRatcheting(errors, next, old, (found, each) => validateSelector(found, scale?.selector, each));
      validateRatcheting(errors, next, old, (found, each) => validateListTypes(found, structure, asJson(each)));
      cel.validate(errors, next, old);
      return errors;
    },
    warnings: cel.warningsFor,
  };
}

/** Appends the errors that `validate` finds, unless it finds any in the old object too. */
function validateRatcheting(
  errors: FieldError[],
  next: ApiObject,
  old: ApiObject | undefined,
  validate: (errors: FieldError[], object: ApiObject) => void,
): void {
  const found: FieldError[] = [];
  validate(found, next);
  if (found.length === 0) {
    return;
  }
  const before: FieldError[] = [];
  if (old !== undefined) {
    validate(before, old);
  }
  if (before.length > 0) {
    return;
  }
  for (const error of found) {
    errors.push(error);
  }
}

function asJson(object: ApiObject): JsonObject {
  return object as unknown as JsonObject;
}

export function selectableFields(
  version: CustomResourceDefinitionVersion,
): Record<string, (object: ApiObject) => string> {
  const read = (jsonPath: string) => (object: ApiObject) => {
    // Validation admits only the names of fields between dots.
    const names = jsonPath.split('.').slice(1);
    const path = names.map((name) => ({ kind: 'field', name }) as const);
    const [value] = valuesAtPath(path, object);
    return value === undefined || value === null ? '' : String(value);
  };
  const fields = (version.selectableFields ?? []).map(({ jsonPath }) => [jsonPath.replace(/^\./, ''), read(jsonPath)]);
  return Object.fromEntries(fields);
}
