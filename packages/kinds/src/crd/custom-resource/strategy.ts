// What a schema makes of a custom kind: the strategy of one version.
import {
  type ApiObject,
  type CustomResourceDefinitionVersion,
  type FieldError,
  type JsonPath,
  parseJsonPath,
  valuesAtPath,
} from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import type { Strategy, UpdateStrategy } from '../../strategy/strategy.ts';
import { isQualifiedFinalizer } from '../../validation/finalizers.ts';
import { checkRules, type RuledPlace, ruledPlace, rulesNotChecked } from '../schema/cel-validation.ts';
import { checkEmbedded, checkRepeated } from '../schema/extension-validation.ts';
import type { StructuralSchema } from '../schema/structural.ts';
import { checkValue } from '../schema/value-validation.ts';
import { customColumns } from './columns.ts';
import { checkReplicas, parseScaleFields, type ScaleFields } from './scale.ts';

export function customResourceStrategy(
  version: CustomResourceDefinitionVersion,
  structure: StructuralSchema,
): Strategy {
  const scale = parseScaleFields(version);
  const rules = rulesOf(structure);
  const check = (object: ApiObject, old?: ApiObject): FieldError[] => {
    const findings: FieldError[] = [];
    checkValue(findings, structure, asJson(object), '', old && asJson(old));
    if (scale !== undefined) {
      checkReplicas(findings, scale.specReplicas, object);
      checkReplicas(findings, scale.statusReplicas, object);
    }
    checkEmbedded(findings, structure, asJson(object));
    return findings;
  };
  return {
    generation: true,
    allowUnqualifiedFinalizers: true,
    allowUnconditionalUpdate: false,
    prepareForCreate: (object) => object,
    prepareForUpdate: (next) => next,
    validate: (object) => {
      const findings = check(object);
      checkRepeated(findings, structure, asJson(object));
      rules.check(findings, object);
      return findings;
    },
    validateUpdate: (next, old) => {
      const findings = check(next, old);
      // What was repeated before there was a rule against it may stay.
      checkIfNew(findings, structure, next, old);
      rules.check(findings, next, old);
      return findings;
    },
    warnings: (object, old) => [...finalizerWarnings(object, old), ...rules.warningsOf(object)],
    subresources: { status: statusStrategy(scale, structure, rules) },
    fieldSelectors: selectableFields(version),
    columns: customColumns(version.additionalPrinterColumns),
  };
}

function finalizerWarnings({ metadata }: ApiObject, old: ApiObject | undefined): readonly string[] {
  const known = old?.metadata?.finalizers ?? [];
  const added = (metadata?.finalizers ?? []).filter(
    (finalizer) => !known.includes(finalizer) && !isQualifiedFinalizer(finalizer),
  );
  const advice = 'prefer a domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers';
  return added.map((finalizer) => `metadata.finalizers: ${JSON.stringify(finalizer)}: ${advice}`);
}

interface Rules {
  check(findings: FieldError[], next: ApiObject, old?: ApiObject): void;
  /** What is wrong with an object that was checked, but was so before. */
  warningsOf(object: ApiObject): readonly string[];
}

function rulesOf({ schema }: StructuralSchema): Rules {
  // Many definitions are there, few of their objects are written: expressions are compiled when the first one is.
  let compiled: { readonly place: RuledPlace | undefined } | undefined;
  const warned = new WeakMap<ApiObject, readonly string[]>();
  return {
    check: (findings, next, old) => {
      compiled ??= { place: ruledPlace(schema, true) };
      if (compiled.place === undefined) return;
      const warnings: string[] = [];
      // What it lacks is told by the registry, and stands in the way of rules as well.
      if (!next.metadata?.name) {
        findings.push(rulesNotChecked);
        return;
      }
      checkRules(findings, compiled.place, asJson(next), old && asJson(old), warnings);
      if (warnings.length > 0) warned.set(next, warnings);
    },
    warningsOf: (object) => warned.get(object) ?? [],
  };
}

function statusStrategy(scale: ScaleFields | undefined, structure: StructuralSchema, rules: Rules): UpdateStrategy {
  const status = structure.properties.get('status');
  return {
    // A write of the status changes nothing else, not even labels.
    prepareForUpdate: (next, old) => {
      const { managedFields, resourceVersion } = next.metadata ?? {};
      const { managedFields: _managed, resourceVersion: _revision, ...metadata } = old.metadata ?? {};
      const kept = {
        ...metadata,
        ...(managedFields === undefined ? {} : { managedFields }),
        ...(resourceVersion === undefined ? {} : { resourceVersion }),
      };
      return { ...next, metadata: kept };
    },
    validateUpdate: (next, old) => {
      const findings: FieldError[] = [];
      const value = asJson(next)['status'];
      if (status !== undefined && value !== undefined) {
        checkValue(findings, status, value, 'status', asJson(old)['status']);
      }
      if (scale !== undefined) checkReplicas(findings, scale.statusReplicas, next);
      checkEmbedded(findings, structure, asJson(next));
      checkIfNew(findings, structure, next, old);
      rules.check(findings, next, old);
      return findings;
    },
  };
}

function checkIfNew(findings: FieldError[], structure: StructuralSchema, next: ApiObject, old: ApiObject): void {
  const found: FieldError[] = [];
  checkRepeated(found, structure, asJson(next));
  if (found.length === 0) return;
  const before: FieldError[] = [];
  checkRepeated(before, structure, asJson(old));
  if (before.length === 0) findings.push(...found);
}

function asJson(object: ApiObject): JsonObject {
  return object as unknown as JsonObject;
}

export function selectableFields(
  version: CustomResourceDefinitionVersion,
): Record<string, (object: ApiObject) => string> {
  const read = (path: JsonPath) => (object: ApiObject) => {
    const [value] = valuesAtPath(path, object);
    return value === undefined || value === null ? '' : String(value);
  };
  const fields = (version.selectableFields ?? []).map(({ jsonPath }) => [
    jsonPath.replace(/^\./, ''),
    read(parseJsonPath(jsonPath)),
  ]);
  return Object.fromEntries(fields);
}
