import { type Case, type Material, namespace, resourceOf, type Step, type Suite } from '../cases.ts';
import { describeMutation, mutated, mutationsOf } from '../mutations.ts';
import { collectionPath } from '../resources.ts';
import type { Sample } from '../samples.ts';
import { claimVolumesView } from './claim-volumes.ts';
import { removal } from './removal.ts';

/**
 * Update validation: creates every sample, then updates it with one field changed at a time. No update is persisted.
 */
export const invalidUpdates: Suite = {
  *prepare(material: Material): Iterable<Case> {
    for (const sample of updatable(material)) {
      const path = collectionPath(resourceOf(material, sample), namespace);
      const body = standing(sample);
      const { name } = body.metadata;
      const steps = [{ method: 'POST', path, body }];
      yield { name: `${sample.kind} ${name}`, before: removal(`${path}/${name}`), steps };
    }
  },
  *cases(material: Material): Iterable<Case> {
    for (const sample of updatable(material)) {
      const { apiVersion, kind } = sample;
      const object = standing(sample);
      const path = `${collectionPath(resourceOf(material, sample), namespace)}/${object.metadata.name}?dryRun=All`;
      for (const mutation of mutationsOf(material.schemas, material.schemas.ofKind(apiVersion, kind), object)) {
        const body = mutated(object, mutation);
        const name = `${kind} ${object.metadata.name}: ${describeMutation(mutation)}`;
        yield { name, steps: updateSteps(kind, path, body), view: claimVolumesView(mutation) };
      }
    }
  },
  *cleanUp(material: Material): Iterable<Case> {
    for (const sample of updatable(material)) {
      const { name } = standing(sample).metadata;
      const path = `${collectionPath(resourceOf(material, sample), namespace)}/${name}`;
      yield { name: `${sample.kind} ${name}`, before: removal(path), steps: [] };
    }
  },
};

/** Kinds whose updates require a resourceVersion; without one, no other validation runs. */
const conditional = new Set([
  'APIService',
  'Box',
  'CSIDriver',
  'CSINode',
  'CSIStorageCapacity',
  'ClusterTrustBundle',
  'CustomResourceDefinition',
  'Lease',
  'LeaseCandidate',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'PodDisruptionBudget',
  'RuntimeClass',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
  'VolumeAttachment',
]);

function updateSteps(kind: string, path: string, body: object): readonly Step[] {
  if (!conditional.has(kind)) {
    return [{ method: 'PUT', path, body }];
  }
  return [
    { method: 'GET', path },
    (answers) => {
      const { metadata } = JSON.parse(String(answers[0]?.body)) as Sample;
      return { method: 'PUT', path, body: withRevision(body, metadata.resourceVersion) };
    },
  ];
}

function withRevision(body: object, resourceVersion: string | undefined): object {
  const { metadata } = body as { readonly metadata?: unknown };
  const hasMetadata = typeof metadata === 'object' && metadata !== null && !Array.isArray(metadata);
  return hasMetadata ? { ...body, metadata: { resourceVersion, ...metadata } } : body;
}

function* updatable(material: Material): Iterable<Sample> {
  for (const sample of material.samples) {
    if (resourceOf(material, sample).verbs.includes('update')) {
      yield sample;
    }
  }
}

/** Renames a sample to avoid the objects of other suites, unless its name has a meaning. */
function standing(sample: Sample): Sample {
  const { name = '' } = sample.metadata;
  return { ...sample, metadata: { ...sample.metadata, name: name.includes('.') ? name : `${name}-standing` } };
}
