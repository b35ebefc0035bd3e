import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { clientIdentities, nodeClientName, readPair, renderMergeableKubeconfig } from '@wherry/pki';
import { hintFor } from '@wherry/presets';
import { exportKubeconfig } from '../state/kubeconfig-file.ts';
import { type PkiFolderOptions, requireAuthorities } from './folder.ts';

export interface KubeconfigOptions extends PkiFolderOptions {
  /** URL of the API server. */
  readonly server: string;
  /** The output path. */
  readonly file: string;
}

/** Writes the kubeconfig of one identity with its certificate and key embedded, so that it works on another host. */
export async function writeKubeconfig(
  context: Context,
  identityName: string,
  options: KubeconfigOptions,
): Promise<void> {
  const pki = requireAuthorities(context, options);
  const { certificate, user } = resolveIdentity(identityName);
  const identity = await readPair(pki, certificate);
  if (identity === undefined) {
    const command = identityName.startsWith(NODE) ? `pki node ${identityName.slice(NODE.length)}` : 'pki init';
    throw new Failure(`${pki} has no certificate ${certificate}: make it with ${hintFor(options, command)}`);
  }
  const authority = await readFile(join(pki, 'ca.crt'), 'utf8');
  const { name, server } = options;
  const text = renderMergeableKubeconfig({ cluster: `wherry-${name}`, user, server, authority, identity });
  await exportKubeconfig(options.file, text, context.terminal.err);
  context.terminal.out(`${options.file}: written`);
}

const NODE = 'node/';

/** @throws Failure for an unknown identity */
function resolveIdentity(identityName: string): { readonly certificate: string; readonly user: string } {
  if (identityName.startsWith(NODE)) {
    const node = identityName.slice(NODE.length);
    return { certificate: nodeClientName(node), user: `system:node:${node}` };
  }
  const known = Object.entries(clientIdentities).find(([name]) => name === identityName)?.[1];
  if (known === undefined) {
    const names = Object.keys(clientIdentities);
    const advice = didYouMean(identityName, names) ?? `: a kubeconfig is for one of ${names.join(', ')}, node/<name>`;
    throw new Failure(`Unknown identity "${identityName}"${advice}`);
  }
  return { certificate: known.name, user: known.commonName };
}
