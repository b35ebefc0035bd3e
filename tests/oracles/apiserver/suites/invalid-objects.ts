import { type Case, type Material, namespace, resourceOf, type Suite } from '../cases.ts';
import { describeMutation, mutated, mutationsOf } from '../mutations.ts';
import { collectionPath } from '../resources.ts';
import { claimVolumesView } from './claim-volumes.ts';

/** Creates every sample unchanged, and with each mutation of each field. Nothing is persisted. */
export const invalidObjects: Suite = {
  *cases(material: Material): Iterable<Case> {
    for (const sample of material.samples) {
      const { apiVersion, kind, metadata } = sample;
      const path = `${collectionPath(resourceOf(material, sample), namespace)}?dryRun=All`;
      const name = `${kind} ${metadata.name ?? ''}`;
      yield { name, steps: [{ method: 'POST', path, body: sample }] };
      for (const mutation of mutationsOf(material.schemas, material.schemas.ofKind(apiVersion, kind), sample)) {
        const body = mutated(sample, mutation);
        const steps = [{ method: 'POST', path, body }];
        yield { name: `${name}: ${describeMutation(mutation)}`, steps, view: claimVolumesView(mutation) };
      }
    }
  },
};
