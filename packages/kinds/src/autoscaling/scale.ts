import type { Scale } from '@wherry/api';
import { ageColumn, count, nameColumn } from '../cells.ts';
import { strategyOf } from '../plain.ts';

/** Nothing stores a Scale: it is how objects with replicas look under `/scale`. */
export const scaleStrategy = strategyOf<Scale>({
  columns: [
    nameColumn,
    count('Desired', ({ spec }) => spec?.replicas),
    count('Available', ({ status }) => status?.replicas),
    ageColumn,
  ],
});
