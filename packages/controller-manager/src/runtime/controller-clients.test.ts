import { resources } from '@wherry/api';
import { ApiClient, ClientThrottle, WholeBody } from '@wherry/client';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { findController } from '../controllers.ts';
import { ControllerClients } from './controller-clients.ts';

const answer = (status, body = {}) => ({ status, headers: {}, body: new WholeBody(Buffer.from(JSON.stringify(body))) });
const refusal = (code, reason) => answer(code, { kind: 'Status', code, reason, message: reason });

function setUp(limit = undefined) {
  const clock = new VirtualClock();
  const server = { accounts: new Set(), issued: 0, refusesTokens: false, revoked: undefined, log: [], reads: [] };
  const request = async ({ path, body, headers, method }) => {
    if (method === 'GET' && path.endsWith('/serviceaccounts')) {
      return answer(200, { items: [...server.accounts].map((name) => ({ metadata: { name } })) });
    }
    const account = /serviceaccounts\/(.*)\/token/.exec(path)?.[1];
    if (account !== undefined) {
      if (server.refusesTokens || !server.accounts.has(account)) {
        return refusal(404, 'NotFound');
      }
      return answer(201, { ...JSON.parse(body), status: { token: `${account}-${++server.issued}` } });
    }
    if (server.hidesAccounts && path.includes('/serviceaccounts/')) {
      return refusal(404, 'NotFound');
    }
    if (path.endsWith('/serviceaccounts')) {
      server.accounts.add(JSON.parse(body).metadata.name);
    } else if (path.includes('/serviceaccounts/')) {
      server.reads.push(path.split('/').at(-1));
    } else {
      server.log.push(headers.authorization ?? headers['user-agent']);
    }
    return server.revoked && headers.authorization === server.revoked ? refusal(401, 'Unauthorized') : answer(200);
  };
  const host = { clock, logger: silentLogger, scope: new Scope('test', silentLogger) };
  const client = new ApiClient({ request });
  const anonymous = new ApiClient({ request });
  const clients = new ControllerClients({ ...host, client, anonymous, throttle: new ClientThrottle(host), limit });
  const of = (controller) => {
    const own = clients.of(findController(controller));
    return () => own.get(resources.nodes, 'a');
  };
  return { clock, server, of, clients };
}

describe('ControllerClients', () => {
  it('creates an account at its first request, and shares its token among its controllers', async () => {
    const { server, of } = setUp();
    const gets = ['node-ipam-controller', 'taint-eviction-controller', 'serviceaccount-token-controller'].map(of);
    expect([...server.accounts]).toEqual([]);
    await Promise.all(gets.map((get) => get()));
    expect([...server.accounts]).toEqual(['node-controller']);
    expect(server.log.sort()).toEqual([
      'Bearer node-controller-1',
      'Bearer node-controller-1',
      'kube-controller-manager/serviceaccount-token-controller',
    ]);
  });

  it('renews a token after 48 minutes, and keeps the old one while that fails', async () => {
    const { clock, server, of } = setUp();
    const get = of('job-controller');
    for (const [minutes, refusesTokens] of [
      [0, false],
      [47, false],
      [1, true],
      [1, false],
    ]) {
      await clock.advance(minutes * 60_000);
      server.refusesTokens = refusesTokens;
      await get();
    }
    expect(server.log.map((header) => header.at(-1))).toEqual(['1', '1', '1', '2']);
  });

  it('gets a new account and token after a 401', async () => {
    const { server, of } = setUp();
    const get = of('job-controller');
    await get();
    server.revoked = 'Bearer job-controller-1';
    server.accounts.clear();
    await expect(get()).rejects.toThrow('Unauthorized');
    await get();
    expect(server.log.at(-1)).toBe('Bearer job-controller-2');
  });

  it('does not pass off the refusal of a token as the answer to a request', async () => {
    const { server, of } = setUp();
    server.refusesTokens = true;
    const error = await of('job-controller')().catch((thrown) => thrown);
    expect(error.message).toBe('failed to get token for kube-system/job-controller: NotFound');
    expect([error.code, error.cause]).toEqual([undefined, undefined]);
  });

  it("reads an account for each of upstream's clients, within the manager's limit", async () => {
    const { clock, server, clients } = setUp({ qps: 1, burst: 2 });
    const names = ['serviceaccount-token-controller', 'job-controller', 'garbage-collector-controller'];
    void clients.prepareAccounts(names.map(findController), new AbortController().signal);
    await clock.advance(1_900);
    expect(server.reads).toHaveLength(3);
    await clock.advance(200);
    expect(server.reads).toEqual(['job-controller', ...Array(3).fill('generic-garbage-collector')]);
  });

  it('creates a missing account with three requests', async () => {
    const { clock, server, clients } = setUp({ qps: 1, burst: 1 });
    server.hidesAccounts = true;
    void clients.prepareAccounts([findController('job-controller')], new AbortController().signal);
    await clock.advance(1_900);
    expect([...server.accounts]).toEqual([]);
    await clock.advance(200);
    expect([...server.accounts]).toEqual(['job-controller']);
  });

  it('creates the missing accounts without the limit, for a start that must not wait', async () => {
    const { server, clients } = setUp({ qps: 1, burst: 1 });
    server.accounts.add('job-controller');
    const names = ['serviceaccount-token-controller', 'job-controller', 'node-ipam-controller', 'ttl-controller'];
    await clients.createAccounts(names.map(findController), new AbortController().signal);
    expect([...server.accounts]).toEqual(['job-controller', 'node-controller', 'ttl-controller']);
  });

  it('does not limit the lists of the informers', async () => {
    const { clock, server, clients } = setUp({ qps: 1, burst: 1 });
    const informers = clients.informers();
    void Promise.all([1, 2, 3].map(() => informers.get(resources.nodes, 'a')));
    await clock.advance(1);
    expect(server.log).toHaveLength(3);
  });

  it('limits each controller by itself, and gives the namespace controller a hundred times the burst', async () => {
    const { clock, server, of } = setUp({ qps: 0.001, burst: 10 });
    server.accounts = new Set(['job-controller', 'cronjob-controller', 'namespace-controller']);
    for (const get of ['job-controller', 'cronjob-controller', 'namespace-controller'].map(of)) {
      for (let count = 0; count < 1_100; count++) {
        void get();
      }
    }
    await clock.advance(1);
    const sent = Object.groupBy(server.log, (header) => header.split(/[ -]/)[1]);
    expect([sent.job.length, sent.cronjob.length, sent.namespace.length]).toEqual([10, 10, 1_000]);
  });
});
