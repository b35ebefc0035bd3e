import type { Scale } from '@wherry/api';
import { ageColumn, count, nameColumn } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';

/** A Scale is never stored: it is the view of another object at its `/scale` subresource. */
export const scaleStrategy = defineStrategy<Scale>({
  columns: [
    nameColumn,
    count('Desired', ({ spec }) => spec?.replicas),
    count('Available', ({ status }) => status?.replicas),
    ageColumn,
  ],
});
