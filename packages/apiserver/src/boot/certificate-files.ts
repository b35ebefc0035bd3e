// The files that upstream reads again while it runs. The keys of service accounts are not among them, nor the CAs
// of the store and of the kubelets. The store's client reads its own certificate for each connection.
import type { FollowedFiles } from '@wherry/daemon';
import { messageOf, parseBundle, parseKeyPair } from '@wherry/formats';
import type { Files } from './files.ts';
import type { ApiserverFlags } from './flags.ts';

interface Changes {
  serving(certificate: string, key: string): void;
  /** A CA of `Files` has been replaced. */
  authority(): void;
}

/**
 * Their changes replace the contents of `files`.
 * @throws Error for one that is invalid already
 */
export function certificateFiles(flags: ApiserverFlags, files: Files, changes: Changes): readonly FollowedFiles[] {
  const { certificate, key, kubelet, proxy, frontProxy } = files;
  const followed = [
    keyPair(
      'serving-cert',
      [flags['tls-cert-file'], flags['tls-private-key-file']],
      { certificate, key },
      changes.serving,
    ),
  ];
  if (kubelet)
    followed.push(
      keyPair('kubelet-client-cert', [flags['kubelet-client-certificate'], flags['kubelet-client-key']], kubelet),
    );
  if (proxy)
    followed.push(
      keyPair('aggregator-proxy-cert', [flags['proxy-client-cert-file'], flags['proxy-client-key-file']], proxy),
    );
  if (flags['client-ca-file'] !== '') {
    followed.push(
      bundle('client-ca-bundle', flags['client-ca-file'], files.clientAuthority, (text) => {
        files.clientAuthority = text;
        changes.authority();
      }),
    );
  }
  if (frontProxy) {
    followed.push(
      bundle('request-header', flags['requestheader-client-ca-file'] ?? '', frontProxy.authority, (text) => {
        frontProxy.authority = text;
        changes.authority();
      }),
    );
  }
  return followed;
}

function keyPair(
  purpose: string,
  [certificatePath = '', keyPath = '']: readonly (string | undefined)[],
  pair: { certificate: string; key: string },
  onChange?: Changes['serving'],
): FollowedFiles {
  try {
    parseKeyPair(pair.certificate, pair.key);
  } catch (cause) {
    throw new Error(`${messageOf(cause)} (${certificatePath}, ${keyPath})`, { cause });
  }
  return {
    purpose,
    paths: [certificatePath, keyPath],
    texts: [pair.certificate, pair.key],
    apply([certificate = '', key = '']) {
      parseKeyPair(certificate, key);
      onChange?.(certificate, key);
      pair.certificate = certificate;
      pair.key = key;
    },
  };
}

function bundle(purpose: string, path: string, initial: string, onChange: (text: string) => void): FollowedFiles {
  const checked = (text: string): string => {
    if (text === '') throw new Error(`missing content for CA bundle "${purpose}::${path}"`);
    try {
      parseBundle(text);
      return text;
    } catch (cause) {
      throw new Error(
        `error loading CA bundle for "${purpose}::${path}": data does not contain any valid RSA or ECDSA certificates`,
        { cause },
      );
    }
  };
  return { purpose, paths: [path], texts: [checked(initial)], apply: ([text = '']) => onChange(checked(text)) };
}
