import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

/** The table of "resource versions in lists" of Kubernetes' API concepts, and the refusals that belong to it. */
const base = '/api/v1/namespaces/default/configmaps';
const old = { revision: '', token: '' };
let api: TestServer;

beforeAll(async () => {
  api = await startTestServer();
  const create = (name: string) => api.request('POST', base, { body: { metadata: { name, labels: { n: 'x' } } } });
  for (const name of ['a', 'c', 'd']) {
    await create(name);
  }
  const { metadata } = (await api.request('GET', `${base}?limit=1`)).json;
  old.revision = metadata?.resourceVersion ?? '';
  old.token = metadata?.continue ?? '';
  await create('b');
});
afterAll(async () => {
  await api[Symbol.asyncDispose]();
});

const now = 'abcd';
const then = 'acd';

describe('list', () => {
  it.each([
    // [resourceVersion, resourceVersionMatch, limit, continue] → names, whether there is more
    ['', '', '', '', now],
    ['0', '', '', '', now],
    ['old', '', '', '', now],
    ['', '', '2', '', 'ab+'],
    ['0', '', '2', '', now],
    ['old', '', '2', '', 'ac+'],
    ['', '', '1', 'token', 'c+'],
    ['0', '', '1', 'token', 'c+'],
    ['old', 'Exact', '', '', then],
    ['old', 'Exact', '2', '', 'ac+'],
    ['0', 'NotOlderThan', '', '', now],
    ['old', 'NotOlderThan', '', '', now],
    ['0', 'NotOlderThan', '2', '', now],
    ['old', 'NotOlderThan', '2', '', 'ab+'],
  ])('resourceVersion=%s match=%s limit=%s continue=%s gives %s', async (revision, match, limit, token, expected) => {
    const { json } = await ask(revision, match, limit, token);
    const names = json.items?.map(({ metadata }) => metadata?.name).join('');
    expect(`${names}${json.metadata?.continue === undefined ? '' : '+'}`).toBe(expected);
  });

  it.each([
    ['old', '', '1', 'token', 400, 'specifying resource version is not allowed when using continue'],
    ['', 'Exact', '', '', 422, 'resourceVersionMatch is forbidden unless resourceVersion is provided'],
    ['0', 'Exact', '', '', 422, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'],
    ['', 'NotOlderThan', '', '', 422, 'resourceVersionMatch is forbidden unless resourceVersion is provided'],
    ['old', 'Exact', '', 'token', 422, 'resourceVersionMatch is forbidden when continue is provided'],
    [
      'x',
      '',
      '',
      '',
      400,
      'invalid resource version: resourceVersion: Invalid value: "x": strconv.ParseUint: parsing "x": invalid syntax',
    ],
    ['', '', 'x', '', 400, 'strconv.ParseInt: parsing "x": invalid syntax'],
  ])(
    'resourceVersion=%s match=%s limit=%s continue=%s is refused',
    async (revision, match, limit, token, status, text) => {
      const { status: answered, json } = await ask(revision, match, limit, token);
      expect([answered, json.message]).toEqual([status, expect.stringContaining(text)]);
    },
  );

  it('sets remainingItemCount only without selectors', async () => {
    const remaining = async (query: string) =>
      (await api.request('GET', `${base}?limit=1${query}`)).json.metadata?.remainingItemCount;
    expect([await remaining(''), await remaining('&labelSelector=n%3Dx')]).toEqual([3, undefined]);
  });
});

function ask(revision: string, match: string, limit: string, token: string) {
  const query = new URLSearchParams({
    resourceVersion: revision === 'old' ? old.revision : revision,
    resourceVersionMatch: match,
    ...(limit === '' ? {} : { limit }),
    continue: token === '' ? '' : old.token,
  });
  return api.request('GET', `${base}?${query}`);
}
