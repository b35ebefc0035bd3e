import type { Scale } from '@wherry/api';
import { ageColumn, count, nameColumn } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';

/** Nothing stores a Scale: it is how objects with replicas look under `/scale`. */
export const scaleStrategy = strategyOf<Scale>({
  columns: [
    nameColumn,
    count('Desired', ({ spec }) => spec?.replicas),
    count('Available', ({ status }) => status?.replicas),
    ageColumn,
  ],
});
