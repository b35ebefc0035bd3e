import { realpathSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type Context, visibleNamesIn } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { table, withKubeconfigLocks } from '@wherry/kubectl';
import { type CertificateInfo, listTree, type Pair, readPair, renew } from '@wherry/pki';
import { hintFor } from '@wherry/presets';
import { type PkiFolderOptions, requireAuthorities } from './folder.ts';

export interface RenewOptions extends PkiFolderOptions {
  readonly validity: number;
}

const DAY_MS = 86_400_000;

/** Prints when each certificate expires, soonest first. */
export async function showExpiration(context: Context, options: PkiFolderOptions): Promise<void> {
  const all = await listTree(requireAuthorities(context, options));
  context.terminal.out(expirationTable(all, context.clock.now()));
}

export function expirationTable(all: readonly CertificateInfo[], nowMs: number): string {
  const row = ({ name, endsAtMs, signedBy }: CertificateInfo) => {
    const leftMs = endsAtMs - nowMs;
    const left = leftMs > DAY_MS ? `${Math.floor(leftMs / DAY_MS)}d` : leftMs > 0 ? formatDuration(leftMs) : 'expired';
    return [name, new Date(endsAtMs).toISOString(), left, signedBy ?? ''];
  };
  const rows = all.toSorted((a, b) => a.endsAtMs - b.endsAtMs).map(row);
  return table(['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY'], rows);
}

/** @param names the certificates to renew; if empty, all except the CAs */
export async function renewCertificates(
  context: Context,
  names: readonly string[],
  options: RenewOptions,
): Promise<void> {
  const pki = requireAuthorities(context, options);
  const all = async () =>
    (await listTree(pki)).filter(({ signedBy }) => signedBy !== undefined).map(({ name }) => name);
  const wanted = names.length > 0 ? names : await all();
  for (const name of wanted) {
    const before = await readPair(pki, name);
    await renew(pki, name, options.validity, context.clock.now());
    const after = await readPair(pki, name);
    if (before !== undefined && after !== undefined) {
      await updateKubeconfigs(dirname(pki), before, after);
    }
  }
  context.terminal.out(`${wanted.length === 1 ? wanted[0] : `${wanted.length} certificates`}: renewed`);
  context.terminal.err(
    `Daemons read them when they start: ${hintFor(options, 'up')} restarts those whose files have changed.`,
  );
}

/** A cluster's kubeconfigs embed their certificates, so they must be updated too. */
async function updateKubeconfigs(folder: string, before: Pair, after: Pair): Promise<void> {
  const conf = join(folder, 'kubeconfigs');
  const files = visibleNamesIn(conf);
  const paths = [join(folder, 'kubeconfig'), ...files.map((name) => join(conf, name))];
  for (const path of paths.filter((each) => statSync(each, { throwIfNoEntry: false })?.isFile())) {
    await withKubeconfigLocks([path], () => updateKubeconfig(path, before, after));
  }
}

async function updateKubeconfig(path: string, before: Pair, after: Pair): Promise<void> {
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  const text = await readFile(path, 'utf8');
  // After an interrupted renewal the key may be another one. `up` rewrites such a file.
  if (!text.includes(base64(before.cert)) || !text.includes(base64(before.key))) {
    return;
  }
  const renewed = text
    .replaceAll(base64(before.cert), () => base64(after.cert))
    .replaceAll(base64(before.key), () => base64(after.key));
  await writeAtomically(realpathSync(path), renewed, 0o600);
}
