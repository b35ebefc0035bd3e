// Upstream: k8s.io/apiserver/pkg/authentication/authenticatorfactory/delegating.go.
import type { IncomingMessage } from 'node:http';
import { clientCertificate } from '@wherry/daemon';
import type { Access } from './delegated-access.ts';
import { bearerToken, type Caller, certificateUser, type FrontProxy, proxiedUser } from './request-user.ts';

/** The CAs whose client certificates a server trusts. */
export interface Authorities {
  /** The client CA, as PEM. */
  readonly clients: string | undefined;
  readonly frontProxy?: FrontProxy | undefined;
}

/**
 * Authenticates a request to a daemon: by a proxy's headers, by client certificate, then by bearer token.
 * @param onRefused is told why, if the request has credentials and none of them is valid
 */
export async function callerOf(
  message: IncomingMessage,
  { clients, frontProxy }: Authorities,
  access: Access,
  onRefused?: (error: Error) => void,
): Promise<Caller | undefined> {
  const { socket, headersDistinct } = message;
  const request = {
    headers: (name: string) => headersDistinct[name] ?? [],
    headerNames: () => Object.keys(headersDistinct),
  };
  const certificate = clientCertificate(socket, clients);
  const proxied = frontProxy && proxiedUser(request, clientCertificate(socket, frontProxy.authority), frontProxy);
  const user = proxied ?? certificateUser(certificate);
  if (typeof user === 'object') {
    return user;
  }

  const token = bearerToken(request);
  const caller = token === undefined ? undefined : await access.authenticate(token);
  if (caller !== undefined) {
    return caller;
  }

  const problems: string[] = [];
  if (user !== undefined && clients !== undefined) {
    problems.push(user);
  }
  if (token !== undefined) {
    problems.push('invalid bearer token');
  }
  if (problems.length > 0) {
    onRefused?.(new Error(problems.join(', ')));
  }
  return undefined;
}
