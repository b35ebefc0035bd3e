import { appendFileSync, closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { randomSuffix } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import type { JournalEntry } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import type { Place } from '../../state/lab-runs.ts';

const BYTES_MAX = 256 << 20;
const NEWLINE = 10;

export const journalFileOf = ({ folder }: Pick<Place, 'folder'>): string => join(folder, 'lab-journal.jsonl');

/** One entry to a line. The file must exist, so a command that outlives its run can write nothing more. */
export class JournalFile<Entry extends { readonly kind: string } = JournalEntry> {
  readonly #path: string;
  readonly #idPrefix: string;
  readonly #entries: Entry[] = [];
  #ids = 0;
  #readBytes = 0;

  constructor({ pid, random }: Pick<Context, 'pid' | 'random'>, place: Pick<Place, 'folder'>) {
    this.#path = journalFileOf(place);
    this.#idPrefix = `${pid}-${randomSuffix(random)}`;
  }

  newId(): string {
    this.#ids += 1;
    return `${this.#idPrefix}-${this.#ids}`;
  }

  add(entry: Entry): void {
    this.entries();
    if (entry.kind === 'intent' && this.#readBytes > BYTES_MAX) {
      throw new Failure('The run has changed more than the lab can take back, 256 MiB: give it a cluster of its own');
    }
    // The first newline ends what a killed process may have left of a line.
    appendFileSync(this.#path, `\n${JSON.stringify(entry)}\n`);
  }

  entries(): readonly Entry[] {
    const file = openSync(this.#path, 'r');
    try {
      const added = Buffer.alloc(fstatSync(file).size - this.#readBytes);
      readSync(file, added, 0, added.length, this.#readBytes);
      const whole = added.subarray(0, added.lastIndexOf(NEWLINE) + 1);
      this.#readBytes += whole.length;
      for (const entry of String(whole)
        .split('\n')
        .flatMap(entryIn<Entry>)) {
        this.#entries.push(entry);
      }
    } finally {
      closeSync(file);
    }
    return this.#entries;
  }
}

function entryIn<Entry>(line: string): readonly Entry[] {
  try {
    return line === '' ? [] : [JSON.parse(line)];
  } catch {
    // The process was killed while it wrote this line, and so before it sent the request.
    return [];
  }
}
