import { type Pod, resources } from '@wherry/api';
import { Scope, seededRandom, silentLogger, VirtualClock, withBackoffEnds } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ApiClient } from '../api/api-client.ts';
import { FedStream, json, ScriptedTransport } from '../testing/scripted-transport.ts';
import type { ApiResponse } from '../transport/transport.ts';
import { type Informer, InformerCache } from './informer.ts';
import { InformerFactory } from './informer-factory.ts';

const pod = (name: string, resourceVersion: string, nodeName = 'n1', uid = name): Pod => ({
  metadata: { name, namespace: 'default', resourceVersion, uid, managedFields: [{ manager: 'kubectl' }] },
  spec: { nodeName, containers: [] },
});
const podList = (resourceVersion: string, ...items: Pod[]) =>
  json({ kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion }, items });
const expired = json({ kind: 'Status', code: 410, reason: 'Expired', message: 'too old resource version' }, 410);

describe('Informer', () => {
  let clock: VirtualClock;
  let scope: Scope;
  let lists: (() => ApiResponse | undefined)[];
  let watches: (FedStream | ApiResponse | undefined)[];
  let transport: ScriptedTransport;
  let informer: Informer<Pod>;
  let changes: string[];

  const paths = () => transport.requests.map(({ path }) => path.replace(/&timeoutSeconds=\d+/, ''));
  const start = (options = {}, ownClock = clock) => {
    informer = new InformerFactory({
      client: new ApiClient(transport),
      clock: ownClock,
      random: seededRandom(1),
      logger: silentLogger,
      scope,
    }).informer(resources.pods, { indexers: { node: ({ spec }) => [spec?.nodeName ?? ''] }, ...options });
    informer.onChange(({ kind, key, object }) => changes.push(`${kind} ${key} ${object.metadata?.resourceVersion}`));
  };

  beforeEach(() => {
    clock = new VirtualClock();
    scope = new Scope('test', silentLogger);
    changes = [];
    lists = [];
    watches = [];
    transport = new ScriptedTransport(({ path, signal }) => {
      if (!path.includes('watch=true')) {
        return lists.shift()?.();
      }
      const next = watches.shift();
      return next instanceof FedStream ? next.response(signal) : next;
    });
  });
  afterEach(() => scope.close());

  it('lists at once when an administrator ends its back-off', async () => {
    const administered = withBackoffEnds(clock);
    lists = [() => podList('10'), () => podList('20', pod('a', '15'))];
    watches = [json({ kind: 'Status', code: 429, reason: 'TooManyRequests' }, 429), new FedStream()];
    start({}, administered.clock);
    await clock.advance(100);
    expect(changes).toEqual([]);
    administered.endBackoffs();
    await clock.advance(1);
    expect(changes).toEqual(['added default/a 15']);
  });

  it('lists, then follows the watch, with indexes and without managedFields', async () => {
    const stream = new FedStream();
    lists = [() => podList('10', pod('a', '5'), pod('b', '7', 'n2'))];
    watches = [stream];
    start();
    await informer.synced();
    stream.send('MODIFIED', pod('a', '11', 'n2'));
    stream.send('DELETED', pod('b', '12', 'n2'));
    stream.send('BOOKMARK', { metadata: { resourceVersion: '20' } });
    await clock.advance(1);
    expect(changes).toEqual(['added default/a 5', 'added default/b 7', 'updated default/a 11', 'deleted default/b 12']);
    expect(informer.byIndex('node', 'n1')).toEqual([]);
    expect(informer.byIndex('node', 'n2').map(({ metadata }) => metadata?.name)).toEqual(['a']);
    expect(informer.get('default/a')?.metadata?.managedFields).toBeUndefined();
    expect(informer.resourceVersion).toBe(20n);
    expect(paths()).toEqual([
      '/api/v1/pods?limit=500',
      '/api/v1/pods?watch=true&resourceVersion=10&allowWatchBookmarks=true',
    ]);
  });

  const firstPage = (resourceVersion, ...items) =>
    json({ kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion, continue: 'more' }, items });

  it.each([
    [true, ['added default/a 5', 'added default/b 6']],
    [false, []],
  ])(
    'with incremental %s, a first list that breaks off reports %j, and the next one replaces it',
    async (incremental, early) => {
      lists = [
        () => firstPage('10', pod('a', '5'), pod('b', '6')),
        () => undefined,
        () => podList('12', pod('a', '5')),
      ];
      watches = [new FedStream()];
      start({ incremental });
      await clock.advance(1);
      expect([changes, informer.hasSynced, informer.resourceVersion]).toEqual([early, false, 0n]);
      await clock.advance(1_600);
      expect(changes).toEqual(incremental ? [...early, 'deleted default/b 6'] : ['added default/a 5']);
      expect([informer.size, informer.hasSynced, informer.resourceVersion]).toEqual([1, true, 12n]);
    },
  );

  it('applies a later list only when it is complete, even if incremental', async () => {
    lists = [() => podList('10', pod('a', '5')), () => firstPage('20', pod('b', '15'))];
    watches = [expired];
    start({ incremental: true });
    await clock.advance(1_600);
    expect(paths().some((path) => path.includes('continue=more'))).toBe(true);
    expect(changes).toEqual(['added default/a 5']);
  });

  it('resumes a broken watch where it stopped, without a new list', async () => {
    const first = new FedStream();
    const second = new FedStream();
    lists = [() => podList('10')];
    watches = [first, json({ kind: 'Status', code: 429, reason: 'TooManyRequests' }, 429), second];
    start();
    await informer.synced();
    first.send('ADDED', pod('a', '15'));
    await clock.advance(1);
    first.end();
    await clock.advance(1_600);
    second.send('ADDED', pod('b', '16'));
    await clock.advance(1);
    expect(changes).toEqual(['added default/a 15', 'added default/b 16']);
    expect(paths().filter((path) => path.includes('resourceVersion=15'))).toHaveLength(2);
    expect(paths().filter((path) => !path.includes('watch'))).toHaveLength(1);
  });

  it('lists again after 410, not older than what it has seen, and reports the difference', async () => {
    lists = [() => podList('10', pod('a', '5'), pod('b', '6')), () => podList('30', pod('a', '5'), pod('c', '25'))];
    watches = [expired, new FedStream()];
    start();
    await informer.synced();
    await clock.advance(1_600);
    expect(changes).toEqual(['added default/a 5', 'added default/b 6', 'added default/c 25', 'deleted default/b 6']);
    expect(paths()[2]).toBe('/api/v1/pods?resourceVersion=10&resourceVersionMatch=NotOlderThan');
  });

  it('shows a replaced object (same name, new uid) as deleted and added', async () => {
    const stream = new FedStream();
    lists = [() => podList('10', pod('a', '5', 'n1', 'old'))];
    watches = [stream];
    start();
    await informer.synced();
    stream.send('MODIFIED', pod('a', '11', 'n1', 'new'));
    await clock.advance(1);
    expect(changes).toEqual(['added default/a 5', 'deleted default/a 5', 'added default/a 11']);
  });

  it('retries with backoff while the server is down', async () => {
    start();
    await clock.advance(60_000);
    const tries = transport.requests.length;
    expect(tries).toBeGreaterThanOrEqual(6);
    expect(tries).toBeLessThanOrEqual(7);
    expect(informer.hasSynced).toBe(false);
  });

  it('backs off too when the server goes down after the first list', async () => {
    lists = [() => podList('10')];
    start();
    await clock.advance(60_000);
    expect(informer.hasSynced).toBe(true);
    expect(transport.requests.length).toBeLessThan(30);
  });

  it('lists in pages of 500 at first, and all at once after a 410', async () => {
    lists = [() => podList('10'), () => podList('30')];
    watches = [expired, new FedStream()];
    start();
    await clock.advance(799);
    expect(paths()).toHaveLength(2);
    await clock.advance(801);
    expect(paths().filter((path) => !path.includes('watch'))).toEqual([
      '/api/v1/pods?limit=500',
      '/api/v1/pods?resourceVersion=10&resourceVersionMatch=NotOlderThan',
    ]);
  });

  it('goes back with a store that was restored, once it has to list again', async () => {
    const details = { causes: [{ reason: 'ResourceVersionTooLarge' }] };
    const tooLarge = json({ kind: 'Status', code: 504, reason: 'Timeout', details }, 504);
    const forbidden = json({ kind: 'Status', code: 403, reason: 'Forbidden' }, 403);
    lists = [() => podList('90', pod('a', '80')), () => tooLarge, () => podList('30', pod('b', '25'))];
    watches = [forbidden, new FedStream()];
    start();
    await clock.advance(1_600);
    expect(changes).toEqual(['added default/a 80', 'added default/b 25', 'deleted default/a 80']);
    expect(paths().at(-1)).toContain('watch=true&resourceVersion=30&');
  });

  it('stops waiting for the first list when the signal aborts', async () => {
    start();
    const abort = new AbortController();
    const synced = informer.synced(abort.signal);
    abort.abort(new Error('enough'));
    await expect(synced).rejects.toThrow('enough');
  });
});

it('a handler that hears of a listed object finds the whole list in the cache', () => {
  const cache = new InformerCache<Pod>({}, (object) => object);
  cache.upsert(pod('gone', '1'));
  const seen = [];
  cache.onChange(() => seen.push(cache.list().map(({ metadata }) => metadata.name)));
  seen.length = 0;
  cache.replace([pod('a', '2'), pod('b', '3')], '3');
  expect(seen).toEqual(Array(3).fill(['a', 'b']));
});
