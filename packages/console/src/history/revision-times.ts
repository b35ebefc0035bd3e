import { countUntil, countWhile, makeRoom } from './sorted.ts';

const MARKS_MAX = 50_000;

/** Converts between revisions and times. Each mark is the earliest time at which the store is known to have had a revision. */
export class RevisionTimes {
  /** Both fields increase. */
  readonly #marks: { readonly revision: number; readonly atMs: number }[] = [];

  /** Notes that the store had reached a revision by a time. Notes may come late, and in any order. */
  note(revision: number, atMs: number): void {
    makeRoom(this.#marks, MARKS_MAX);
    if (this.revisionAt(atMs) >= revision) return;
    const from = countWhile(this.#marks, (mark) => mark.atMs < atMs);
    const to = countWhile(this.#marks, (mark) => mark.revision <= revision);
    this.#marks.splice(from, to - from, { revision, atMs });
  }

  /** Notes that the store had not passed a revision at a time. Marks that disagree are from before a restore. */
  noteNewest(revision: number, atMs: number): void {
    if (this.revisionAt(atMs - 1) > revision) this.#marks.splice(0, countUntil(this.#marks, atMs - 1));
  }

  /** @returns 0 before the first mark */
  revisionAt(atMs: number): number {
    return this.#marks[countUntil(this.#marks, atMs) - 1]?.revision ?? 0;
  }

  /**
   * When a revision was written.
   * @returns undefined before the first mark
   */
  timeOf(revision: number): number | undefined {
    return revision < (this.#marks[0]?.revision ?? 0) ? undefined : this.firstTimeOf(revision);
  }

  /** The first time for which `revisionAt` is at least this revision. */
  firstTimeOf(revision: number): number | undefined {
    return this.#marks[countWhile(this.#marks, (mark) => mark.revision < revision)]?.atMs;
  }
}
