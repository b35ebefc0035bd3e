import type { Case } from '../cases.ts';
import type { Mutation } from '../mutations.ts';

/**
 * Upstream validates a StatefulSet's template with a volume for each claim, in another order each time. So where a
 * mutation adds a claim, the causes of a refusal are compared without the index of the volume and in any order.
 */
export function claimVolumesView({ path, value }: Mutation): Case['view'] {
  if (path.join('.') !== 'spec.volumeClaimTemplates' || !Array.isArray(value)) {
    return undefined;
  }
  return (body) => {
    if (body.details?.causes === undefined) {
      return body;
    }
    const texts = body.details.causes.map((cause) => JSON.stringify(cause).replace(/volumes\[\d+\]/g, 'volumes[]'));
    const causes = texts.sort().map((text) => JSON.parse(text));
    return { ...body, message: undefined, details: { ...body.details, causes } };
  };
}
