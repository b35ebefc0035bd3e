// Upstream: staging/src/k8s.io/apiserver/pkg/server/options/authentication.go.
import type { Authorities } from './caller-of.ts';

function listIn(data: Readonly<Record<string, string>>, key: string): readonly string[] {
  return JSON.parse(data[`requestheader-${key}`] ?? '[]') as readonly string[];
}

/**
 * The CAs in the ConfigMap kube-system/extension-apiserver-authentication, which the API server publishes.
 * @throws SyntaxError when a list in it is not valid JSON
 */
export function authoritiesIn(data: Readonly<Record<string, string>>): Authorities {
  const authority = data['requestheader-client-ca-file'];
  const frontProxy = authority && {
    authority,
    allowedNames: listIn(data, 'allowed-names'),
    userHeaders: listIn(data, 'username-headers'),
    uidHeaders: listIn(data, 'uid-headers'),
    groupHeaders: listIn(data, 'group-headers'),
    extraPrefixes: listIn(data, 'extra-headers-prefix'),
  };
  return { clients: data['client-ca-file'] ?? '', frontProxy: frontProxy || undefined };
}
