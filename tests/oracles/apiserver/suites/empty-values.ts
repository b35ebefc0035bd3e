// What templates leave behind: null, an empty list or map, or nothing, in the place of a value that was applied before.
import { type Case, namespace, type Suite } from '../cases.ts';
import { collectionPath } from '../resources.ts';

interface Subject {
  /** `apiVersion kind`. */
  readonly type: string;
  readonly field: string;
  /** A value of the field that is not empty. */
  readonly full: unknown;
  /** Puts the field into an object. */
  readonly around: (part: object) => object;
}

function subjectsOf(type: string, fields: object, around: Subject['around']): readonly Subject[] {
  return Object.entries(fields).map(([field, full]) => ({ type, field, full, around }));
}

const boxFields = {
  weight: 1.5,
  sealed: true,
  port: 80,
  since: '2020-01-01T00:00:00Z',
  tags: ['a'],
  parts: [{ name: 'a' }],
  measures: { depth: 1 },
  anything: { deep: { deeper: 1 } },
  either: { left: 1 },
};
const rules = [{ apiGroups: ['none.example.com'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['none'] }];
const webhook = {
  name: 'empty.example.com',
  admissionReviewVersions: ['v1'],
  sideEffects: 'None',
  clientConfig: { url: 'https://127.0.0.1:1' },
};
const subjects = [
  ...subjectsOf('oracle.example.com/v1 Box', boxFields, (part) => ({ spec: { size: 1, ...part } })),
  ...subjectsOf('oracle.example.com/v1 Box', { status: { size: 1 } }, (part) => ({ spec: { size: 1 }, ...part })),
  ...subjectsOf('networking.k8s.io/v1 NetworkPolicy', { egress: [{}] }, (spec) => ({ spec })),
  ...subjectsOf('admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration', { rules }, (part) => ({
    webhooks: [{ ...webhook, ...part }],
  })),
  ...subjectsOf('v1 Service', { protocol: 'TCP' }, (part) => ({
    spec: { clusterIP: 'None', ports: [{ port: 80, ...part }] },
  })),
  ...subjectsOf('v1 ConfigMap', { data: { a: 'b' }, binaryData: { a: 'Yg==' } }, (part) => ({
    immutable: true,
    ...part,
  })),
  ...subjectsOf('v1 Secret', { data: { a: 'Yg==' } }, (part) => ({ immutable: true, ...part })),
  ...subjectsOf('storage.k8s.io/v1 StorageClass', { parameters: { a: 'b' } }, (part) => ({
    provisioner: 'none',
    ...part,
  })),
  ...subjectsOf(
    'v1 PodTemplate',
    { args: ['a'], env: [{ name: 'A' }], resources: { limits: { cpu: '1' } } },
    (part) => ({
      template: { spec: { containers: [{ name: 'a', image: 'a', ...part }] } },
    }),
  ),
];

function formsOf(full: unknown): readonly (readonly [name: string, value: unknown])[] {
  const empty = typeof full === 'object' ? { empty: Array.isArray(full) ? [] : {} } : {};
  return Object.entries({ full, ...empty, null: null, absent: undefined });
}

export const emptyValues: Suite = {
  *cases({ resources }): Iterable<Case> {
    for (const { type, field, full, around } of subjects) {
      const resource = resources.get(type);
      if (resource === undefined) {
        throw new Error(`The official server has no ${type}`);
      }
      const { apiVersion, kind } = resource;
      for (const [firstForm, first] of formsOf(full)) {
        for (const [secondForm, second] of formsOf(full)) {
          const name = `${field.toLowerCase()}-${firstForm}-${secondForm}`;
          const path = `${collectionPath(resource, namespace)}/${name}`;
          const applies = [first, second].map((value) => ({
            method: 'PATCH',
            path: `${path}?fieldManager=chart`,
            headers: { 'content-type': 'application/apply-patch+yaml' },
            body: { apiVersion, kind, metadata: { name }, ...around({ [field]: value }) },
          }));
          yield { name: `${kind} ${name}`, steps: [...applies, { method: 'DELETE', path }] };
        }
      }
    }
  },
};
