// Puts a cluster's address and credentials into a kubeconfig to which its user may have added.
import { checkIsKubeconfig, readYaml, toYaml } from '@wherry/client';
import { isObject, jsonEqual } from '@wherry/formats';

type Fields = Readonly<Record<string, unknown>>;

interface Entry extends Fields {
  readonly name: string;
}

interface Kubeconfig extends Fields {
  readonly clusters: readonly Entry[];
  readonly users: readonly Entry[];
  readonly contexts: readonly Entry[];
}

const generatedFields = {
  file: ['apiVersion', 'kind', 'clusters', 'users', 'contexts', 'current-context'],
  cluster: ['certificate-authority-data', 'server'],
  user: ['client-certificate-data', 'client-key-data'],
  context: ['cluster', 'user'],
};

/** Clients refuse these beside the generated fields. */
const conflictingFields = ['certificate-authority', 'insecure-skip-tls-verify', 'client-certificate', 'client-key'];

/**
 * @param generated a kubeconfig with one cluster and one context
 * @returns `existing` itself if it needs no change; undefined if it is no kubeconfig
 */
export function mergeKubeconfig(existing: string, generated: string): string | undefined {
  if (existing === generated || isGenerated(existing)) {
    return generated;
  }
  const found = parse(existing);
  const own = parse(generated);
  if (found === undefined || own === undefined) {
    return undefined;
  }
  const file = withCurrentName(found, own);
  const users = withEntries(file.users, own.users, (old, fresh) => renewed(old, fresh, 'user'));
  const clusters = withEntries(file.clusters, own.clusters, (old, fresh) => renewed(old, fresh, 'cluster'));
  const contexts = withEntries(file.contexts, own.contexts, (old, fresh) => {
    const { user } = fieldsOf(old, 'context');
    const isUsersChoice = has(users, user) && !has(own.users, user);
    const context = { ...fieldsOf(old, 'context'), ...fieldsOf(fresh, 'context'), ...(isUsersChoice && { user }) };
    return { ...old, context };
  });
  const current = has(contexts, file['current-context']) ? file['current-context'] : own['current-context'];
  const merged = { ...file, ...own, clusters, users, contexts, 'current-context': current };
  return jsonEqual(merged, found) ? existing : toYaml(merged);
}

/** Whether the text has nothing that a user has added, whichever cluster and identity it is for. */
export function isGenerated(text: string): boolean {
  if (text.trim() === '') {
    return true;
  }
  const file = parse(text);
  const [cluster] = file?.clusters ?? [];
  const [context] = file?.contexts ?? [];
  if (file === undefined || cluster === undefined || context === undefined) {
    return false;
  }
  const hasOnly = (fields: Fields, known: readonly string[]) => Object.keys(fields).every((key) => known.includes(key));
  const user = String(fieldsOf(context, 'context')['user']);
  const userNames = [user, user.replace(`@${cluster.name}`, '')];
  return (
    file.clusters.length === 1 &&
    file.contexts.length === 1 &&
    cluster.name.startsWith('wherry-') &&
    context.name === cluster.name &&
    !/^\s*#/m.test(text) &&
    hasOnly(file, generatedFields.file) &&
    hasOnly(fieldsOf(cluster, 'cluster'), generatedFields.cluster) &&
    hasOnly(fieldsOf(context, 'context'), generatedFields.context) &&
    file.users.every(
      (entry) => userNames.includes(entry.name) && hasOnly(fieldsOf(entry, 'user'), generatedFields.user),
    )
  );
}

/** Whether `existing` has entries for the cluster and the user of `generated`. */
export function hasIdentity(existing: string, generated: string): boolean {
  const file = parse(existing);
  const own = parse(generated);
  if (file === undefined || own === undefined) {
    return false;
  }
  return has(file.clusters, own.clusters[0]?.name) && own.users.some(({ name }) => has(file.users, name));
}

function parse(text: string): Kubeconfig | undefined {
  let value: unknown;
  try {
    checkIsKubeconfig(text);
    value = readYaml(text).value;
  } catch {
    // The caller keeps a copy of such a file, or refuses it.
    return undefined;
  }
  if (!isObject(value)) {
    return undefined;
  }
  const sections = {
    clusters: value['clusters'] ?? [],
    users: value['users'] ?? [],
    contexts: value['contexts'] ?? [],
  };
  const isEntries = (list: unknown) =>
    Array.isArray(list) && list.every((entry) => isObject(entry) && typeof entry['name'] === 'string');
  return Object.values(sections).every(isEntries) ? ({ ...value, ...sections } as Kubeconfig) : undefined;
}

const has = (entries: readonly Entry[], name: unknown): boolean => entries.some((entry) => entry.name === name);

function fieldsOf(entry: Entry, key: 'cluster' | 'user' | 'context'): Fields {
  const fields = entry[key];
  return isObject(fields) ? fields : {};
}

function withEntries(
  entries: readonly Entry[],
  own: readonly Entry[],
  combine: (old: Entry, fresh: Entry) => Entry,
): readonly Entry[] {
  const updated = entries.map((old) => {
    const fresh = own.find(({ name }) => name === old.name);
    return fresh === undefined ? old : combine(old, fresh);
  });
  return [...updated, ...own.filter(({ name }) => !has(entries, name))];
}

function renewed(old: Entry, fresh: Entry, key: 'cluster' | 'user'): Entry {
  const kept = Object.entries(fieldsOf(old, key)).filter(([field]) => !conflictingFields.includes(field));
  return { ...old, [key]: { ...Object.fromEntries(kept), ...fieldsOf(fresh, key) } };
}

/** After a cluster's folder was renamed, its entries have the former name. The CA shows which they are. */
function withCurrentName(file: Kubeconfig, { clusters: [own] }: Kubeconfig): Kubeconfig {
  const authorityOf = (entry: Entry) => fieldsOf(entry, 'cluster')['certificate-authority-data'];
  if (own === undefined || has(file.clusters, own.name)) {
    return file;
  }
  const former = file.clusters.find(
    (entry) => entry.name.startsWith('wherry-') && authorityOf(entry) === authorityOf(own),
  );
  if (former === undefined) {
    return file;
  }
  const rename = (_: string, value: unknown): unknown => {
    const isFormer = typeof value === 'string' && (value === former.name || value.endsWith(`@${former.name}`));
    return isFormer ? value.slice(0, -former.name.length) + own.name : value;
  };
  return JSON.parse(JSON.stringify(file), rename);
}
