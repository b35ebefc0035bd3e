import type { Pair } from './check-certificate.ts';

export interface KubeconfigOptions {
  /** Name of the cluster and context entries. */
  readonly cluster: string;
  readonly user: string;
  /** URL of the API server. */
  readonly server: string;
  /** The name that the server's certificate is checked for, if it lacks the URL's host. */
  readonly serverName?: string;
  readonly authority: string;
  readonly identity: Pair;
}

/** A kubeconfig with one cluster, user and context. Credentials are embedded, so it can be copied to another host. */
export function renderKubeconfig(options: KubeconfigOptions): string {
  return render(options, [options.user]);
}

/**
 * A kubeconfig for people. Of several files, kubectl keeps the first user of each name, so the context's user is named
 * after the cluster. A second entry has the plain name, which scripts give to `--user`.
 */
export function renderMergeableKubeconfig(options: KubeconfigOptions): string {
  return render(options, [`${options.user}@${options.cluster}`, options.user]);
}

/** @param users the names of entries with the same credentials; the context has the first */
function render(options: KubeconfigOptions, users: readonly [string, ...string[]]): string {
  const encode = (text: string): string => Buffer.from(text).toString('base64');
  const cluster = yamlName(options.cluster);
  return [
    'apiVersion: v1',
    'kind: Config',
    'clusters:',
    `- name: ${cluster}`,
    '  cluster:',
    `    certificate-authority-data: ${encode(options.authority)}`,
    `    server: ${options.server}`,
    ...(options.serverName === undefined ? [] : [`    tls-server-name: ${yamlName(options.serverName)}`]),
    'users:',
    ...users.flatMap((user) => [
      `- name: ${yamlName(user)}`,
      '  user:',
      `    client-certificate-data: ${encode(options.identity.cert)}`,
      `    client-key-data: ${encode(options.identity.key)}`,
    ]),
    'contexts:',
    `- name: ${cluster}`,
    '  context:',
    `    cluster: ${cluster}`,
    `    user: ${yamlName(users[0])}`,
    `current-context: ${cluster}`,
    '',
  ].join('\n');
}

/** Quotes a name that YAML would read as something else, such as `no` or `010`. */
function yamlName(name: string): string {
  const isPlain = /^[a-z](?:[\w.@:-]*\w)?$/i.test(name) && !/^(?:y|n|yes|no|on|off|true|false|null)$/i.test(name);
  return isPlain ? name : JSON.stringify(name);
}
