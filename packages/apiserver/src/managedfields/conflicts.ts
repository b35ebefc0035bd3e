import { quote, reportable } from '@wherry/api';
import { memberCount, pathsOf } from './field-set.ts';
import { type ManagerIdentity, managerId } from './managers.ts';
import type { Taken } from './ownership.ts';
import { compareText, pathText } from './path-element.ts';

/** A field that the configuration would change and another manager owns. */
interface Conflict {
  readonly manager: ManagerIdentity;
  readonly path: readonly string[];
}

/** The apply conflicts with other managers. */
export class ApplyConflicts extends Error {
  override readonly name = 'ApplyConflicts';
  readonly taken: readonly Taken[];
  /** The first ones, as many as a response can hold. */
  readonly conflicts: readonly Conflict[];

  constructor(taken: readonly Taken[]) {
    const conflicts = reportable(conflictsOf(taken), ({ path }) => path.reduce((sum, { length }) => sum + length, 0));
    const count = taken.reduce((sum, { fields }) => sum + memberCount(fields), 0);
    super(conflictText(conflicts, count));
    this.taken = taken;
    this.conflicts = conflicts;
  }

  /** The causes for the Status. */
  get causes(): readonly { readonly reason: string; readonly message: string; readonly field: string }[] {
    return this.conflicts.map(({ manager, path }) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${managerText(manager)}`,
      field: pathText(path),
    }));
  }
}

function* conflictsOf(taken: readonly Taken[]): Generator<Conflict> {
  const sorted = taken.toSorted((left, right) => compareText(managerId(left.manager), managerId(right.manager)));
  for (const { manager, fields } of sorted) {
    for (const path of pathsOf(fields)) {
      yield { manager, path };
    }
  }
}

function conflictText(conflicts: readonly Conflict[], count: number): string {
  const [first] = conflicts;
  if (first !== undefined && count === 1) {
    return `Apply failed with 1 conflict: conflict with ${managerText(first.manager)}: ${pathText(first.path)}`;
  }
  const lines: string[] = [];
  let last = '';
  for (const { manager, path } of conflicts) {
    const id = managerId(manager);
    if (id !== last) {
      lines.push(`conflicts with ${managerText(manager)}:`);
    }
    last = id;
    lines.push(`- ${pathText(path)}`);
  }
  return `Apply failed with ${count} conflicts: ${lines.join('\n')}`;
}

function managerText({ manager, operation, apiVersion, subresource }: ManagerIdentity): string {
  const name = quote(manager);
  const named = subresource === '' ? name : `${name} with subresource ${quote(subresource)}`;
  return operation === 'Update' ? `${named} using ${apiVersion}` : named;
}
