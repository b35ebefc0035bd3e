import { expect, it } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';

it.each([
  [`${configMaps}/large`, 'gzip', 'gzip', 'Accept-Encoding'],
  [configMaps, 'br, gzip', 'gzip', 'Accept-Encoding'],
  [configMaps, 'gzip;q=0', undefined, undefined],
  ['/openapi/v2', 'gzip', 'gzip', 'Accept, Accept-Encoding'],
  ['/openapi/v3/apis/policy/v1', 'identity', undefined, 'Accept'],
])('%s for a client that accepts %s has the encoding %s and varies with %s', async (path, accepted, ...expected) => {
  await using api = await startTestServer();
  await api.request('POST', configMaps, { body: { metadata: { name: 'large' }, data: { a: 'x'.repeat(200_000) } } });
  const { headers } = await api.handle('GET', path, { headers: { 'accept-encoding': accepted } });
  expect([headers['content-encoding'], headers['vary']]).toEqual(expected);
});
