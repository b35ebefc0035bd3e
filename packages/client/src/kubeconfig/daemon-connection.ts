// Upstream: BuildConfigFromFlags in k8s.io/client-go/tools/clientcmd, and InClusterConfig in k8s.io/client-go/rest.
import { readFileSync, statSync } from 'node:fs';
import { formatHostPort, messageOf } from '@wherry/formats';
import type { ServerConnection } from '../transport/undici-transport.ts';
import { readConnection } from './read-connection.ts';

const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

export interface ConnectionSource {
  /** --master */
  readonly master?: string | undefined;
  readonly environment?: Readonly<Record<string, string | undefined>>;
}

/**
 * @param kubeconfig empty if none is given
 * @throws Error with upstream's message
 */
export function daemonConnection(kubeconfig: string, { master, environment = {} }: ConnectionSource): ServerConnection {
  if (kubeconfig !== '') return { ...ofFile(kubeconfig), ...(master && { server: master }) };
  if (master) return { server: master };
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = environment;
  if (!host || !port)
    throw new Error(
      'invalid configuration: no configuration has been provided: give --kubeconfig, or with --config its clientConnection.kubeconfig',
    );
  const read = (name: string): string => readFileSync(`${ACCOUNT_FOLDER}/${name}`, 'utf8');
  return { server: `https://${formatHostPort(host, Number(port))}`, token: read('token').trim(), ca: read('ca.crt') };
}

function ofFile(path: string): ServerConnection {
  statSync(path);
  try {
    return readConnection(path);
  } catch (cause) {
    throw new Error(`error loading config file "${path}": ${messageOf(cause)}`, { cause });
  }
}
