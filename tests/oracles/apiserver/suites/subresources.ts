import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Suite } from '../cases.ts';
import { removal } from './removal.ts';

const types = {
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
} as const;

interface Part {
  readonly name: string;
  /** The body for each patch type. */
  readonly merge: object;
  readonly json: readonly object[];
  /** With apiVersion and kind; absent where upstream fails. */
  readonly apply?: object | undefined;
  readonly bad: object;
}

interface Whole {
  readonly path: string;
  readonly object: { readonly metadata: { readonly name?: string } };
  readonly parts: readonly Part[];
}

const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'sub', labels: { app: 'sub' } },
  spec: { containers: [{ name: 'c', image: 'i', resources: { requests: { cpu: '1' }, limits: { cpu: '2' } } }] },
};
const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'sub' },
  spec: {
    replicas: 2,
    selector: { matchLabels: { app: 'sub' } },
    template: { metadata: { labels: { app: 'sub' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
  },
};
const box = { apiVersion: 'oracle.example.com/v1', kind: 'Box', metadata: { name: 'sub' }, spec: { size: 2 } };
const claim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'sub' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const space = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'oracle-sub' } };

const scale = (kind: string): Part => ({
  name: 'scale',
  merge: { spec: { replicas: 3 } },
  json: [{ op: 'replace', path: '/spec/replicas', value: 4 }],
  apply: { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name: 'sub' }, spec: { replicas: 5 } },
  bad: { spec: { replicas: kind } },
});
const condition = { type: 'Ready', status: 'True', reason: 'Oracle', message: 'm' };

const wholes: readonly Whole[] = [
  {
    path: `/api/v1/namespaces/${namespace}/pods`,
    object: pod,
    parts: [
      {
        name: 'status',
        merge: { status: { phase: 'Running', conditions: [condition] }, metadata: { labels: { by: 'status' } } },
        json: [{ op: 'add', path: '/status/message', value: 'text' }],
        apply: { apiVersion: 'v1', kind: 'Pod', status: { reason: 'Applied' } },
        bad: { status: { phase: 7 } },
      },
      {
        name: 'ephemeralcontainers',
        merge: { spec: { ephemeralContainers: [{ name: 'e', image: 'i' }] } },
        json: [{ op: 'add', path: '/spec/ephemeralContainers/-', value: { name: 'f', image: 'i' } }],
        apply: { apiVersion: 'v1', kind: 'Pod', spec: { ephemeralContainers: [{ name: 'g', image: 'i' }] } },
        bad: { spec: { ephemeralContainers: [{ name: 'e', image: 'j', ports: [{ containerPort: 1 }] }] } },
      },
      {
        name: 'resize',
        merge: {
          spec: {
            containers: [{ name: 'c', image: 'i', resources: { requests: { cpu: '1500m' }, limits: { cpu: '2' } } }],
          },
        },
        json: [{ op: 'replace', path: '/spec/containers/0/resources/requests/cpu', value: '1700m' }],
        apply: {
          apiVersion: 'v1',
          kind: 'Pod',
          spec: { containers: [{ name: 'c', resources: { limits: { cpu: '3' } } }] },
        },
        bad: { spec: { containers: [{ name: 'c', image: 'i', resources: { requests: { cpu: '9' } } }] } },
      },
    ],
  },
  {
    path: `/apis/apps/v1/namespaces/${namespace}/deployments`,
    object: deployment,
    parts: [
      scale('Deployment'),
      {
        name: 'status',
        merge: { status: { replicas: 1, conditions: [{ ...condition, type: 'Available' }] }, spec: { replicas: 9 } },
        json: [{ op: 'add', path: '/status/readyReplicas', value: 1 }],
        apply: { apiVersion: 'apps/v1', kind: 'Deployment', status: { updatedReplicas: 1 } },
        bad: { status: { replicas: -1 } },
      },
    ],
  },
  {
    path: `/apis/oracle.example.com/v1/namespaces/${namespace}/boxes`,
    object: box,
    parts: [
      { ...scale('Box'), apply: undefined },
      {
        name: 'status',
        merge: { status: { size: 1, phase: 'Open' }, spec: { size: 9 }, metadata: { labels: { by: 'status' } } },
        json: [{ op: 'add', path: '/status/selector', value: 'a=b' }],
        apply: { apiVersion: 'oracle.example.com/v1', kind: 'Box', status: { phase: 'Closed' } },
        bad: { status: { phase: 'Ajar' } },
      },
    ],
  },
  {
    path: `/api/v1/namespaces/${namespace}/persistentvolumeclaims`,
    object: claim,
    parts: [
      {
        name: 'status',
        merge: { status: { phase: 'Bound', capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'] } },
        json: [{ op: 'replace', path: '/status/phase', value: 'Lost' }],
        apply: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', status: { phase: 'Bound' } },
        bad: { status: { capacity: { storage: 'much' } } },
      },
    ],
  },
  {
    path: '/api/v1/namespaces',
    object: space,
    parts: [
      {
        name: 'status',
        merge: { status: { phase: 'Terminating' } },
        json: [{ op: 'add', path: '/status/conditions', value: [condition] }],
        apply: { apiVersion: 'v1', kind: 'Namespace', status: { phase: 'Active' } },
        bad: { status: { phase: 'Odd' } },
      },
      {
        name: 'finalize',
        merge: { spec: { finalizers: [] } },
        json: [{ op: 'remove', path: '/spec/finalizers' }],
        apply: { apiVersion: 'v1', kind: 'Namespace' },
        bad: { spec: { finalizers: ['x'] } },
      },
    ],
  },
];

/** Left out, it is the server's time, and a patch that is repeated is a change only if a new second has begun. */
const lastUpdateTime = '2026-01-01T00:00:00Z';

const requests: Omit<Whole, 'object'> = {
  path: '/apis/certificates.k8s.io/v1/certificatesigningrequests',
  parts: [
    {
      name: 'approval',
      merge: {
        status: { conditions: [{ type: 'Approved', status: 'True', reason: 'r', message: 'm', lastUpdateTime }] },
      },
      json: [{ op: 'add', path: '/status/conditions/-', value: { type: 'Denied', status: 'True', reason: 'r' } }],
      apply: { apiVersion: 'certificates.k8s.io/v1', kind: 'CertificateSigningRequest', status: {} },
      bad: { status: { conditions: [{ type: 'Approved', status: 'False' }] } },
    },
    {
      name: 'status',
      merge: {
        status: { conditions: [{ type: 'Failed', status: 'True', reason: 'r', message: 'm', lastUpdateTime }] },
      },
      json: [{ op: 'add', path: '/status/certificate', value: 'eA==' }],
      apply: { apiVersion: 'certificates.k8s.io/v1', kind: 'CertificateSigningRequest', status: {} },
      bad: { status: { certificate: 7 } },
    },
  ],
};

function* casesOf({ path, object, parts }: Whole): Iterable<Case> {
  for (const part of parts) {
    const name = `${object.metadata.name}-${part.name}`;
    const whole = `${path}/${name}`;
    const patch = (type: string, body: object, query = ''): ApiRequest => ({
      method: 'PATCH',
      path: `${whole}/${part.name}${query}`,
      body,
      headers: { 'content-type': type },
    });
    yield {
      name: `${path} ${part.name}`,
      before: removal(whole),
      steps: [
        {
          method: 'POST',
          path: `${path}?fieldManager=maker`,
          body: { ...object, metadata: { ...object.metadata, name } },
        },
        { method: 'GET', path: `${whole}/${part.name}` },
        patch(types.merge, part.merge, '?dryRun=All&fieldManager=dry'),
        patch(types.merge, part.merge, '?fieldManager=merger'),
        patch(types.strategic, part.merge, '?fieldManager=strategist'),
        patch(types.json, part.json, '?dryRun=All'),
        patch(types.json, part.json, '?fieldManager=jason'),
        ...(part.apply === undefined ? [] : ['&dryRun=All', '', '&force=true']).map((more) =>
          patch(types.apply, { ...part.apply, metadata: { name } }, `?fieldManager=applier${more}`),
        ),
        patch(types.merge, part.bad),
        patch(types.merge, { nonsense: 1 }, '?fieldValidation=Strict'),
        patch(types.merge, { metadata: { resourceVersion: '1' } }),
        { method: 'GET', path: whole },
        { method: 'DELETE', path: `${whole}/${part.name}` },
        { method: 'POST', path: `${whole}/${part.name}`, body: {} },
        { method: 'PUT', path: `${whole}/${part.name}`, body: {} },
        (answers) => ({
          method: 'PUT',
          path: `${whole}/${part.name}?fieldManager=putter`,
          body: JSON.parse(String(answers.at(-4)?.body)),
        }),
        { method: 'GET', path: `${path}/nobody/${part.name}` },
        patch(types.merge, {}, '?force=true'),
        { method: 'GET', path: whole },
        ...removal(whole),
      ],
    };
  }
}

/** Subresources, written by every verb and patch type. */
export const subresources: Suite = {
  *cases({ samples }): Iterable<Case> {
    for (const whole of wholes) {
      yield* casesOf(whole);
    }
    const request = samples.find(({ kind }) => kind === 'CertificateSigningRequest');
    if (request !== undefined) {
      yield* casesOf({ ...requests, object: request });
    }
  },
};
