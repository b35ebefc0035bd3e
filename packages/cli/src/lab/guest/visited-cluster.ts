import type { Cluster } from '@wherry/lab';
import { providerOf, targetOf } from '../../clusters/open.ts';
import { otherCluster } from '../../clusters/select.ts';
import type { Context } from '../../context/context.ts';
import { hasRecord } from '../../state/folder-contents.ts';
import { layoutAt } from '../../state/layout.ts';
import type { Visit } from './visit-record.ts';

/** @returns undefined if only its API is reached, or if it was deleted */
export async function visitedCluster(context: Context, { folder, flag }: Visit): Promise<Cluster | undefined> {
  const layout = layoutAt(folder);
  if (hasRecord(layout, 'cluster')) {
    return (await import('../../processes/process-cluster.ts')).processCluster(context, layout);
  }
  const [, key, value] = /^--(\w+)=(.+)$/s.exec(flag ?? '') ?? [];
  if (key === undefined || value === undefined) {
    return undefined;
  }
  if (key !== 'name') {
    return otherCluster(context, { [key]: value });
  }
  const target = targetOf(context, value);
  const exists = hasRecord(target.layout, 'machines') || hasRecord(target.layout, 'compose');
  return exists ? providerOf(target).cluster() : undefined;
}
