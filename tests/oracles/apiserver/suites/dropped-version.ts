import type { Case, PatientRequest } from '../cases.ts';

const group = 'dropped.example.com';
const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const definition = `${definitions}/widgets.${group}`;
const widgets = (version: string): string => `/apis/${group}/${version}/widgets`;
const old = `${widgets('v2')}/old`;

const versionOf = (name: string, storage: boolean): object => ({
  name,
  served: true,
  storage,
  schema: { openAPIV3Schema: { type: 'object' } },
});
const widget = (version: string, name: string): object => ({
  apiVersion: `${group}/${version}`,
  kind: 'Widget',
  metadata: { name },
});

function patch(path: string, body: object): PatientRequest {
  return { method: 'PATCH', path, body, headers: { 'content-type': 'application/merge-patch+json' } };
}

const withBoth = patch(definition, { spec: { versions: [versionOf('v1', false), versionOf('v2', true)] } });
const withoutFirst = patch(definition, { spec: { versions: [versionOf('v2', true)] } });

/** A CRD drops the version in which an object is stored, gets it back, and drops it again after a migration. */
export const droppedVersion: Case = {
  name: 'dropped version',
  // A CRD's status depends on timing, and Wherry's message also names the key.
  view: (body) => /invalid group\/version: \S+/.exec(body?.message)?.[0] ?? body?.kind,
  steps: [
    {
      method: 'POST',
      path: definitions,
      body: {
        metadata: { name: `widgets.${group}` },
        spec: {
          group,
          scope: 'Cluster',
          names: { plural: 'widgets', kind: 'Widget' },
          versions: [versionOf('v1', true)],
        },
      },
    },
    { method: 'POST', path: `${widgets('v1')}?dryRun=All`, body: widget('v1', 'old'), until: 201 },
    { method: 'POST', path: widgets('v1'), body: widget('v1', 'old'), expects: 201 },
    withBoth,
    patch(`${definition}/status`, { status: { storedVersions: ['v2'] } }),
    withoutFirst,
    { method: 'GET', path: old, until: 500 },
    { method: 'GET', path: `${widgets('v2')}?limit=10`, expects: 500 },
    { method: 'PUT', path: `${old}?dryRun=All`, body: widget('v2', 'old'), expects: 500 },
    { ...patch(`${old}?dryRun=All`, {}), expects: 500 },
    { method: 'DELETE', path: `${old}?dryRun=All`, expects: 500 },
    { method: 'POST', path: `${widgets('v2')}?dryRun=All`, body: widget('v2', 'new'), expects: 201 },
    withBoth,
    { method: 'GET', path: `${widgets('v2')}?labelSelector=none`, until: 200 },
    { ...patch(old, {}), expects: 200 },
    withoutFirst,
    { method: 'GET', path: widgets('v1'), until: 404 },
    { method: 'GET', path: old, expects: 200 },
  ],
  after: [{ method: 'DELETE', path: definition }],
};
