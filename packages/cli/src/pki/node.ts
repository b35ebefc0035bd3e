import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { clientIdentities, ensureTree, nodeCertificates, nodeServingName } from '@wherry/pki';
import { serverNames } from './addresses.ts';
import { type PkiFolderOptions, pkiHome, requireAuthorities } from './folder.ts';
import { report } from './init.ts';
import { writeKubeconfig } from './kubeconfig.ts';

export interface NodeOptions extends PkiFolderOptions {
  readonly address: readonly string[];
  /** The API server URL for the node. Without it, no folder to copy to the node is written. */
  readonly server?: string;
}

/** Creates a kubelet's client and serving certificates and, with `server`, the folder to copy to its host. */
export async function nodePki(context: Context, node: string, options: NodeOptions): Promise<void> {
  const { ipAddresses, dnsNames } = serverNames(options.address);
  const invalid = dnsNames.find((name) => name !== node);
  if (invalid !== undefined) {
    throw new Failure(`Cannot use --address ${invalid}: give IP addresses; the node's own name is always included`);
  }
  const pki = requireAuthorities(context, options);
  const specs = [...nodeCertificates({ name: node, ipAddresses }), clientIdentities.proxy];
  report(context, pki, await ensureTree(pki, specs, context.clock.now()));
  if (options.server !== undefined) {
    await writeNodeFolder(context, node, { ...options, server: options.server });
  }
}

/** Writes exactly the files that this node needs, and no credentials of other nodes. */
async function writeNodeFolder(
  context: Context,
  node: string,
  options: NodeOptions & { readonly server: string },
): Promise<void> {
  const home = pkiHome(context, options);
  const folder = join(home, 'nodes', node);
  await writeKubeconfig(context, `node/${node}`, { ...options, file: join(folder, 'kubelet.conf') });
  await writeKubeconfig(context, 'proxy', { ...options, file: join(folder, 'proxy.conf') });
  const serving = join(home, 'pki', nodeServingName(node));
  await writeAtomically(join(folder, 'kubelet.key'), await readFile(`${serving}.key`));
  await writeAtomically(join(folder, 'kubelet.crt'), await readFile(`${serving}.crt`), 0o644);
  await writeAtomically(join(folder, 'ca.crt'), await readFile(join(home, 'pki', 'ca.crt')), 0o644);
  context.terminal.out(`${folder}: copy this folder to the host of ${node}`);
}
