import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ofApiserver } from '../apiserver-site.ts';

const HEAD = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n';

/** By question: the user and the path. */
const requests = {
  'alice reads the Secret': ['alice', '/api/v1/namespaces/default/secrets/probe'],
  'another Secret': ['alice', '/api/v1/namespaces/default/secrets/other'],
  'in another namespace': ['alice', '/api/v1/namespaces/kube-system/secrets/probe'],
  'a ConfigMap': ['alice', '/api/v1/namespaces/default/configmaps/probe'],
  'bob reads the Secret': ['bob', '/api/v1/namespaces/default/secrets/probe'],
  'dave reads the version': ['dave', '/version'],
  'dave reads the groups': ['dave', '/apis'],
  'bob reads the version': ['bob', '/version'],
  'bob reads a namespace': ['bob', '/api/v1/namespaces/default'],
} as const;

export const auditPolicy = ofApiserver({
  name: 'audit-policy',
  flags: ['--audit-policy-file=$FILE', '--audit-log-path=$FOLDER/audit.log', '--audit-log-mode=blocking'],
  right: `${HEAD}
omitStages: [RequestReceived]
omitManagedFields: true
rules:
  - level: Metadata
    users: [alice]
    verbs: [get]
    namespaces: [default]
    resources: [{ group: "", resources: [secrets], resourceNames: [probe] }]
  - { level: None, userGroups: [guests], nonResourceURLs: [/version] }
  - { level: RequestResponse, userGroups: [staff, guests] }
`,
  more: Object.fromEntries(
    [
      'rules: []',
      'metadata: { name: policy, labels: { a: b } }\nrules: [{ level: Metadata }]',
      'metadata: { name: 7 }\nrules: [{ level: Metadata }]',
      'rules: [{ level: Metadata, omitStages: [Complete] }]',
      'rules: [{ level: Metadata, nonResourceURLs: [version] }]',
      'rules: [{ level: Metadata, nonResourceURLs: ["/*/v1"] }]',
      'rules: [{ level: Metadata, nonResourceURLs: ["*"], namespaces: [default] }]',
      'rules: [{ level: Metadata, resources: [{ group: "*" }] }]',
      'rules: [{ level: Metadata, resources: [{ group: apps/v1 }] }]',
      'rules: [{ level: Metadata, resources: [secrets] }]',
    ].map((fields) => [fields.replace('\n', ', '), HEAD + fields]),
  ),
  async probe({ api, folder }) {
    const ids = new Map<string, unknown>();
    for (const [question, [token, path]] of Object.entries(requests)) {
      ids.set(question, (await api.request('GET', path, { token })).headers['audit-id']);
    }
    // The server reads this request only when it has logged the one before it on the same connection.
    await api.request('GET', '/livez/ping', { token: 'alice' });
    const lines = readFileSync(join(folder, 'audit.log'), { encoding: 'utf8', flag: 'a+' }).split('\n').slice(0, -1);
    const events = lines.map((line) => JSON.parse(line));
    const logged = (id: unknown) =>
      events
        .filter(({ auditID }) => auditID === id)
        .map(({ level, stage, responseObject }) =>
          [level, stage, responseObject?.metadata?.managedFields && 'with managedFields'].filter(Boolean).join(' '),
        );
    return Object.fromEntries([...ids].map(([question, id]) => [question, logged(id).join(', ') || 'not logged']));
  },
});
