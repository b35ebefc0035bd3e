import { type ApiObject, objectKey } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { covers, type ObservedEvent, type Watched } from './watch-history.ts';

/** A write as the store has it. Values are JSON. */
export interface StoredChange {
  /** The key without the API servers' prefix, such as `pods/default/web`. */
  readonly key: string;
  readonly revision: number;
  /** Undefined if the write deleted the object, as `before` is if it created it. */
  readonly value?: string | undefined;
  readonly before?: string | undefined;
}

/** All changes of some keys in the revisions from `afterRevision` + 1 to `untilRevision`. */
export interface StoredHistory {
  readonly afterRevision: number;
  readonly untilRevision: number;
  /** There are later changes that this history does not include. */
  readonly isTruncated?: true;
  readonly changes: readonly StoredChange[];
}

type Due = Pick<ObservedEvent<ApiObject>, 'type' | 'revision' | 'object'>;

const EXAMPLES_MAX = 3;

/** The events that these changes must cause. An object that enters or leaves the selection is ADDED or DELETED. */
export function dueEvents(changes: readonly StoredChange[], selects: (object: ApiObject) => boolean): readonly Due[] {
  const selected = (text: string | undefined): ApiObject | undefined => {
    const object = text === undefined ? undefined : (JSON.parse(text) as ApiObject);
    return object !== undefined && selects(object) ? object : undefined;
  };
  return changes.flatMap((change): readonly Due[] => {
    const object = selected(change.value);
    const before = selected(change.before);
    const revision = BigInt(change.revision);
    if (object !== undefined) {
      return [{ type: before === undefined ? 'ADDED' : 'MODIFIED', revision, object }];
    }
    return before === undefined ? [] : [{ type: 'DELETED', revision, object: before }];
  });
}

/** Compares what a watcher received with what was due, in the revisions that its watches and the history both cover. */
export function watchGaps(
  watched: Watched,
  due: readonly Due[],
  { afterRevision, untilRevision }: Omit<StoredHistory, 'changes'>,
): readonly string[] {
  const { name, events } = watched;
  const isCovered = ({ revision }: Due): boolean =>
    revision > afterRevision && revision <= untilRevision && covers(watched, revision);
  const byName = (all: readonly Due[]) =>
    new Map(all.filter(isCovered).map((each) => [`${each.type} ${objectKey(each.object)} at ${each.revision}`, each]));
  const wanted = byName(due);
  const received = byName(events.filter(({ isListed }) => !isListed));
  const isAltered = (event: string): boolean => {
    const stored = wanted.get(event);
    const seen = received.get(event);
    if (stored === undefined || seen === undefined || stored.type === 'DELETED') {
      return false;
    }
    return !jsonEqual(content(stored), content(seen));
  };
  const found = {
    "missed changes of the store's history": [...wanted.keys()].filter((event) => !received.has(event)),
    "received events that are not in the store's history": [...received.keys()].filter((event) => !wanted.has(event)),
    'received objects that differ from the stored ones': [...wanted.keys()].filter(isAltered),
  };
  return Object.entries(found).flatMap(([what, all]) =>
    all.length === 0 ? [] : `${name} ${what}, ${all.length} in all: ${all.slice(0, EXAMPLES_MAX).join(', ')}`,
  );
}

function content({ object }: Due): unknown {
  const { metadata, spec, status, data } = object as ApiObject & Partial<Record<'spec' | 'status' | 'data', unknown>>;
  return [metadata?.labels, metadata?.deletionTimestamp, spec, status, data].map((part) => part ?? null);
}
