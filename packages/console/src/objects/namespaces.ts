import type { ApiObject } from '@wherry/api';
import type { NamespaceView } from '../view/view.ts';
import { hasHistory } from './journal.ts';
import { byKey } from './lists.ts';
import type { ObjectRecord } from './record.ts';

const NAMESPACES_MAX = 6;
const KINDS_MAX = 12;
/** How many of a kind's terminating objects are asked for their finalizers. */
const ASKED_MAX = 3;

const isTerminating = ({ item }: ObjectRecord): boolean => item.status === 'Terminating';
const isBuiltIn = ({ item }: ObjectRecord): boolean => /^(default|kube-.*|wherry-lab)$/.test(item.name);

/** The namespaces that users have made, with what is in them. Those that are being deleted come first. */
export function namespacesOf(records: readonly ObjectRecord[]): readonly NamespaceView[] {
  const namespaces = records
    .filter((record) => record.item.key.startsWith('namespaces/') && !isBuiltIn(record))
    .sort((a, b) => Number(isTerminating(b)) - Number(isTerminating(a)) || byKey(a.item, b.item))
    .slice(0, NAMESPACES_MAX);
  return namespaces.map(({ item }) => {
    const inside = records.filter((each) => each.item.namespace === item.name && hasHistory(each.resource));
    const contents = [...Map.groupBy(inside, (each) => each.item.kind)].map(([kind, own]) => {
      const held = own.filter(isTerminating);
      const finalizers = held.slice(0, ASKED_MAX).flatMap(({ json }) => {
        return (JSON.parse(json) as ApiObject).metadata?.finalizers ?? [];
      });
      return { kind, total: own.length, terminating: held.length, finalizers: [...new Set(finalizers)] };
    });
    return { ...item, contents: contents.sort((a, b) => a.kind.localeCompare(b.kind, 'en')).slice(0, KINDS_MAX) };
  });
}
