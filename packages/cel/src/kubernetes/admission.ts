// Upstream: k8s.io/apiserver/pkg/admission/plugin/cel/compile.go.
import { type Compiled, compileError, type Environment } from '../program/environment.ts';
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

/** The variable `request`: an AdmissionRequest without its objects, which are separate variables. */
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

/** The variable `namespaceObject`: the fields of a Namespace that expressions may read. */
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
  /**
   * The type of `object` and `oldObject`.
   * @default dyn
   */
  readonly object?: Type;
  /** Declares `params`. */
  readonly params?: Type;
  /** Declares `authorizer`. */
  readonly authorizer?: boolean;
  /** Declares `variables`, with the types of those that precede this expression. */
  readonly variables?: ReadonlyMap<string, Type> | undefined;
  /** Declares what mutations need: `Object{…}`, `JSONPatch{…}` and `jsonpatch.escapeKey`. */
  readonly isMutation?: boolean;
}

/** The environment of admission policies and of webhooks' match conditions. */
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

/** Compiles an expression and checks that its type is one of `expected`. An empty list accepts any type. */
export function compileTo(environment: Environment, source: string, expected: readonly Type[]): Compiled {
  const compiled = environment.compile(source);
  if ('error' in compiled) {
    return compiled;
  }
  const { type } = compiled.program;
  if (expected.length === 0 || expected.some((candidate) => sameType(candidate, type))) {
    return compiled;
  }
  const names = expected.map(declaredName);
  const description = names.length === 1 ? names[0] : `one of [${names.join(' ')}]`;
  const issues = `must evaluate to ${description} but got ${declaredName(type)}`;
  return compileError(issues, issues);
}
