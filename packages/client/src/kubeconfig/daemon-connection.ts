// Upstream: BuildConfigFromFlags in k8s.io/client-go/tools/clientcmd, and InClusterConfig in k8s.io/client-go/rest.
import { statSync } from 'node:fs';
import { readText } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { type CredentialsHost, followCredentials } from '../credentials/follow-credentials.ts';
import type { ServerConnection } from '../transport/undici-transport.ts';
import { followConnection } from './read-connection.ts';

const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

export interface ConnectionSource {
  /** The value of --master. */
  readonly master?: string | undefined;
  readonly environment?: Readonly<Record<string, string | undefined>>;
}

/**
 * @param kubeconfig empty if none is given
 * @throws Error with upstream's message
 */
export function daemonConnection(
  kubeconfig: string,
  { master, environment = {} }: ConnectionSource,
  host: CredentialsHost,
): ServerConnection {
  if (kubeconfig !== '') {
    // Upstream's error for a missing file is that of stat.
    statSync(kubeconfig);
    return { ...followConnection(kubeconfig, host), ...(master && { server: master }) };
  }
  if (master) {
    return { server: master };
  }
  const { KUBERNETES_SERVICE_HOST: address, KUBERNETES_SERVICE_PORT: port } = environment;
  if (!address || !port) {
    throw new Error(
      'invalid configuration: no configuration has been provided: give --kubeconfig, or with --config its clientConnection.kubeconfig',
    );
  }
  return {
    server: `https://${formatHostPort(address, Number(port))}`,
    ...followCredentials({ tokenFile: 'token' }, ACCOUNT_FOLDER, host),
    ca: readText(`${ACCOUNT_FOLDER}/ca.crt`),
  };
}
