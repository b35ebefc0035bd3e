import type { ApiObject, OwnerReference } from '@wherry/api';
import { goJson } from '@wherry/formats';

/**
 * Removes duplicate owner references and warns about them, as upstream does.
 * @param phase added to the warning when admission created the duplicates
 */
export function withoutRepeatedOwners(
  object: ApiObject,
  warnings: string[],
  phase: '' | ' after mutating admission happens' = '',
): ApiObject {
  const owners = object.metadata?.ownerReferences ?? [];
  if (owners.length < 2) {
    return object;
  }
  const seen = new Set<string>();
  const kept: OwnerReference[] = [];
  const repeated: string[] = [];
  for (const owner of owners) {
    const text = goJson(owner);
    if (seen.has(text)) {
      repeated.push(owner.uid);
    } else {
      seen.add(text);
      kept.push(owner);
    }
  }
  if (repeated.length === 0) {
    return object;
  }
  warnings.push(
    `.metadata.ownerReferences contains duplicate entries${phase}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${[...new Set(repeated)].join(', ')}`,
  );
  return { ...object, metadata: { ...object.metadata, ownerReferences: kept } };
}
