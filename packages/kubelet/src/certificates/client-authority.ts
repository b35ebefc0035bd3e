// The CA of the kubelet's clients. Upstream: cmd/kubelet/app/auth.go, BuildAuthn.
import { readFile } from 'node:fs/promises';
import { followFiles, type Host } from '@wherry/daemon';
import { parseBundle } from '@wherry/formats';

/**
 * Reads --client-ca-file, and follows it until the scope closes.
 * @param path empty if no client certificate is trusted
 * @returns a function that gives the current bundle, as PEM
 * @throws Error if the file has no certificate
 */
export async function followClientCa(
  path: string,
  host: Pick<Host, 'clock' | 'logger' | 'scope'>,
): Promise<() => string> {
  if (path === '') return () => '';
  let bundle = '';
  const apply = ([text = '']: readonly string[]): void => {
    parseBundle(text);
    bundle = text;
  };
  try {
    apply([await readFile(path, 'utf8')]);
  } catch (cause) {
    throw new Error(`failed to construct kubelet dependencies: unable to load client CA file ${path}`, { cause });
  }
  followFiles({ purpose: 'client-ca-bundle', paths: [path], texts: [bundle], apply }, host);
  return () => bundle;
}
