import { ofApiserver, type Server } from '../apiserver-site.ts';

const HEAD = 'apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n';
const KEYS = '{ keys: [{ name: first, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY= }] }';
const RESOURCES = `resources: [{ resources: [secrets], providers: [{ aescbc: ${KEYS} }, { identity: {} }] }]`;

const withProviders = (providers: string, resources = 'secrets'): string =>
  `${HEAD}resources: [{ resources: [${resources}], providers: [${providers}] }]`;

/** Writes an object, and tells how the store has it. */
async function storedAs({ api, store }: Server, resource: string): Promise<string> {
  const path = `/api/v1/namespaces/default/${resource}`;
  await api.must('POST', path, { metadata: { name: 'probe' } });
  const client = await store.client();
  const { kvs } = await client.range({ key: `/registry/${resource}/default/probe` });
  await client.close();
  await api.must('DELETE', `${path}/probe`);
  return /^k8s:enc:\w+:v1:\w+:/.exec(Buffer.from(kvs[0].value).toString('latin1'))?.[0] ?? 'plain';
}

export const encryption = ofApiserver({
  name: 'encryption',
  flags: ['--encryption-provider-config=$FILE'],
  right: HEAD + RESOURCES,
  more: {
    'the form before 1.13': `apiVersion: v1\nkind: EncryptionConfig\n${RESOURCES}`,
    'identity first': withProviders(`{ identity: {} }, { secretbox: ${KEYS} }`),
    'two providers in one item': withProviders(`{ identity: {}, secretbox: ${KEYS} }`),
    'a blank provider beside another': withProviders(`{ identity: null, secretbox: ${KEYS} }`),
    'a key of the wrong length': withProviders('{ aesgcm: { keys: [{ name: first, secret: c2hvcnQ= }] } }'),
    'a resource in the singular': withProviders(`{ aesgcm: ${KEYS} }`, 'secret'),
    'a resource with a version': withProviders(`{ aesgcm: ${KEYS} }`, 'secrets.v1'),
    'a kind for a resource': withProviders(`{ aesgcm: ${KEYS} }`, 'Secret'),
    'a resource with a dot': withProviders(`{ aesgcm: ${KEYS} }`, 'secrets.'),
  },
  probe: async (server) => ({
    'a Secret': await storedAs(server, 'secrets'),
    'a ConfigMap': await storedAs(server, 'configmaps'),
  }),
});
