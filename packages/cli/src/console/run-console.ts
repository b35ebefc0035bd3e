import { readFile } from 'node:fs/promises';
import { ApiClient } from '@wherry/client';
import { type ConsoleCluster, consoleServer, Monitor } from '@wherry/console';
import { describeError } from '@wherry/kubectl/failure';
import { mitigatedNote } from '@wherry/presets';
import { programFile } from '../bundles/programs.ts';
import type { Context } from '../context/context.ts';
import { openSecretLink } from '../lab/open-browser.ts';
import { servePage } from '../lab/serve-page.ts';
import { processCluster } from '../processes/process-cluster.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { requireConfig } from '../state/stored-config.ts';
import { consoleCluster } from './console-cluster.ts';

export interface ConsoleFlags {
  readonly name: string;
  readonly port?: number;
  readonly open?: true;
}

/** `wherry console`: serves the page until interrupted. The keeper then ends the faults that were made on it. */
export async function runConsole(context: Context, flags: ConsoleFlags): Promise<void> {
  const layout = clusterLayout(context.home, flags.name);
  const { failures } = requireConfig(layout);
  const note = failures === 'mitigated' ? mitigatedNote(layout) : undefined;
  await serveConsole(context, layout, flags, (client) => consoleCluster(context, layout, client), note);
}

/** Serves the page for any kind of cluster that has its kubeconfig in this folder. */
export async function serveConsole(
  context: Context,
  layout: ClusterLayout,
  { name, port = 0, open }: ConsoleFlags,
  clusterOf: (client: ApiClient) => ConsoleCluster,
  note?: string,
): Promise<void> {
  const { terminal, clock, signal } = context;
  const file = await programFile(context.root, 'console-page');
  const page = { script: await readFile(file, 'utf8'), style: await readFile(file.replace(/mjs$/, 'css'), 'utf8') };
  const client = new ApiClient(await processCluster(context, layout).connect());
  try {
    const monitor = new Monitor(clusterOf(client), client, clock);
    const link = await servePage(context, port, (token) => consoleServer(token, monitor, page));
    terminal.out(link);
    terminal.err(`The console of cluster "${name}". Whoever has this link is its administrator. Press Ctrl-C to stop.`);
    if (note !== undefined) terminal.err(note);
    await Promise.all([monitor.run(signal), open && showLink(context, link)]);
  } finally {
    await client.close();
  }
}

/** Without a browser the link is still of use. */
export async function showLink(context: Context, link: string): Promise<void> {
  await openSecretLink(context, link).catch((error: unknown) => context.terminal.err(describeError(error)));
}
