import { countUntil, countWhile, makeRoom } from './sorted.ts';

const MARKS_MAX = 50_000;
/** A revision without a mark has a time if the marks around it are this close. The console asks once a second. */
const GAP_MS_MAX = 2_000;

interface Mark {
  readonly revision: number;
  readonly atMs: number;
  /** The last time at which it is known to have been the newest. */
  lastMs: number;
}

/** Converts between revisions and times. Each mark is the earliest time at which the store is known to have had a revision. */
export class RevisionTimes {
  /** Revisions and times increase. */
  readonly #marks: Mark[] = [];

  /** Notes that the store had reached a revision by a time. Notes may come late, and in any order. */
  note(revision: number, atMs: number): void {
    makeRoom(this.#marks, MARKS_MAX);
    if (this.revisionAt(atMs) >= revision) {
      return;
    }
    const from = countWhile(this.#marks, (mark) => mark.atMs < atMs);
    const to = countWhile(this.#marks, (mark) => mark.revision <= revision);
    this.#marks.splice(from, to - from, { revision, atMs, lastMs: atMs });
  }

  /** Notes that the store had not passed a revision at a time. Marks that disagree are from before a restore. */
  noteNewest(revision: number, atMs: number): void {
    if (this.revisionAt(atMs - 1) > revision) {
      this.#marks.splice(0, countUntil(this.#marks, atMs - 1));
    }
    const newest = this.#marks.at(-1);
    if (newest?.revision === revision) {
      newest.lastMs = Math.max(newest.lastMs, atMs);
    }
  }

  /** @returns 0 before the first mark */
  revisionAt(atMs: number): number {
    return this.#marks[countUntil(this.#marks, atMs) - 1]?.revision ?? 0;
  }

  /**
   * A time at which the store had this revision.
   * @returns undefined if none is known
   */
  timeOf(revision: number): number | undefined {
    const index = countWhile(this.#marks, (mark) => mark.revision < revision);
    const before = this.#marks[index - 1];
    const after = this.#marks[index];
    if (after === undefined || after.revision === revision) {
      return after?.atMs;
    }
    return before !== undefined && after.atMs - before.lastMs <= GAP_MS_MAX ? after.atMs : undefined;
  }

  /** The first time for which `revisionAt` is at least this revision. */
  firstTimeOf(revision: number): number | undefined {
    return this.#marks[countWhile(this.#marks, (mark) => mark.revision < revision)]?.atMs;
  }
}
