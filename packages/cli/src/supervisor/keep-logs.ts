import { existsSync } from 'node:fs';
import { cp, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { readContainerRecord } from '../container/record.ts';
import type { Context } from '../context/context.ts';
import type { ClusterLayout } from '../state/layout.ts';

/** Copies the daemons' logs, if there are any, to a folder with the cluster's name in `parent`. */
export async function keepLogs(context: Context, layout: ClusterLayout, parent: string): Promise<void> {
  const folder = join(parent, layout.name);
  const record = readContainerRecord(layout);
  if (record === undefined) return existsSync(layout.logs) ? cp(layout.logs, folder, { recursive: true }) : undefined;
  const { ClusterContainer } = await import('../container/cluster-container.ts');
  const container = new ClusterContainer(context, layout, record);
  const logs = join(container.folder, 'logs');
  const names = (await container.shell('ls "$1"', [logs])).split('\n').filter((name) => /^[\w.-]+$/.test(name));
  await mkdir(folder, { recursive: true });
  for (const name of names) await container.copyOut(join(logs, name), join(folder, name));
}
