import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace } from '../cases.ts';

const templates = `/api/v1/namespaces/${namespace}/podtemplates`;
const path = `${templates}/directed`;
const container = (name: string): object => ({ name, image: name });
const hostAlias = (ip: string, name: string): object => ({ ip, hostnames: [name] });

function patch(body: object): ApiRequest {
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  return { method: 'PATCH', path: `${path}?dryRun=All`, body, headers };
}

const specs: readonly object[] = [
  { nodeSelector: { $patch: 'replace', b: null } },
  { nodeSelector: { $patch: null } },
  { containers: [{ $patch: 'replace' }, { ...container('c'), resources: { limits: { cpu: null } } }] },
  { containers: [{ $patch: 'merge' }] },
  { containers: [{ $patch: 'delete' }] },
  { containers: [{ $patch: 'delete', name: null }] },
  { containers: [{ name: null }, { name: null }] },
  { containers: [{ ...container('c'), resources: { limits: { cpu: null } } }] },
  { hostAliases: [{ $patch: 'replace' }, hostAlias('::1', 'a'), hostAlias('::2', 'b'), hostAlias('::1', 'c')] },
  { tolerations: [{ operator: 'Exists', $patch: 'delete' }] },
  { '$setElementOrder/containers': null },
  { '$setElementOrder/containers': [] },
  { '$setElementOrder/containers': [{}] },
  { '$setElementOrder/containers': [{ name: 'b' }], containers: null },
  { '$setElementOrder/containers': [{ name: 'b' }], containers: [container('c')] },
  { '$setElementOrder/volumes': [], volumes: [] },
  { '$setElementOrder/initContainers': [{ name: 'c' }], initContainers: [{ ...container('c'), args: null }] },
  { $retainKeys: null },
  { $retainKeys: ['containers'], hostname: 'a' },
  { $retainKeys: ['containers'], hostname: null },
];

/** The directives of a strategic merge patch, with nulls and empty values in and beside them. */
export const directives: Case = {
  name: 'directives',
  steps: [
    {
      method: 'POST',
      path: templates,
      body: {
        metadata: { name: 'directed' },
        template: {
          metadata: { finalizers: ['example.com/a', 'example.com/b'] },
          spec: {
            containers: [container('a'), container('b')],
            nodeSelector: { a: 'b' },
            hostAliases: [hostAlias('::3', 'd')],
            tolerations: [{ key: 'a' }],
          },
        },
      },
    },
    ...specs.map((spec) => patch({ template: { spec } })),
    ...[null, '', [], ['example.com/a']].map((deleted) =>
      patch({ template: { metadata: { '$deleteFromPrimitiveList/finalizers': deleted } } }),
    ),
  ],
  after: [{ method: 'DELETE', path }],
};
