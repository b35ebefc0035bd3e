// The fields of a kubeconfig, and their rules. Upstream: loader.go and validation.go in k8s.io/client-go/tools/clientcmd.
import { checkKind, type Decoded, isObject } from '@wherry/formats';
import { proxyUrlProblem } from '../transport/proxy-rules.ts';
import { readDocuments } from '../yaml/documents.ts';
import type { Source } from '../yaml/encoding.ts';
import { decodeTypedFile, type Warn } from '../yaml/typed-file.ts';
import { readYaml } from '../yaml/yaml.ts';

const extensions = [{ name: 'string', extension: 'any' }] as const;
const clusterShape = {
  server: 'string',
  'tls-server-name': 'string',
  'insecure-skip-tls-verify': 'boolean',
  'certificate-authority': 'string',
  'certificate-authority-data': 'bytes',
  'proxy-url': 'string',
  'disable-compression': 'boolean',
  extensions,
} as const;
const userShape = {
  'client-certificate': 'string',
  'client-certificate-data': 'bytes',
  'client-key': 'string',
  'client-key-data': 'bytes',
  token: 'string',
  tokenFile: 'string',
  as: 'string',
  'as-uid': 'string',
  'as-groups': ['string'],
  'as-user-extra': { '*': ['string'] },
  username: 'string',
  password: 'string',
  'auth-provider': { '*': 'any' },
  exec: { '*': 'any' },
  extensions,
} as const;
const shape = {
  'current-context': 'string',
  clusters: [{ name: 'string', cluster: clusterShape }],
  users: [{ name: 'string', user: userShape }],
  contexts: [{ name: 'string', context: { cluster: 'string', user: 'string', namespace: 'string', extensions } }],
  preferences: { colors: 'boolean', extensions },
  extensions,
} as const;
const form = { apiVersion: 'v1', kind: 'Config' } as const;

export type KubeconfigFile = Decoded<typeof shape>;
export type KubeconfigCluster = Decoded<typeof clusterShape>;
export type KubeconfigUser = Decoded<typeof userShape>;

/** @throws Error that names the field */
export function decodeKubeconfig(source: Source, warn: Warn): KubeconfigFile {
  const file = decodeTypedFile(readYaml(source), { forms: [form], assumed: form, shape }, warn);
  for (const list of ['clusters', 'users', 'contexts'] as const) {
    const names = (file[list] ?? []).map(({ name = '' }) => name);
    const repeated = names.find((name, index) => names.indexOf(name) !== index);
    if (repeated !== undefined) {
      throw new Error(`duplicate name ${JSON.stringify(repeated)} in list ${list}`);
    }
  }
  return file;
}

/** @throws Error if a parsed file has another kind or version. As for kubectl, it may name none */
export function checkKubeconfigKind(value: unknown): void {
  checkKind(value, { forms: [form], assumed: form });
}

/**
 * Checks a file that is about to be rewritten. It is stricter than kubectl, which drops further documents, and takes
 * any file without a kind for a kubeconfig.
 * @throws Error that says why it is none
 */
export function checkIsKubeconfig(source: Source): void {
  const [first = {}, ...others] = readDocuments(source);
  checkKubeconfigKind(first);
  if (others.length > 0) {
    throw new Error('it has more than one document');
  }
  if (!isObject(first) || first['kind'] !== form.kind) {
    decodeKubeconfig(source, (problem) => {
      throw new Error(`it lacks "kind: Config", and has the ${problem}`);
    });
  }
}

export function clusterProblems(name: string, cluster: KubeconfigCluster): readonly string[] {
  const problems: string[] = [];
  // The URL may hold a password, so it is not quoted.
  const ofProxy = cluster['proxy-url'] ? proxyUrlProblem(cluster['proxy-url']) : undefined;
  if (ofProxy !== undefined) {
    problems.push(`invalid 'proxy-url' for cluster "${name}": ${ofProxy}`);
  }
  const hasFile = Boolean(cluster['certificate-authority']);
  const hasData = Boolean(cluster['certificate-authority-data']);
  if (hasFile && hasData) {
    problems.push(`certificate-authority-data and certificate-authority are both specified for ${name}`);
  }
  if ((hasFile || hasData) && cluster['insecure-skip-tls-verify']) {
    problems.push(
      `specifying a root certificates file with the insecure flag is not allowed: ${name} has certificate-authority and insecure-skip-tls-verify`,
    );
  }
  return problems;
}

export function userProblems(name: string, user: KubeconfigUser): readonly string[] {
  const problems: string[] = [];
  if (user['client-certificate'] || user['client-certificate-data']) {
    for (const field of ['client-certificate', 'client-key'] as const) {
      if (user[field] && user[`${field}-data`]) {
        problems.push(`${field}-data and ${field} are both specified for ${name}`);
      }
    }
    if (!user['client-key'] && !user['client-key-data']) {
      problems.push(
        `client-key-data or client-key must be specified for ${name} to use the clientCert authentication method`,
      );
    }
  }
  if (user.token && (user.username || user.password)) {
    problems.push(
      `more than one authentication method found for ${name}; found [token basicAuth], only one is allowed`,
    );
  }
  const hasDetails = user['as-uid'] || user['as-groups']?.length || Object.keys(user['as-user-extra'] ?? {}).length;
  if (hasDetails && !user.as) {
    problems.push(`requesting uid, groups or user-extra for ${name} without impersonating a user: "as" is missing`);
  }
  return problems;
}
