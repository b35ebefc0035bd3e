import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { faultsPagePath, withFaultsTable } from '../../scripts/reference/faults-table.ts';
import { repository } from '../harness/repository.ts';

it(`the table of ${faultsPagePath} is current: "npm run reference" rewrites it`, () => {
  const page = readFileSync(join(repository, faultsPagePath), 'utf8');
  expect(page).toContain('| Fault | Simulation |');
  expect(page).toBe(withFaultsTable(page));
});
