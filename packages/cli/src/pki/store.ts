import type { Context } from '@wherry/clusters/home';
import { ensureTree, storeCertificates } from '@wherry/pki';
import { serverNames } from './addresses.ts';
import { type PkiFolderOptions, requireAuthorities } from './folder.ts';
import { report } from './init.ts';

export interface MemberOptions extends PkiFolderOptions {
  readonly address: readonly string[];
}

/** Creates a store member's server and peer certificates. */
export async function storePki(context: Context, member: string, options: MemberOptions): Promise<void> {
  const pki = requireAuthorities(context, options);
  const specs = storeCertificates({ name: member, ...serverNames(options.address) });
  report(context, pki, await ensureTree(pki, specs, context.clock.now()));
}
