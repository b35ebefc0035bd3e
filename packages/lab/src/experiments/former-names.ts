// The names that the files of earlier releases had. A saved file is migrated, and the author of any other is told the new name.
import { ownValue } from '@wherry/formats';
import { formerFaultNames } from '../faults/migrate.ts';
import type { Schema } from './file-schema.ts';

/** Today's name of each former one, by the title of its schema. */
type Renamings = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const formerKeys: Renamings = {
  experiment: { learn: 'description', forgets: 'allowDataLoss' },
  step: {
    as: 'name',
    mend: 'stop',
    holds: 'assert',
    crowd: 'clients',
    slowly: 'slowRead',
    says: 'matches',
    remember: 'saveAs',
  },
  condition: { other: 'changed', happened: 'logged', says: 'matches', crowd: 'clients', answered: 'status' },
  expectation: { what: 'name' },
};

const formerValues: Renamings = {
  fault: formerFaultNames,
  measure: { pause: 'writeGap' },
  'traffic state': { answered: 'succeeding' },
};

/** @returns undefined unless the mapping once had this key */
export const renamedKey = ({ title = '' }: Schema, key: string): string | undefined => ownValue(formerKeys[title], key);

/** @returns undefined unless the `enum` once had this value */
export const renamedValue = ({ title = '' }: Schema, value: string): string | undefined =>
  ownValue(formerValues[title], value);
