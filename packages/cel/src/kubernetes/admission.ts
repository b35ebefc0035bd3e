import type { Compiled, Environment } from '../program/environment.ts';
import {
  BOOL,
  DYN,
  declaredName,
  INT,
  listOf,
  mapOf,
  objectType,
  STRING,
  sameType,
  TIMESTAMP,
  type Type,
} from '../types/type.ts';
import { AUTHORIZER_TYPES } from './authorizer.ts';
import { kubernetesEnvironment } from './environment.ts';
import { mutationFunctions, mutationObjects } from './mutation.ts';

const LABELS = mapOf(STRING, STRING);
const KIND = objectType('kubernetes.GroupVersionKind', { group: STRING, version: STRING, kind: STRING });
const RESOURCE = objectType('kubernetes.GroupVersionResource', { group: STRING, version: STRING, resource: STRING });

/** The variable `request`: an AdmissionRequest without its objects, which have variables of their own. */
const REQUEST = objectType('kubernetes.AdmissionRequest', {
  kind: KIND,
  resource: RESOURCE,
  subResource: STRING,
  requestKind: KIND,
  requestResource: RESOURCE,
  requestSubResource: STRING,
  name: STRING,
  namespace: STRING,
  operation: STRING,
  userInfo: objectType('kubernetes.UserInfo', {
    username: STRING,
    uid: STRING,
    groups: listOf(STRING),
    extra: mapOf(STRING, listOf(STRING)),
  }),
  dryRun: BOOL,
  options: DYN,
});

/** The variable `namespaceObject`: what of a Namespace may decide. */
const NAMESPACE = objectType('kubernetes.Namespace', {
  metadata: objectType('kubernetes.NamespaceMetadata', {
    name: STRING,
    generateName: STRING,
    namespace: STRING,
    labels: LABELS,
    annotations: LABELS,
    UID: STRING,
    creationTimestamp: TIMESTAMP,
    deletionGracePeriodSeconds: INT,
    deletionTimestamp: TIMESTAMP,
    generation: INT,
    resourceVersion: STRING,
    finalizers: listOf(STRING),
  }),
  spec: objectType('kubernetes.NamespaceSpec', { finalizers: listOf(STRING) }),
  status: objectType('kubernetes.NamespaceStatus', {
    phase: STRING,
    conditions: listOf(
      objectType('kubernetes.NamespaceCondition', {
        status: STRING,
        type: STRING,
        lastTransitionTime: TIMESTAMP,
        message: STRING,
        reason: STRING,
      }),
    ),
  }),
});

export interface AdmissionVariables {
  /** Of `object` and `oldObject`; whatever they are if not said. */
  readonly object?: Type;
  /** Declares `params`. */
  readonly params?: Type;
  /** Declares `authorizer`. */
  readonly authorizer?: boolean;
  /** Declares `variables`, with what the names before this one were found to be. */
  readonly variables?: ReadonlyMap<string, Type> | undefined;
  /** Adds what mutations are made of: `Object{…}`, `JSONPatch{…}` and `jsonpatch.escapeKey`. */
  readonly isMutation?: boolean;
}

/** Where expressions judge requests: admission policies, and conditions of webhooks. */
export function admissionEnvironment({
  object = DYN,
  params,
  authorizer,
  variables,
  isMutation,
}: AdmissionVariables): Environment {
  const declared = {
    object,
    oldObject: object,
    request: REQUEST,
    namespaceObject: NAMESPACE,
    ...(params === undefined ? {} : { params }),
    ...(authorizer === true ? AUTHORIZER_TYPES : {}),
    ...(variables === undefined ? {} : { variables: objectType('kubernetes.variables', variables) }),
  };
  return kubernetesEnvironment(
    declared,
    isMutation === true ? { objects: mutationObjects, functions: mutationFunctions } : {},
  );
}

/** A program of one of the types that are wanted there, or upstream's reason why there is none. */
export function compileTo(environment: Environment, source: string, wanted: readonly Type[]): Compiled {
  const compiled = environment.compile(source);
  if ('refusal' in compiled) return compiled;
  const { type } = compiled.program;
  if (wanted.length === 0 || wanted.some((one) => sameType(one, type))) return compiled;
  const names = wanted.map(declaredName);
  const what = names.length === 1 ? names[0] : `one of [${names.join(' ')}]`;
  const issues = `must evaluate to ${what} but got ${declaredName(type)}`;
  return { refusal: issues, issues };
}
