import { canHave, type Damage, damages } from './damage.ts';
import type { File } from './file.ts';
import type { Setup } from './setup.ts';

export interface Case {
  readonly name: string;
  /** Those that are damaged. */
  readonly files: readonly File[];
  readonly damage?: Damage;
  /** Otherwise they are damaged before the start. */
  readonly isWhileRunning?: boolean;
}

export const INTACT = 'no damage';

/** A daemon takes over a minute to notice a change, so while it runs all its files are damaged together. */
export function casesOf({ files }: Setup): readonly Case[] {
  const cases: Case[] = [{ name: INTACT, files: [] }];
  for (const file of files) {
    const subject = file.flag === undefined ? file.name : `--${file.flag}`;
    for (const damage of damages) {
      if (canHave(file, damage)) {
        cases.push({ name: `${subject}: ${damage}`, files: [file], damage });
      }
    }
  }
  for (const damage of ['emptied', 'cut', 'removed', 'changed', 'replaced'] as const) {
    cases.push({ name: `while it runs: ${damage}`, files, damage, isWhileRunning: true });
  }
  return cases;
}
