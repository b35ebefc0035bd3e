import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { ApiClient } from '@wherry/client';
import { consoleServer, Monitor } from '@wherry/console';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { Cluster, ClusterKind } from '@wherry/lab';
import { hintFor, mitigatedNote } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { openSecretLink } from '../lab/open-browser.ts';
import { servePage } from '../lab/serve-page.ts';
import type { LabContext } from '../lab-host/lab-context.ts';
import { consoleHost } from './console-host.ts';

export interface ConsoleFlags {
  readonly name: string;
  readonly port?: number;
  readonly open?: true;
}

/**
 * `wherry console`: serves the page until interrupted. The expiry process then ends the faults that were made on it.
 * @param openCluster gives the cluster that the flags mean
 */
export async function runConsole(
  context: LabContext,
  openCluster: (context: Context) => Promise<Cluster>,
  kind: ClusterKind,
  { port = 0, open }: ConsoleFlags,
): Promise<void> {
  const cluster = await openCluster(context);
  const { name, kubeconfig } = cluster;
  if (kubeconfig !== undefined && !existsSync(kubeconfig)) {
    throw new Failure(`Cluster "${name}" has no kubeconfig at ${kubeconfig} yet: ${hintFor(cluster, 'up')} writes it`);
  }
  const { failures } = await cluster.setup();
  const { terminal, clock, signal } = context;
  const file = await context.programs.consolePage();
  const page = { script: await readFile(file, 'utf8'), style: await readFile(file.replace(/mjs$/, 'css'), 'utf8') };
  const client = new ApiClient(await cluster.connect());
  try {
    const monitor = new Monitor(cluster, await consoleHost(context, openCluster, kind, client), client, clock);
    const link = await servePage(context, port, (token) => consoleServer(token, monitor, page));
    terminal.out(link);
    terminal.err(`The console of cluster "${name}". Whoever has this link is its administrator. Press Ctrl-C to stop.`);
    if (failures === 'mitigated') {
      terminal.err(mitigatedNote(cluster));
    }
    await Promise.all([monitor.run(signal), open && showLink(context, link)]);
  } finally {
    await client.close();
  }
}

/** Opens the link in a browser. A failure is only printed, because the link is still of use without a browser. */
export async function showLink(context: Context, link: string): Promise<void> {
  await openSecretLink(context, link).catch((error: unknown) => context.terminal.err(describeError(error)));
}
