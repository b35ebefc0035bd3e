// Upstream: BuildConfigFromFlags in k8s.io/client-go/tools/clientcmd, and InClusterConfig in k8s.io/client-go/rest.
import { readFileSync, statSync } from 'node:fs';
import type { Logger } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { ServerConnection } from '../transport/undici-transport.ts';
import { readConnection } from './read-connection.ts';

const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

export interface ConnectionSource {
  /** --master */
  readonly master?: string | undefined;
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** Gets the kubeconfig's unknown keys. */
  readonly logger?: Logger;
}

/**
 * @param kubeconfig empty if none is given
 * @throws Error with upstream's message
 */
export function daemonConnection(
  kubeconfig: string,
  { master, environment = {}, logger }: ConnectionSource,
): ServerConnection {
  if (kubeconfig !== '') return { ...ofFile(kubeconfig, logger), ...(master && { server: master }) };
  if (master) return { server: master };
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = environment;
  if (!host || !port)
    throw new Error(
      'invalid configuration: no configuration has been provided: give --kubeconfig, or with --config its clientConnection.kubeconfig',
    );
  const read = (name: string): string => readFileSync(`${ACCOUNT_FOLDER}/${name}`, 'utf8');
  return { server: `https://${formatHostPort(host, Number(port))}`, token: read('token').trim(), ca: read('ca.crt') };
}

function ofFile(path: string, logger: Logger | undefined): ServerConnection {
  // Upstream's error for a missing file is that of stat.
  statSync(path);
  return readConnection(path, logger);
}
