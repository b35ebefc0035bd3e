// What each subresource may change: every field is written through it, and the stored objects are compared.
import type { ApiAnswer } from '../api-client.ts';
import { type Case, type Material, namespace, type PatientRequest, type Step, type Suite } from '../cases.ts';
import { filled } from '../mutations.ts';
import {
  comparisonOf,
  creation,
  owner,
  removalOf,
  SENT_TIME,
  SENT_UID,
  type Target,
  targetsOf,
} from './subresource-subjects.ts';

const patchTypes = {
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  json: 'application/json-patch+json',
  apply: 'application/apply-patch+yaml',
} as const;
type Way = 'put' | 'post' | keyof typeof patchTypes;

const SPEC_DEPTH = 3;

/** The metadata that no server refuses: it is either stored or dropped. */
function sentMetadata({ name, resource }: Target): object {
  const entry = {
    manager: 'sent',
    operation: 'Update',
    apiVersion: resource.apiVersion,
    time: SENT_TIME,
    fieldsType: 'FieldsV1',
    fieldsV1: { 'f:metadata': { 'f:labels': { 'f:kept': {} } } },
  };
  return {
    // Where a name must have a certain form, so must its prefix.
    generateName: name.includes('.') ? name : 'sent-',
    labels: { sent: 'yes', both: 'sent' },
    annotations: { sent: 'yes', both: 'sent' },
    finalizers: ['example.com/sent'],
    ownerReferences: [owner('sent')],
    generation: 77,
    creationTimestamp: SENT_TIME,
    selfLink: '/sent',
    managedFields: [entry],
  };
}

/** Each of these can make a server refuse the whole write, so each is sent in a write of its own. */
function riskyMetadata({ subresource, title }: Target): readonly object[] {
  // Only the stored ServiceAccount is compared, which no TokenRequest changes.
  if (subresource.kind === 'TokenRequest') {
    return [];
  }
  const identity = [{ uid: SENT_UID }, { name: 'other' }, { namespace: 'other' }, { resourceVersion: '1' }];
  // A pod can be bound only once, so a Binding gets only what must be refused.
  if (subresource.kind === 'Binding') {
    return identity;
  }
  if (subresource.kind === 'Eviction') {
    return [{ name: 'other' }, { namespace: 'other' }];
  }
  const others = [{ deletionTimestamp: SENT_TIME }, { deletionGracePeriodSeconds: 7 }, { labels: { 'bad key!': 'x' } }];
  // Upstream validates nothing of its own in these two updates. Wherry refuses the finalizer as in any other.
  const skipsValidation = /(CronJob status|StorageVersion itself)$/.test(title);
  return [...identity, ...others, ...(skipsValidation ? [] : [{ finalizers: ['unqualified'] }])];
}

/** For the gate: each subresource once, by PUT or POST, with all fields that can be sent together. */
export const subresourceWrites: Suite = suiteOf('whole', ['put', 'post'], (material, target, way) => [
  wholeWrite(material, target, way),
]);

/** The same by every kind of patch, then the metadata that may be refused, and then a write that removes fields. */
export const subresourcePatches: Suite = suiteOf(
  'each',
  ['put', 'post', 'merge', 'strategic', 'json', 'apply'],
  (material, target, way) => {
    const whole = wholeWrite(material, target, way);
    const risky = riskyMetadata(target).map((metadata) => write(material, target, way, metadata));
    const emptied = { labels: null, annotations: null, finalizers: null, ownerReferences: null, generateName: null };
    const removing = write(material, target, way, way === 'apply' ? {} : emptied, { status: undefined });
    return way === 'post' ? [...risky, whole] : [whole, ...risky, removing];
  },
);

function suiteOf(
  variant: string,
  ways: readonly Way[],
  writesOf: (material: Material, target: Target, way: Way) => readonly Step[],
): Suite {
  function* cases(material: Material): Iterable<Case> {
    for (const way of ways) {
      for (const target of targetsOf(material, `${variant}-${way}`)) {
        if (!takes(target, way)) {
          continue;
        }
        const read = { method: 'GET', path: target.path };
        const steps = [creation(target), ...writesOf(material, target, way).flatMap((step) => [step, read])];
        yield { name: `${target.title} by ${way}`, before: removalOf(target), steps, ...comparisonOf(target) };
      }
    }
  }
  return {
    cases,
    *cleanUp(material: Material): Iterable<Case> {
      for (const { before, name } of cases(material)) {
        yield { name, before, steps: [] };
      }
    },
  };
}

function takes({ resource, subresource }: Target, way: Way): boolean {
  if (way === 'post') {
    return subresource.name !== '' && subresource.verbs.includes('create');
  }
  if (way === 'put') {
    return subresource.verbs.includes('update');
  }
  // Custom resources take no strategic patch, and upstream fails on an apply to their Scale.
  if (resource.kind === 'Box' && (way === 'strategic' || (way === 'apply' && subresource.name === 'scale'))) {
    return false;
  }
  return subresource.verbs.includes('patch');
}

/** The official server must accept it: a refusal by both would show nothing. */
function wholeWrite(material: Material, target: Target, way: Way): Step {
  const metadata = sentMetadata(target);
  const step = write(material, target, way, way === 'apply' ? { ...metadata, managedFields: undefined } : metadata);
  return (answers) => ({ ...step(answers), expects: way === 'post' ? 201 : 200 });
}

function write(material: Material, target: Target, way: Way, metadata: object, replaced: object = {}) {
  return (answers: readonly ApiAnswer[]): PatientRequest => {
    // Only the official server writes null for what is not set, and both must get the same request.
    const created = JSON.parse(String(answers[0]?.body), (_key, value) => value ?? undefined);
    const identity = { name: target.name, namespace: target.resource.namespaced ? namespace : undefined };
    const content = contentOf(material, target, created.spec);
    const body = { ...content, ...replaced, metadata: { ...identity, ...metadata } };
    const path = `${target.writePath}?fieldManager=writer`;
    if (way === 'post') {
      return { method: 'POST', path, body };
    }
    if (way === 'put') {
      const isOfRevision = 'resourceVersion' in metadata || 'uid' in metadata;
      return { method: 'PUT', path, body, revisionOf: isOfRevision ? undefined : target.path };
    }
    const headers = { 'content-type': patchTypes[way] };
    if (way === 'apply') {
      return { method: 'PATCH', path: `${path}&force=true`, headers, body };
    }
    return { method: 'PATCH', path, headers, body: way === 'json' ? operationsOf(body) : body };
  };
}

function operationsOf({ metadata, spec, status }): object {
  const fields = Object.entries(metadata).map(([name, value]) => [`/metadata/${name}`, value]);
  const present = [...fields, ['/spec', spec], ['/status', status]].filter(([, value]) => value !== undefined);
  return present.map(([path, value]) => ({ op: 'add', path, value }));
}

/**
 * Everything but the metadata.
 * @throws Error for a subresource of an unknown kind
 */
function contentOf({ schemas }: Material, { resource, subject, subresource, title }: Target, created: object): object {
  const { apiVersion, kind } = resource;
  if (subresource.kind !== kind) {
    const content = otherKinds[subresource.kind];
    if (content === undefined) {
      throw new Error(`No case writes the ${subresource.kind} of ${title}`);
    }
    return { kind: subresource.kind, ...content };
  }
  const change = subject.changes?.[subresource.name];
  if (change !== undefined || subresource.name === '') {
    // Upstream cannot merge the `extra` of a signing request strategically.
    return { apiVersion, kind, spec: { ...created, ...change, extra: undefined }, status: subject.status };
  }
  // This subresource is not meant to take any of the spec, so its values need not be valid.
  const { spec } = schemas.resolve(schemas.ofKind(apiVersion, kind)).properties;
  return { apiVersion, kind, spec: filled(schemas, spec, SPEC_DEPTH), status: subject.status };
}

const otherKinds = {
  Scale: { apiVersion: 'autoscaling/v1', spec: { replicas: 5 }, status: { replicas: 6, selector: 'sent=yes' } },
  Binding: { apiVersion: 'v1', target: { apiVersion: 'v1', kind: 'Node', name: 'sent', namespace: 'n', uid: 'u' } },
  Eviction: { apiVersion: 'policy/v1', deleteOptions: { gracePeriodSeconds: 7, propagationPolicy: 'Foreground' } },
  TokenRequest: { apiVersion: 'authentication.k8s.io/v1', spec: { audiences: ['sent'], expirationSeconds: 700 } },
};
