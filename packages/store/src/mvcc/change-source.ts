import type { Revision } from '../schema/messages.ts';
import type { History } from './history.ts';
import type { KeyTable } from './key-table.ts';
import type { VersionRow } from './rows.ts';
import type { Version } from './version.ts';
import type { VersionTable } from './version-table.ts';

/** What watches read of `Mvcc`. */
export interface ChangeSource {
  readonly keys: KeyTable;
  readonly versions: VersionTable;
  readonly history: History;
  readonly revision: Revision;
  readonly compactRevision: number;
  read(version: VersionRow): Version;
  sizeOf(version: VersionRow): number;
}
