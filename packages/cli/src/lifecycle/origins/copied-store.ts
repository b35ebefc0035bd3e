import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { copiedRecords } from '../../daemons/records.ts';

/**
 * A member refuses a log that ends before the place that its file `log-end` records. If the folder was copied while the
 * member ran, that file may have been read later than the log. The copy then has the state at which its log was read.
 */
export async function acceptCopiedLogs(layout: ClusterLayout): Promise<void> {
  for (const { spec } of copiedRecords(layout)) {
    if (spec.kind === 'store') {
      await rm(join(layout.data, spec.name, 'member', 'log-end'), { force: true });
    }
  }
}
