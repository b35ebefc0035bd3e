import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Context, clusterLayout } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';

export interface PkiFolderOptions {
  /** The cluster's name, also used in its kubeconfigs. */
  readonly name: string;
  /** Folder to use instead of the cluster's. */
  readonly out?: string;
}

/** The folder that holds `pki/`. */
export function pkiHome(context: Context, options: PkiFolderOptions): string {
  return options.out === undefined ? clusterLayout(context.home, options.name).folder : resolve(options.out);
}

/** @throws Failure if there is no CA yet. Creating one here would yield certificates that nothing trusts. */
export function requireAuthorities(context: Context, options: PkiFolderOptions): string {
  const pki = join(pkiHome(context, options), 'pki');
  if (!existsSync(join(pki, 'ca.key'))) {
    throw new Failure(
      `${pki} holds no authority that could sign: make it with ${hintFor(options, 'pki init')}, or name it with --out`,
    );
  }
  return pki;
}
