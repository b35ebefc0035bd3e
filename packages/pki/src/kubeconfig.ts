import type { Pair } from './check-certificate.ts';

export interface KubeconfigOptions {
  /** Name of the cluster and context entries. */
  readonly cluster: string;
  readonly user: string;
  /** URL of the API server. */
  readonly server: string;
  readonly authority: string;
  readonly identity: Pair;
}

/** A kubeconfig with one cluster, user and context. Credentials are embedded, so it can be copied to another host. */
export function renderKubeconfig(options: KubeconfigOptions): string {
  const encode = (text: string): string => Buffer.from(text).toString('base64');
  const cluster = yamlName(options.cluster);
  const user = yamlName(options.user);
  return [
    'apiVersion: v1',
    'kind: Config',
    'clusters:',
    `- name: ${cluster}`,
    '  cluster:',
    `    certificate-authority-data: ${encode(options.authority)}`,
    `    server: ${options.server}`,
    'users:',
    `- name: ${user}`,
    '  user:',
    `    client-certificate-data: ${encode(options.identity.cert)}`,
    `    client-key-data: ${encode(options.identity.key)}`,
    'contexts:',
    `- name: ${cluster}`,
    '  context:',
    `    cluster: ${cluster}`,
    `    user: ${user}`,
    `current-context: ${cluster}`,
    '',
  ].join('\n');
}

/** Quotes a name that YAML would read as something else, such as `no` or `010`. */
function yamlName(name: string): string {
  const isPlain = /^[a-z](?:[\w.@:-]*\w)?$/i.test(name) && !/^(?:y|n|yes|no|on|off|true|false|null)$/i.test(name);
  return isPlain ? name : JSON.stringify(name);
}
