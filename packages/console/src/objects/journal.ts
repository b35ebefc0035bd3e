import type { ChangeView } from '../view/view.ts';
import type { ObjectRecord, Objects } from './record.ts';

/** At least one of `before` and `after` is set. */
export interface Change {
  readonly revision: number;
  readonly before: ObjectRecord | undefined;
  readonly after: ObjectRecord | undefined;
}

/** Leases and Events change so often that they would push everything else out. Only their present state is kept. */
export const hasHistory = ({ resource }: { readonly resource: string }): boolean =>
  resource !== 'leases' && resource !== 'events';

export const subjectOf = ({ before, after }: Change): ObjectRecord => (after ?? before) as ObjectRecord;

export const describeChange = (change: Change): ChangeView => ({
  revision: change.revision,
  verb: change.after === undefined ? 'deleted' : change.before === undefined ? 'created' : 'changed',
  item: subjectOf(change).item,
});

/** The current objects, and the changes that led to them. A past state is the current one with later changes undone. */
export class Journal {
  readonly latest = new Map<string, ObjectRecord>();
  /** The newest revision seen. */
  head: number;
  /** The oldest revision from which all changes are known. */
  floor: number;
  /** The changes up to this revision have been forgotten. */
  forgotten = 0;
  /** Increases with each change that has a history. */
  generation = 0;
  readonly #charactersMax: number;
  readonly #onChange: ((change: Change) => void) | undefined;
  readonly #changes: Change[] = [];
  #characters = 0;
  /** Each resource has its own watch, so changes do not arrive in order. */
  #isSorted = true;

  /** @param charactersMax beyond this much JSON, the oldest quarter of the changes is forgotten */
  constructor(revision: number, charactersMax: number, onChange?: (change: Change) => void) {
    this.head = revision;
    this.floor = revision;
    this.#charactersMax = charactersMax;
    this.#onChange = onChange;
  }

  /**
   * Records a watch event.
   * @param after undefined for a deletion
   */
  record(key: string, revision: number, after: ObjectRecord | undefined): void {
    const change = { revision, before: this.latest.get(key), after };
    this.head = Math.max(this.head, revision);
    if (after !== undefined) {
      this.latest.set(key, after);
    } else if (!this.latest.delete(key)) {
      return;
    }
    if (!hasHistory(subjectOf(change).resource)) {
      return;
    }
    this.generation++;
    this.#onChange?.(change);
    if (revision <= this.floor) {
      return;
    }
    this.#changes.push(change);
    this.#isSorted = false;
    this.#characters += subjectOf(change).json.length;
    if (this.#characters > this.#charactersMax) {
      this.#trim();
    }
  }

  /** Records a list. What differs was changed unseen, so the history is complete only after it. */
  replace(type: string, revision: number, records: readonly ObjectRecord[]): void {
    const listed = new Set(records.map(({ item }) => item.key));
    const learn = (record: ObjectRecord, at: number, after: ObjectRecord | undefined) => {
      if (hasHistory(record.resource)) {
        this.floor = Math.max(this.floor, at);
      }
      this.record(record.item.key, at, after);
    };
    for (const [key, record] of this.latest) {
      if (key.startsWith(`${type}/`) && !listed.has(key)) {
        learn(record, revision, undefined);
      }
    }
    for (const record of records) {
      if (this.latest.get(record.item.key)?.revision !== record.revision) {
        learn(record, record.revision, record);
      }
    }
    this.head = Math.max(this.head, revision);
  }

  /** Returns the changes, oldest first. Those up to `floor` may have gaps. */
  get changes(): readonly Change[] {
    if (!this.#isSorted) {
      this.#changes.sort((a, b) => a.revision - b.revision);
    }
    this.#isSorted = true;
    return this.#changes;
  }

  /** @returns undefined for a revision below `floor` */
  at(revision: number): Objects | undefined {
    if (revision < this.floor) {
      return undefined;
    }
    const objects = new Map([...this.latest].filter(([, { resource }]) => hasHistory(resource)));
    for (const change of this.changes.filter((each) => each.revision > revision).reverse()) {
      const { key } = subjectOf(change).item;
      if (change.before === undefined) {
        objects.delete(key);
      } else {
        objects.set(key, change.before);
      }
    }
    return objects;
  }

  /** What differs between `earlier` and now, newest first. */
  since(earlier: Objects): readonly Change[] {
    const deletions = this.changes.filter(({ after }) => after === undefined);
    const deletedAt = new Map(deletions.map((change) => [subjectOf(change).item.key, change.revision]));
    const found: Change[] = [];
    for (const [key, after] of this.latest) {
      const before = earlier.get(key);
      if (hasHistory(after.resource) && before?.revision !== after.revision) {
        found.push({ revision: after.revision, before, after });
      }
    }
    for (const [key, before] of earlier) {
      if (!this.latest.has(key)) {
        found.push({ revision: deletedAt.get(key) ?? this.floor, before, after: undefined });
      }
    }
    return found.sort((a, b) => b.revision - a.revision);
  }

  #trim(): void {
    for (const change of this.#changes.splice(0, Math.ceil(this.changes.length / 4))) {
      this.#characters -= subjectOf(change).json.length;
      this.floor = Math.max(this.floor, change.revision);
      this.forgotten = Math.max(this.forgotten, change.revision);
    }
  }
}
