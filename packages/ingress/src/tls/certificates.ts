import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import type { Ingress, Secret } from '@wherry/api';
import { contextOptions, type Logger } from '@wherry/daemon';
import { type ByHost, ofHost } from '../routing/hosts.ts';

/** The key of the TLS Secret for each host. */
export type CertificateTable = ByHost<string | undefined>;

/** The certificate of a Gateway's listener. */
export interface ListenerCertificate {
  /** '' for any host. */
  readonly host: string;
  /** `namespace/name` */
  readonly secret: string;
}

/** PEM, as in the Secret. */
export type CertificatePair = SecureContextOptions;

interface Usable {
  readonly context: SecureContext;
  readonly pair: CertificatePair;
}

/**
 * A TLS entry without hosts applies to the hosts of its Ingress's rules. The first entry for a host wins, and Ingresses
 * come before listeners.
 */
export function planCertificates(
  ingresses: readonly Ingress[],
  listeners: readonly ListenerCertificate[] = [],
): CertificateTable {
  const exact = new Map<string, string>();
  const wildcard = new Map<string, string>();
  const deepWildcard = new Map<string, string>();
  for (const { metadata, spec } of ingresses) {
    for (const { hosts = [], secretName } of spec?.tls ?? []) {
      if (secretName === undefined) {
        continue;
      }
      const named =
        hosts.length > 0 ? hosts : (spec?.rules ?? []).flatMap(({ host }) => (host === undefined ? [] : [host]));
      for (const host of named.map((name) => name.toLowerCase())) {
        const [table, key] = host.startsWith('*.') ? [wildcard, host.slice(1)] : [exact, host];
        if (!table.has(key)) {
          table.set(key, `${metadata?.namespace ?? ''}/${secretName}`);
        }
      }
    }
  }
  for (const { host, secret } of listeners) {
    const [tables, key] = host.startsWith('*.') ? [[wildcard, deepWildcard], host.slice(1)] : [[exact], host];
    for (const table of tables) {
      if (host !== '' && !table.has(key)) {
        table.set(key, secret);
      }
    }
  }
  return { exact, wildcard, deepWildcard, any: listeners.find(({ host }) => host === '')?.secret };
}

/** TLS contexts, created from Secrets on first use and cached. */
export class Certificates {
  readonly #secretOf: (key: string) => Secret | undefined;
  /** `namespace/name` of the Secret for clients without SNI or with an unknown host. */
  readonly #defaultSecret: string | undefined;
  /** The certificate for those clients if the default Secret is not set or cannot be used. */
  readonly #selfSigned: Usable;
  readonly #logger: Logger;
  readonly #read = new WeakMap<Secret, Usable | 'invalid'>();
  table: CertificateTable = planCertificates([]);

  constructor(
    secretOf: (key: string) => Secret | undefined,
    defaultSecret: string | undefined,
    selfSigned: { readonly cert: string; readonly key: string },
    logger: Logger,
  ) {
    this.#secretOf = secretOf;
    this.#defaultSecret = defaultSecret;
    const pair = contextOptions(selfSigned);
    this.#selfSigned = { context: createSecureContext(pair), pair };
    this.#logger = logger;
  }

  for(host: string): SecureContext {
    return this.#usableFor(host).context;
  }

  /** The certificate for clients without SNI. It is the same object until the Secret changes. */
  get unnamed(): CertificatePair {
    return this.#usableFor('').pair;
  }

  /** Whether the Secret exists and holds a valid certificate and key. */
  has(secret: string): boolean {
    return this.#usable(secret) !== undefined;
  }

  #usableFor(host: string): Usable {
    return this.#usable(ofHost(this.table, host)) ?? this.#usable(this.#defaultSecret) ?? this.#selfSigned;
  }

  #usable(key: string | undefined): Usable | undefined {
    const secret = key === undefined ? undefined : this.#secretOf(key);
    if (secret === undefined) {
      return undefined;
    }
    const known = this.#read.get(secret) ?? this.#open(secret, key ?? '');
    this.#read.set(secret, known);
    return known === 'invalid' ? undefined : known;
  }

  #open({ data }: Secret, key: string): Usable | 'invalid' {
    try {
      const pair = contextOptions({ cert: atob(data?.['tls.crt'] ?? ''), key: atob(data?.['tls.key'] ?? '') });
      if (pair.cert === undefined) {
        throw new Error('it has no tls.crt and tls.key');
      }
      return { context: createSecureContext(pair), pair };
    } catch (error) {
      this.#logger.warn({ err: error, secret: key }, 'cannot use the certificate of a Secret');
      return 'invalid';
    }
  }
}
