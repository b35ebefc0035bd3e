// What each identity may do, as lines that are the same wherever the permissions are.
import { core } from './objects.ts';

const authorization = '/apis/authorization.k8s.io/v1';
const paths = [
  '/',
  '/api',
  '/healthz',
  '/livez/ping',
  '/readyz',
  '/version',
  '/metrics',
  '/openid/v1/jwks',
  '/api/v1/namespaces/kube-public/configmaps/cluster-info',
  `${core}/pods`,
];
const verbs = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];
/** Those for which the node authorizer has rules of its own. It cannot list them. */
const nodeResources = [
  'secrets',
  'configmaps',
  'pods',
  'pods/status',
  'pods/eviction',
  'pods/exec',
  'nodes',
  'nodes/status',
  'nodes/proxy',
  'serviceaccounts',
  'serviceaccounts/token',
  'persistentvolumeclaims',
  'persistentvolumes',
  'leases.coordination.k8s.io',
  'csinodes.storage.k8s.io',
  'resourceslices.resource.k8s.io',
  'events',
];

/**
 * @param identities credentials by name.
 * @returns the verbs by `identity: object`
 */
export async function permissionsOf(side, identities) {
  const verbsOf = new Map();
  const add = (identity, object, allowed) => {
    for (const verb of allowed) {
      verbsOf.set(`${identity}: ${object}`, new Set(verbsOf.get(`${identity}: ${object}`)).add(verb));
    }
  };
  // What every user may do is listed once.
  const everyone = await rulesOf(side, side.issue([[['CN', 'nobody']]]), 'kube-system');
  for (const [object, verb] of everyone.values()) {
    add('every user', object, [verb]);
  }
  for (const path of paths) {
    if ((await side.send({}, 'GET', path)).code === 200) {
      add('anonymous', path, ['get']);
    }
  }
  for (const [identity, who] of Object.entries(identities)) {
    // Upstream's controller-manager acts through a service account for each controller. Wherry's has their roles itself.
    const users = identity === 'controller-manager' ? [who, ...(await controllerAccounts(side))] : [who];
    const rulesIn = async (namespace) =>
      new Map((await Promise.all(users.map((user) => rulesOf(side, user, namespace)))).flatMap((rules) => [...rules]));
    const anywhere = await rulesIn('elsewhere');
    for (const [key, [object, verb]] of anywhere) {
      if (!everyone.has(key)) {
        add(identity, object, [verb]);
      }
    }
    for (const namespace of ['default', 'kube-system', 'kube-public']) {
      for (const [key, [object, verb]] of await rulesIn(namespace)) {
        if (!anywhere.has(key)) {
          add(identity, `${object} in ${namespace}`, [verb]);
        }
      }
    }
  }
  for (const [object, allowed] of await nodeAnswers(side, identities.node)) {
    add('node', object, allowed);
  }
  return Object.fromEntries([...verbsOf].map(([subject, allowed]) => [subject, [...allowed].sort()]));
}

async function controllerAccounts(side) {
  if (!side.isOfficial) {
    return [];
  }
  const lists = await Promise.all(
    ['clusterrolebindings', 'rolebindings'].map((kind) =>
      side.must('GET', `/apis/rbac.authorization.k8s.io/v1/${kind}`),
    ),
  );
  const subjects = lists.flatMap(({ items }) =>
    items.filter(({ metadata }) => metadata.name.startsWith('system:controller:')).flatMap(({ subjects }) => subjects),
  );
  const as = (name) => ({
    'impersonate-user': `system:serviceaccount:kube-system:${name}`,
    'impersonate-group': 'system:authenticated',
  });
  return subjects.map(({ name }) => ({ ...side.pair('clients/admin'), headers: as(name) }));
}

async function rulesOf(side, who, namespace) {
  const { status } = (await side.send(who, 'POST', `${authorization}/selfsubjectrulesreviews`, { spec: { namespace } }))
    .body;
  const objectsOf = ({ nonResourceURLs, apiGroups, resources, resourceNames = [''] }) =>
    nonResourceURLs ??
    apiGroups.flatMap((group) =>
      resources.flatMap((resource) =>
        resourceNames.map((name) => `${resource}${group && `.${group}`}${name && ` "${name}"`}`),
      ),
    );
  const pairs = [...status.resourceRules, ...status.nonResourceRules].flatMap((rule) =>
    objectsOf(rule).flatMap((object) => rule.verbs.map((verb) => [object, verb])),
  );
  return new Map(pairs.map((pair) => [pair.join(), pair]));
}

async function nodeAnswers(side, node) {
  const answers = [];
  for (const text of nodeResources) {
    const [, resource, subresource, group] = /^([^./]+)(?:\/(\w+))?(?:\.(.*))?$/.exec(text);
    const isNamedByNode = ['nodes', 'leases', 'csinodes'].includes(resource);
    const namespace =
      { leases: 'kube-node-lease', nodes: '', csinodes: '', persistentvolumes: '', resourceslices: '' }[resource] ??
      'default';
    for (const name of isNamedByNode
      ? ['node-1', 'node-2']
      : [resource === 'serviceaccounts' ? 'default' : 'own', 'other']) {
      const ask = (verb) =>
        side.send(node, 'POST', `${authorization}/selfsubjectaccessreviews`, {
          spec: { resourceAttributes: { verb, group, resource, subresource, namespace, name } },
        });
      const reviews = await Promise.all(verbs.map(ask));
      answers.push([`${text} "${name}"`, verbs.filter((_, index) => reviews[index].body.status.allowed)]);
    }
  }
  return answers;
}

/** One line for each identity and object. `+verb` is allowed only by Wherry, `-verb` only by the official server. */
export function listing(wherry, official) {
  const lines = [...new Set([...Object.keys(wherry), ...Object.keys(official)])].sort().map((subject) => {
    const ours = new Set(wherry[subject]);
    const theirs = new Set(official[subject]);
    const marked = [...ours.union(theirs)]
      .sort()
      .map((verb) => `${ours.has(verb) ? (theirs.has(verb) ? '' : '+') : '-'}${verb}`);
    return `${subject}: ${marked.join(' ')}\n`;
  });
  return lines.join('');
}
