import { controllerOf, objectKey, type Pod } from '@wherry/api';
import type { StoredObjects } from '../stored-objects.ts';

/** Lists what is left of deleted objects, in the API and on the nodes. */
export async function orphans(stored: StoredObjects): Promise<readonly string[]> {
  const all = [...stored.all()];
  const uids = new Set(all.map(({ metadata }) => metadata?.uid));
  const found: string[] = [];
  for (const object of all) {
    const say = (what: string) => found.push(`${object.kind} ${objectKey(object)} ${what}`);
    const lost = object.metadata?.ownerReferences?.find(({ uid }) => !uids.has(uid));
    if (lost !== undefined) {
      say(`has lost its ${lost.kind} ${lost.name}`);
    }
    const { nodeName } = object.kind === 'Pod' ? ((object as Pod).spec ?? {}) : {};
    if (nodeName !== undefined && stored.get('Node', nodeName) === undefined) {
      say(`has lost its node ${nodeName}`);
    }
    // The load creates each Deployment again whose ReplicaSets it has orphaned.
    if (object.kind === 'ReplicaSet' && controllerOf(object.metadata) === undefined) {
      say('was not adopted');
    }
  }
  for (const { uid, namespace, name } of await stored.pods()) {
    if (!uids.has(uid)) {
      found.push(`Pod ${namespace}/${name} is deleted, and its node still has it`);
    }
  }
  return found;
}
