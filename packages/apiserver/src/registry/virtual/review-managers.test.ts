import { expect, it } from 'vitest';
import { startTestServer } from '../../testing/test-server.ts';

it.each([
  ['authentication.k8s.io/v1/tokenreviews', { token: 'a' }, { 'f:token': {} }],
  [
    'authorization.k8s.io/v1/subjectaccessreviews',
    { user: 'a', nonResourceAttributes: { path: '/' } },
    { 'f:nonResourceAttributes': { '.': {}, 'f:path': {} }, 'f:user': {} },
  ],
])('names the manager of what was sent to %s', async (path, spec, fields) => {
  await using api = await startTestServer();
  const { json } = await api.request('POST', `/apis/${path}?fieldManager=asker`, { body: { spec } });
  expect(json.metadata.managedFields).toMatchObject([
    { manager: 'asker', operation: 'Update', fieldsV1: { 'f:spec': fields } },
  ]);
});
