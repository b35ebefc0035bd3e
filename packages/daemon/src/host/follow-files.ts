// The certificates of a server, which it reads again while it runs.
// Upstream: k8s.io/apiserver/pkg/server/dynamiccertificates.
import { describeError, explaining, parseCertificates } from '@wherry/formats';
import { readText } from '../files/read-file.ts';
import { keepReloading } from '../scope/keep-reloading.ts';
import { loadKeyPair } from '../tls/keys.ts';
import type { Host } from './run-daemon.ts';

/** Files are polled, since a user's inotify instances may be used up. */
const POLL_MS = 1_000;

type Follower = Pick<Host, 'clock' | 'logger' | 'scope'>;

/** Files that only make sense together, such as a certificate and its key. */
export interface FollowedFiles {
  /** Upstream's name of their purpose, for example `serving-cert`. */
  readonly purpose: string;
  readonly paths: readonly string[];
  /** The contents of the files when they were first read. */
  readonly texts: readonly string[];
  /** @throws Error if the new contents cannot be used */
  apply(texts: readonly string[]): void;
}

/** Applies each change until the scope closes. A missing or invalid file changes nothing, and is logged until it is repaired. */
export function followFiles(files: FollowedFiles, host: Follower): void {
  const { logger } = host;
  const name = [files.purpose, ...files.paths].join('::');
  let applied = files.texts;
  const reload = (): void => {
    const texts = files.paths.map(readText);
    if (texts.every((text, index) => text === applied[index])) {
      return;
    }
    files.apply(texts);
    applied = texts;
    logger.info({ name }, 'loaded changed certificate files');
  };
  const report = (error: unknown): void => {
    const err = `key failed with : ${describeError(error)}`;
    logger.warn({ err, name, effect: 'the previous ones stay in force' }, 'Unhandled Error');
  };
  keepReloading({ name, everyMs: POLL_MS, reload, report }, host);
}

/** What has been read from files, and a way to get each change. */
export interface Followable<T> {
  readonly initial: T;
  /** @param onChange may throw for a value that it cannot use */
  follow(onChange: (next: T) => void, host: Follower): void;
}

export interface PemPair {
  readonly cert: string;
  readonly key: string;
}

/**
 * @param purpose upstream's name for the pair, such as `serving-cert`
 * @throws Error with upstream's message and the paths, if they are no pair
 */
export function openKeyPair(purpose: string, certPath: string, keyPath: string): Followable<PemPair> {
  return open(purpose, [certPath, keyPath], ([cert = '', key = ''], name) => {
    if (cert === '' || key === '') {
      throw new Error(`missing content for serving cert "${name}"`);
    }
    explaining(name, () => loadKeyPair(cert, key));
    return { cert, key };
  });
}

/**
 * A bundle of CAs, as PEM.
 * @param purpose upstream's name for it, such as `client-ca-bundle`
 * @throws Error with upstream's message and the path, unless it has certificates and all are well-formed
 */
export function openBundle(purpose: string, path: string): Followable<string> {
  return open(purpose, [path], ([text = ''], name) => {
    if (text === '') {
      throw new Error(`missing content for CA bundle "${name}"`);
    }
    explaining(`error loading CA bundle for "${name}"`, () => parseCertificates(text));
    return text;
  });
}

function open<T>(
  purpose: string,
  paths: readonly string[],
  parse: (texts: readonly string[], name: string) => T,
): Followable<T> {
  const name = [purpose, ...paths].join('::');
  const texts = paths.map(readText);
  return {
    initial: parse(texts, name),
    follow(onChange, host) {
      followFiles({ purpose, paths, texts, apply: (changed) => onChange(parse(changed, name)) }, host);
    },
  };
}

/** These functions belong to a daemon's platform, since a simulation has no files of certificates. */
export const certificateFiles = { openBundle, openKeyPair };

export type CertificateFiles = typeof certificateFiles;
