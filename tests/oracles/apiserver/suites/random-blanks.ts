// Random sequences of all kinds of writes, whose bodies have blanks at any depth. Only what they do is compared: the
// status code, the stored object and its owners. The other suites compare the wording of refusals.
import { hash } from 'node:crypto';
import { type Random, seededRandom } from '@wherry/daemon';
import { testSeed } from '../../../harness/seed.ts';
import { Blanks, branchTo, pick } from '../blanks.ts';
import { type Case, type Material, namespace, type PatientRequest, resourceOf, type Suite } from '../cases.ts';
import { mutated } from '../mutations.ts';
import { collectionPath } from '../resources.ts';
import type { Sample } from '../samples.ts';
import { removal } from './removal.ts';

const SEQUENCES_PER_SAMPLE = 30;
const WRITES_PER_SEQUENCE = 6;

/** Their names have a meaning, two of them cannot exist side by side, or an API server or its clock writes them too. */
const UNSUITED_KINDS = new Set([
  'APIService',
  'ClusterTrustBundle',
  'CustomResourceDefinition',
  'DeviceTaintRule',
  'FlowSchema',
  'IPAddress',
  'LimitRange',
  'Namespace',
  'PriorityLevelConfiguration',
  'ResourceQuota',
  'ServiceCIDR',
]);

export const randomBlanks: Suite = {
  // The first request for a custom resource starts its cache, without which it cannot be watched.
  *prepare(): Iterable<Case> {
    const path = `/apis/oracle.example.com/v1/namespaces/${namespace}/boxes?labelSelector=none`;
    yield { name: 'boxes are served', steps: [{ method: 'GET', path, until: 200 }], view: (list) => list.kind };
  },
  *cases(material: Material): Iterable<Case> {
    for (const sample of suitedSamples(material)) {
      for (let index = 0; index < SEQUENCES_PER_SAMPLE; index++) {
        yield sequenceOf(material, sample, index);
      }
    }
  },
};

export function suitedSamples(material: Material): readonly Sample[] {
  return material.samples
    .filter((sample) => !UNSUITED_KINDS.has(sample.kind) && resourceOf(material, sample).verbs.includes('patch'))
    .map((sample) => JSON.parse(JSON.stringify(sample, withoutAllocations)))
    .map((sample) => ({ ...sample, metadata: { labels: { app: 'web' }, ...sample.metadata } }));
}

/** Only one Service can have a given address or node port. */
function withoutAllocations(name: string, value: unknown): unknown {
  return ['clusterIP', 'nodePort', 'healthCheckNodePort'].includes(name) && value !== 'None' ? undefined : value;
}

/** Each sequence has a generator of its own, so that it is the same when it runs alone. */
export function randomFor(name: string): Random {
  return seededRandom(hash('sha256', `${testSeed()} ${name}`, 'buffer').readUInt32BE());
}

function sequenceOf(material: Material, sample: Sample, index: number): Case {
  const title = `${sample.apiVersion} ${sample.kind} ${sample.metadata.name} ${index}`;
  const name = `blank-${hash('sha256', title).slice(0, 8)}`;
  const random = randomFor(title);
  const collection = collectionPath(resourceOf(material, sample), namespace);
  const path = `${collection}/${name}`;
  const object = { ...sample, metadata: { ...sample.metadata, name } };
  const writes = new Writes(random, new Blanks(random, material.schemas, sample), object, path);
  const create = { method: 'POST', path: `${collection}?fieldManager=creator`, body: object };
  const steps = [
    random.next() < 0.5 ? create : patch(`${path}?fieldManager=one`, 'apply-patch+yaml', object),
    ...Array.from({ length: WRITES_PER_SEQUENCE }, () => writes.draw()),
  ];
  return { name: title, steps, after: removal(path), isRandom: true };
}

function patch(path: string, type: string, body: object): PatientRequest {
  return { method: 'PATCH', path, body, headers: { 'content-type': `application/${type}` } };
}

/** Draws the writes to one object. */
class Writes {
  readonly #random: Random;
  readonly #blanks: Blanks;
  readonly #object: Sample;
  readonly #path: string;

  constructor(random: Random, blanks: Blanks, object: Sample, path: string) {
    this.#random = random;
    this.#blanks = blanks;
    this.#object = object;
    this.#path = path;
  }

  draw(): PatientRequest {
    const type = pick(this.#random, ['strategic', 'strategic', 'merge', 'json', 'apply', 'apply', 'apply', 'update']);
    const path = `${this.#path}?fieldManager=${type}`;
    if (type === 'apply') {
      return this.#apply();
    }
    if (type === 'json') {
      return patch(path, 'json-patch+json', [this.#operation()]);
    }
    if (type === 'update') {
      return {
        method: 'PUT',
        path,
        body: this.#blanks.scatter(this.#object, 2),
        revisionOf: this.#path,
      };
    }
    return patch(path, type === 'merge' ? 'merge-patch+json' : 'strategic-merge-patch+json', this.#body());
  }

  #apply(): PatientRequest {
    const { apiVersion, kind, metadata } = this.#object;
    const part = this.#body();
    const body = { apiVersion, kind, ...part, metadata: { ...part.metadata, name: metadata.name } };
    const manager = pick(this.#random, ['one', 'one', 'two', 'three']);
    const force = this.#random.next() < 0.6;
    return patch(`${this.#path}?fieldManager=${manager}&force=${force}`, 'apply-patch+yaml', body);
  }

  /** The whole object with some blanks, or only the branch that has one. */
  #body(): Partial<Sample> {
    if (this.#random.next() < 0.5) {
      return this.#blanks.scatter(this.#object, 3);
    }
    const blank = this.#blanks.draw(this.#object);
    return branchTo(mutated(this.#object, blank), blank.path) as object;
  }

  /** Sets a blank, or a value that holds one. */
  #operation(): object {
    const blank = this.#blanks.draw(this.#object);
    const depthMin = blank.path[0] === 'metadata' ? 2 : 1;
    const steps = blank.path.slice(0, Math.max(depthMin, blank.path.length - this.#random.integer(3)));
    const value = steps.reduce((parent, step) => parent?.[step], mutated(this.#object, blank));
    const path = steps.map((step) => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
    const op = pick(this.#random, ['add', 'replace', 'replace']);
    return { op: value === undefined ? 'remove' : op, path, value };
  }
}
