import { expect, it } from 'vitest';
import { compare } from './compare.ts';
import { subjects } from './subjects/index.ts';

/** A daemon that starts takes many times longer than one that exits. `all.test.ts` has every case. */
const STARTS_EVERY = 12;

it.each(subjects)(
  '$name: what upstream refuses is refused, and a sample of the rest restricts the same',
  async (subject) => {
    const problems = await compare(
      subject,
      (_, official, index) => official.kind === 'exits' || index % STARTS_EVERY === 0,
    );
    expect(problems).toEqual([]);
  },
);
