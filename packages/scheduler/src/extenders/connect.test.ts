import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { newPodInfo } from '../framework/pod-info.ts';
import { node, pod } from '../testing/cluster-builder.ts';
import { connectExtender } from './connect.ts';

let server: Server;
let urlPrefix: string;
/** The requests that the extender received, by path. */
let asked: Record<string, unknown>;
/** The responses by path; other paths get a 500. */
let answers: Record<string, unknown>;
let close: (() => Promise<void>) | undefined;
const { signal } = new AbortController();

beforeEach(async () => {
  asked = {};
  answers = {};
  server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    const path = request.url ?? '';
    asked[path] = await json(request);
    if (answers[path] === undefined) {
      response.writeHead(500).end();
    } else if (answers[path] !== 'silence') {
      response.end(JSON.stringify(answers[path]));
    }
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  urlPrefix = `http://127.0.0.1:${(server.address() as AddressInfo).port}/scheduler/`;
});
afterEach(async () => {
  await close?.();
  server.closeAllConnections();
  server.close();
});

const connect = (more = {}) => {
  const verbs = { filterVerb: 'filter', prioritizeVerb: 'rank', preemptVerb: 'preempt', bindVerb: 'bind', weight: 3 };
  const connected = connectExtender({ urlPrefix, httpTimeout: '1m', ...verbs, ...more });
  close = connected.close;
  return connected.extender;
};
const one = pod('one');

it('sends and parses upstream’s extender protocol', async () => {
  const extender = connect({ nodeCacheCapable: true });
  answers['/scheduler/filter'] = { NodeNames: ['b'], FailedAndUnresolvableNodes: { a: 'too far' } };
  expect([...(await extender.filter(one, [node('a'), node('b')], signal))]).toEqual([
    ['a', { plugin: expect.any(String), reasons: ['too far'], resolvable: false }],
  ]);
  expect(asked['/scheduler/filter']).toEqual({ Pod: one, Nodes: null, NodeNames: ['a', 'b'] });

  answers['/scheduler/rank'] = [{ Host: 'b', Score: 2 }];
  expect([...(await extender.prioritize(one, [node('a'), node('b')], signal))]).toEqual([['b', 60]]);

  const victims = ['x', 'y'].map((name) => newPodInfo(pod(name)));
  const candidate = { nodeName: 'a', victims, budgetViolations: 0 };
  answers['/scheduler/preempt'] = { NodeNameToMetaVictims: { a: { Pods: [{ UID: 'uid-y' }], NumPDBViolations: 1 } } };
  const agreed = await extender.preempt(one, [candidate, { ...candidate, nodeName: 'b' }], signal);
  expect(agreed).toEqual([{ nodeName: 'a', victims: victims.slice(1), budgetViolations: 1 }]);
  expect(asked['/scheduler/preempt']).toMatchObject({
    NodeNameToMetaVictims: { a: { Pods: [{ UID: 'uid-x' }, { UID: 'uid-y' }], NumPDBViolations: 0 } },
  });

  answers['/scheduler/bind'] = {};
  await extender.bind({ metadata: { name: 'one', namespace: 'ns', uid: 'u' }, target: { name: 'b' } }, signal);
  expect(asked['/scheduler/bind']).toEqual({ PodName: 'one', PodNamespace: 'ns', PodUID: 'u', Node: 'b' });
});

it('sends whole nodes to an extender that is not nodeCacheCapable', async () => {
  answers['/scheduler/filter'] = { Nodes: { items: [node('a')] } };
  expect((await connect().filter(one, [node('a')], signal)).size).toBe(0);
  expect(asked['/scheduler/filter']).toMatchObject({ Nodes: { items: [node('a')] }, NodeNames: null });
});

it('names the failed extender, and applies httpTimeout', async () => {
  const url = `${urlPrefix}filter`;
  await expect(connect().filter(one, [node('a')], signal)).rejects.toThrow(
    `failed filter with extender at URL ${url}, code 500`,
  );
  answers['/scheduler/filter'] = 'silence';
  await expect(connect({ httpTimeout: '50ms' }).filter(one, [node('a')], signal)).rejects.toThrow(
    '/filter": context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
  );
  answers['/scheduler/bind'] = { Error: 'not there' };
  await expect(connect().bind({ target: { name: 'b' } }, signal)).rejects.toThrow('not there');
});
