import { expect, it } from 'vitest';
import { wasCreatedByUp } from './remove-addon.ts';

const updatedBy = (...managers: string[]) => managers.map((manager) => ({ manager, operation: 'Update' }));

it.each([
  ['one that up created and the user edited', { managedFields: updatedBy('wherry', 'kubectl-edit') }, true],
  ['one without fields', {}, true],
  ['one that the user created under the same name', { managedFields: updatedBy('kubectl-create') }, false],
  ['one that the user applied', { managedFields: [{ manager: 'wherry', operation: 'Apply' }] }, false],
  ['one of a chart', { labels: { 'app.kubernetes.io/managed-by': 'Helm' } }, false],
])('tells whether an object is ours to remove: %s', (_, metadata, expected) => {
  expect(wasCreatedByUp({ metadata })).toBe(expected);
});
