// Who calls: the API server speaks for others and says so in headers; anybody else has a certificate or a token of his own.
import { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { TLSSocket } from 'node:tls';
import type { Access, Caller } from '@wherry/client';

/** Of the ConfigMap kube-system/extension-apiserver-authentication, which every API server publishes. */
export interface Authorities {
  /** PEM: signs certificates of clients. */
  readonly clients: string;
  /** undefined: nobody may speak for others. */
  readonly frontProxy: FrontProxy | undefined;
}

export interface FrontProxy {
  /** PEM: signs certificates of those who may speak for others. */
  readonly authority: string;
  /** Common names; empty for all. */
  readonly allowedNames: readonly string[];
  readonly userHeaders: readonly string[];
  readonly groupHeaders: readonly string[];
  readonly extraPrefixes: readonly string[];
}

function listIn(data: Readonly<Record<string, string>>, key: string): readonly string[] {
  return JSON.parse(data[`requestheader-${key}`] ?? '[]') as readonly string[];
}

/** @throws SyntaxError when somebody has written nonsense into the map */
export function authoritiesIn(data: Readonly<Record<string, string>>): Authorities {
  const authority = data['requestheader-client-ca-file'];
  const frontProxy = authority && {
    authority,
    allowedNames: listIn(data, 'allowed-names'),
    userHeaders: listIn(data, 'username-headers'),
    groupHeaders: listIn(data, 'group-headers'),
    extraPrefixes: listIn(data, 'extra-headers-prefix').map((prefix) => prefix.toLowerCase()),
  };
  return { clients: data['client-ca-file'] ?? '', frontProxy: frontProxy || undefined };
}

function asList(value: string | readonly string[] | undefined): readonly string[] {
  if (value === undefined) return [];
  return typeof value === 'string' ? [value] : value;
}

/** The connection has checked that one of the authorities signed it; this tells which. */
function isSignedBy(certificate: Buffer, authority: string): boolean {
  const signed = new X509Certificate(certificate);
  // There are two while one is being replaced.
  const signers = authority.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return signers.some((signer) => signed.verify(new X509Certificate(signer).publicKey));
}

function spokenFor({ headersDistinct: headers }: IncomingMessage, proxy: FrontProxy): Caller | undefined {
  const valuesOf = (names: readonly string[]) => names.flatMap((name) => headers[name.toLowerCase()] ?? []);
  const [name] = valuesOf(proxy.userHeaders);
  if (name === undefined) return undefined;
  const extra = Object.entries(headers).flatMap(([header, values = []]) => {
    const prefix = proxy.extraPrefixes.find((one) => header.startsWith(one));
    return prefix === undefined ? [] : [[decodeURIComponent(header.slice(prefix.length)), values] as const];
  });
  return { name, groups: valuesOf(proxy.groupHeaders), extra: Object.fromEntries(extra) };
}

/** @returns undefined for nobody */
export async function callerOf(
  request: IncomingMessage,
  { frontProxy }: Authorities,
  access: Access,
): Promise<Caller | undefined> {
  const { socket } = request;
  if (socket instanceof TLSSocket && socket.authorized) {
    const { raw, subject } = socket.getPeerCertificate();
    const name = asList(subject.CN)[0] ?? '';
    if (frontProxy !== undefined && isSignedBy(raw, frontProxy.authority)) {
      const { allowedNames } = frontProxy;
      const isAllowed = allowedNames.length === 0 || allowedNames.includes(name);
      return isAllowed ? spokenFor(request, frontProxy) : undefined;
    }
    return { name, groups: [...asList(subject.O), 'system:authenticated'] };
  }
  const token = /^Bearer (\S+)$/i.exec(request.headers.authorization ?? '')?.[1];
  return token === undefined ? undefined : await access.authenticate(token);
}
