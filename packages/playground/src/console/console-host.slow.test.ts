import { resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { consoleApi, Monitor } from '@wherry/console';
import { SimulatedCluster } from '@wherry/simulation';
import { experimentCluster } from '@wherry/simulation/lab';
import { beforeAll, describe, expect, it } from 'vitest';
import { simulatedConsole } from './console-host.ts';
import { consoleTransport } from './console-transport.ts';
import { SimulatedDaemons } from './simulated-daemons.ts';

const namespace = 'default';
const labels = { app: 'web' };
const pod = (name) => ({
  metadata: { name, namespace, labels },
  spec: { containers: [{ name: 'echo', image: 'wherry/echo:1' }] },
});

/** A cluster whose pod `web` is behind a Service, and whose pod `gone` was deleted, all before the console starts. */
async function start(settings, adjust = (parts) => parts) {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 1, ...settings });
  const { client, world } = cluster;
  await cluster.run(cluster.up());
  for (const name of ['web', 'gone']) {
    await cluster.run(client.create(resources.pods, pod(name)));
  }
  const spec = { type: 'NodePort', selector: labels, ports: [{ port: 8080 }] };
  await cluster.run(client.create(resources.services, { metadata: { name: 'web', namespace }, spec }));
  await cluster.run(client.delete(resources.pods, 'gone', { namespace, gracePeriodSeconds: 0 }));
  await cluster.advance(1_000);
  const parts = adjust({
    ...simulatedConsole(cluster, new SimulatedDaemons(cluster), { experiments: () => [] }),
    transport: consoleTransport(cluster),
    watched: experimentCluster(cluster),
  });
  const monitor = new Monitor(parts.watched, parts, new ApiClient(parts.transport), world.clock);
  monitor.run(new AbortController().signal).catch((error) => world.timeline.fail(error));
  const { get, post } = consoleApi(monitor);
  return { cluster, monitor, get, post: (path, body) => cluster.run(post(path, body)) };
}

const podsOn = ({ map }) => map.nodes.flatMap(({ pods }) => pods.items.map(({ name, status }) => `${name} ${status}`));
const told = ({ stories }) => stories[0].lines.map(({ phase, text }) => `${phase}: ${text}`).join('\n');

it('answers every GET while time is paused, and runs the same whether or not it is asked', async () => {
  const keys = ['search?key=web', 'daemon-log?key=store-1', 'experiments', 'view', 'view?atMs=0'];
  const paths = [...keys, ...['object', 'logs', 'why'].map((path) => `${path}?key=pods/default/web`)];
  const run = async (asked) => {
    const { cluster, monitor, get, post } = await start();
    await post('traffic', { key: 'services/default/web' });
    await post('fault', { kind: 'kill', targets: ['scheduler-1'], for: '2s' });
    for (let second = 0; second < 5; second++) {
      await cluster.advance(1_000);
      for (const path of asked) {
        await get(path);
      }
    }
    return { get, outcome: [cluster.world.trace.hash, cluster.world.random.next(), monitor.news.count] };
  };
  const { get, outcome } = await run(paths);
  expect(outcome).toEqual((await run([])).outcome);
  expect((await get('logs?key=pods/default/web'))[0].text).toContain('"msg":"listening"');
  expect((await get('why?key=pods/default/web'))[0].text).toContain('create pods/default/web');
  await expect(get('view?revision=99999')).rejects.toMatchObject({ statusCode: 404 });
});

it("gives a daemon's log up to a past time", async () => {
  const { cluster, get, post } = await start();
  const atMs = Math.floor(cluster.world.clock.now());
  const [before] = await get('daemon-log?key=scheduler-1');
  await cluster.advance(1_000);
  await post('fault', { kind: 'kill', targets: ['scheduler-1'], for: '1s' });
  await cluster.advance(3_000);
  expect((await get('daemon-log?key=scheduler-1'))[0].text).not.toBe(before.text);
  expect(await get(`daemon-log?key=scheduler-1&atMs=${atMs}`)).toEqual([
    { title: expect.stringContaining('until'), text: before.text },
  ]);
  expect((await get('daemon-log?key=scheduler-1&atMs=1'))[0].text).toContain('no line from before that time');
});

it('does not show the failure of its own API server as that of the cluster', async () => {
  const machines = { stores: 3, apiservers: 3, schedulers: 3, controllerManagers: 3 };
  const { cluster, get, post } = await start({ topology: 'kubeadm', ...machines });
  // The console uses one of the three.
  for (const number of [1, 2, 3]) {
    await cluster.advance(15_000);
    await post('fault', { kind: 'partition', targets: [`store-${number}`, 'store'], for: '25s' });
    await cluster.advance(24_000);
    const problems = (await get('view')).problems.join(' ');
    expect(problems).toContain(`Unhealthy: apiserver-${number}. Another API server is healthy.`);
    expect(problems).not.toContain('served a read');
  }
}, 120_000);

it('counts nothing down for a node while no manager can write', async () => {
  const { cluster, get, post } = await start();
  const outcomes = async (seconds) => {
    const seen = new Set();
    for (let second = 0; second < seconds; second++) {
      await cluster.advance(1_000);
      for (const { outcome } of (await get('view')).countdowns) {
        seen.add(outcome);
      }
    }
    return [...seen];
  };
  await post('fault', { kind: 'pause', targets: ['kubelet-node-1'], for: '5m' });
  expect(await outcomes(25)).toEqual(['NotReady']);
  await post('fault', { kind: 'kill', targets: ['apiserver-1'], for: '5m' });
  expect(await outcomes(20)).not.toContain('NotReady');
});

it('gives a revision from before its start its own time or none, and the daemons no role', async () => {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, stores: 3, nodes: 1 });
  const { client, world, faults } = cluster;
  await cluster.run(cluster.up());
  await cluster.run(faults.begin({ kind: 'kill', targets: ['store-leader'], forMs: 30_000 }));
  await cluster.advance(10_000);
  const note = await cluster.run(client.create(resources.configmaps, { metadata: { name: 'note', namespace } }));
  const revision = Number(note.metadata.resourceVersion);
  const atMs = world.clock.now();
  await cluster.advance(60_000);
  const parts = simulatedConsole(cluster, new SimulatedDaemons(cluster), { experiments: () => [] });
  const monitor = new Monitor(experimentCluster(cluster), parts, new ApiClient(consoleTransport(cluster)), world.clock);
  monitor.run(new AbortController().signal).catch((error) => world.timeline.fail(error));
  await cluster.advance(5_000);

  const own = await monitor.view(revision);
  expect(own.past.atMs).toBeCloseTo(atMs, -2);
  expect(own.daemons.filter(({ state, raft }) => state !== 'unknown' || raft !== undefined)).toEqual([]);
  // The next revisions are renewals of Leases, which no log has.
  expect((await monitor.view(revision + 1)).past.atMs ?? atMs).toBeLessThan(atMs + 3_000);
});

describe('on three store members', () => {
  const shared = {};
  let slow = /^$/;
  let held = Promise.resolve();
  const late = async function* (chunks, { path, signal }) {
    const aborted = new Promise((resolve) => signal.addEventListener('abort', resolve));
    for await (const chunk of chunks) {
      if (slow.test(path)) {
        await Promise.race([held, aborted]);
      }
      signal.throwIfAborted();
      yield chunk;
    }
  };
  const withDelays = ({ transport, daemons, watched, ...parts }) => ({
    ...parts,
    cpus: { cores: 2, runnable: () => (slow.test('host') ? 9 : 1) },
    daemons: async () => (slow.test('host') ? held.then(daemons) : daemons()),
    watched: { ...watched, logs: async () => (slow.test('host') ? held.then(watched.logs) : watched.logs()) },
    transport: {
      async request(request) {
        const response = await transport.request(request);
        return request.path.includes('watch=') ? { ...response, body: late(response.body, request) } : response;
      },
    },
  });
  const hold = (what, ms) => {
    slow = what;
    held = shared.cluster.world.clock.sleep(ms);
  };
  beforeAll(async () => Object.assign(shared, await start({ stores: 3 }, withDelays)));

  it('calls no state current while its watches still replay', async () => {
    const { cluster, get } = shared;
    const states = new Set();
    for (let step = 0; step < 400; step++) {
      await cluster.advance(step < 380 ? 0.1 : 100);
      const view = await get('view');
      states.add(view.stale ? 'stale' : podsOn(view).join());
    }
    expect([...states]).toEqual(['stale', 'web Running']);
    expect((await get('view')).delays).toEqual([]);
  });

  it("counts the probe's requests, and has no news while nothing happens", async () => {
    const { cluster, monitor, get, post } = shared;
    await post('traffic', { key: 'services/default/web' });
    const { count } = monitor.news;
    await cluster.advance(10_010);
    expect(await get('view')).toMatchObject({
      probe: { answered: 20, failed: 0, total: { answered: 50, failed: 0 }, pods: ['pods/default/web'] },
      podTraffic: { 'pods/default/web': 5 },
    });
    expect(monitor.news.count).toBe(count);
  });

  it('breaks a pod, and refuses what it cannot do', async () => {
    const { cluster, monitor, get, post } = shared;
    const fault = { targets: ['pods/default/web'], for: '1m' };
    const { count } = monitor.news;
    await post('fault', { ...fault, kind: 'disconnect-node' });
    await cluster.advance(4_000);
    expect(monitor.news.since(count)).toMatch(/begins\. Requests to default\/web fail\.$/);
    await post('undo', { id: (await get('view')).faults[0].id });
    await cluster.advance(8_000);
    expect(told(await get('view'))).toMatch(
      /impact: \d+ of \d+ requests .* failed.*recovery: The application answers/s,
    );
    await post('traffic', {});
    expect((await get('view')).simulation.lacks).toEqual({ 'slow-cpu': 'the programs of simulated pods take no time' });
    for (const [path, body, statusCode, message] of [
      ['fault', { ...fault, kind: 'slow-cpu', percent: '5' }, 400, 'needs a real cluster'],
      ['fault', { kind: 'kill' }, 400, "body must have required property 'targets'"],
      ['revive', { daemon: 'nobody' }, 404, 'There is no daemon "nobody"'],
      ['constructor', {}, 404, 'no route'],
    ]) {
      await expect(post(path, body)).rejects.toMatchObject({ statusCode, message: expect.stringContaining(message) });
    }
  });

  it("tells the story of an outage, folds its retries, and keeps people's changes", async () => {
    const { cluster, get, post } = shared;
    await post('fault', { kind: 'kill', targets: ['store-1,store-2'], for: '50s' });
    expect((await get('view')).problems[0]).toContain('no quorum');
    await cluster.advance(60_000);
    const view = await get('view');
    expect(told(view)).toMatch(
      /^fault: store-1, store-2 are killed.*impact: The API served the console no consistent read for (49|5\d).*detection: Has not renewed its Lease in time, and exits.*reaction: Wins the election.*recovery: The API serves reads again/s,
    );
    expect(told(view)).toContain('detection: Knows no leader');
    const retries = view.activity.filter(({ text }) => text.startsWith('Failed to watch'));
    expect(retries).toHaveLength(1);
    expect(retries[0].repeats.items.length).toBeGreaterThan(5);
    expect(view.activity.some(({ text }) => text.endsWith('create pods/default/web'))).toBe(true);
  });

  it('gives that outage a length, and shows the daemons and faults of a time within it', async () => {
    const { get } = shared;
    const { bands } = await get('view');
    const { fromMs, toMs } = bands.find(({ text }) => text === 'kill store-1,store-2');
    expect(toMs - fromMs).toBe(50_000);
    expect(bands.filter(({ isInjected }) => isInjected).at(-1)).toMatchObject({ fromMs, toMs });
    expect(bands.at(-1)).toMatchObject({ kind: 'outage', toMs: expect.closeTo(toMs, -4) });
    const before = await get(`view?atMs=${fromMs - 1}`);
    const within = await get(`view?atMs=${fromMs + 30_000}`);
    expect(before).toMatchObject({ faults: [], problems: [] });
    expect(within).toMatchObject({ past: { atMs: fromMs + 30_000 }, faults: [{ targets: ['store-1', 'store-2'] }] });
    expect(within.problems.join(' ')).toMatch(/no quorum.*Not running: store-1, store-2.*has not served a read/);
    // The leaders that have exited are back by then, but the store is not.
    expect(told(within)).not.toMatch(/recovery: (?!(scheduler|controller-manager)-1 runs again)/);
    expect(podsOn(await get(`view?revision=${within.past.revision}`))).toEqual(['web Running']);
  });

  it('tells of a daemon that is down without a fault, and starts it', async () => {
    const { cluster, get, post } = shared;
    cluster.process('dns').kill();
    await cluster.advance(3_000);
    await post('revive', { daemon: 'dns' });
    await cluster.advance(3_000);
    expect(told(await get('view'))).toMatch(/^outage: dns is not running.*recovery: dns runs again, after 3s/s);
  });

  it('says when its watches, its samples or its logs are behind, and when the machine is overloaded', async () => {
    const { cluster, get } = shared;
    await cluster.advance(3_000);
    expect(await get('view')).toMatchObject({ stale: false, delays: [] });

    hold(/\/pods\?/, 10_000);
    await cluster.run(cluster.client.create(resources.pods, pod('second')));
    await cluster.advance(9_500);
    expect(await get('view')).toMatchObject({ stale: true, delays: ['The watches of pods are catching up.'] });
    expect((await get('object?key=pods/default/web')).stale).toBe(true);
    await cluster.advance(5_000);
    expect([(await get('view')).stale, podsOn(await get('view'))]).toEqual([false, ['second Running', 'web Running']]);

    hold(/host/, 12_000);
    await cluster.advance(11_500);
    const { delays, overload } = await get('view');
    expect(delays.join(' ')).toMatch(/^The daemons’ states are 1\ds behind\. Activity is 11s behind\.$/);
    expect(overload).toContain('9 threads want its 2 cores');
    expect((await get('view')).stories[0].notKnown).toEqual([expect.stringContaining('not read that from their logs')]);
  });
});

it('refuses to cut a link twice, and does not call the exit of a daemon a fault', async () => {
  const { cluster, get, post } = await start({});
  await cluster.advance(2_000);
  cluster.process('scheduler').host.crash(new Error('broken'));
  await cluster.advance(15_000);
  const story = told(await get('view'));
  expect(story).toMatch(/^outage: scheduler-1 is not running/);
  expect(story).not.toMatch(/fault/);

  const cut = { kind: 'partition', targets: ['scheduler-1', 'apiserver'], for: '10m' };
  await post('fault', cut);
  await expect(post('fault', cut)).rejects.toThrow('That link is cut already');
  expect(cluster.faults.active.size).toBe(1);
});

describe('a story says what is not known', () => {
  const notKnown = async (get) => (await get('view')).stories[0].notKnown.join('\n');

  it("of the time before the console's start, in which it sent no read", async () => {
    const earlier = ({ faults, ...parts }) => ({
      ...parts,
      faults: () => faults().map((fault) => ({ ...fault, beganAtMs: fault.beganAtMs - 10_000 })),
    });
    const { cluster, get, post } = await start({}, earlier);
    await post('fault', { kind: 'kill', targets: ['dns'], for: '1m' });
    await cluster.advance(5_000);
    expect(await notKnown(get)).toBe('Not known: a part of what happened before the console was started.');
    expect(told(await get('view'))).not.toContain('No read from the API failed');
  });

  it('of lines that a log has dropped, and of events that the console has', async () => {
    const { cluster, monitor, get, post } = await start({});
    await cluster.advance(5_000);
    await post('fault', { kind: 'kill', targets: ['dns'], for: '1m' });
    await cluster.advance(2_000);
    expect(await notKnown(get)).toBe('');
    expect(told(await get('view'))).toContain('No read from the API failed');

    const { log } = cluster.process('scheduler');
    const { count } = log;
    while (!log.kept(count).isCut) {
      log.write(' '.repeat(1 << 20));
    }
    await cluster.advance(2_000);
    expect(await notKnown(get)).toMatch(/^Not known: a part of what scheduler-1 did, because its log has dropped/);

    const event = { atMs: cluster.world.clock.now() - 1, lane: 'scheduler-1', kind: 'plan', text: 'bind' };
    for (let added = 0; added <= 10_000; added++) {
      monitor.daemons.activity.add(event);
    }
    expect(await notKnown(get)).toMatch(/the beginning of this story.*the middle of this story/s);
  });

  it('of pods while their watch is cut off, and for good if they had to be listed again', async () => {
    let isCutOff = false;
    const cutOff = ({ transport, ...parts }) => ({
      ...parts,
      transport: {
        async request(request) {
          if (isCutOff && request.path.includes('/pods?')) {
            throw new Error('cut off');
          }
          return transport.request(request);
        },
      },
    });
    const { cluster, get, post } = await start({}, cutOff);
    await cluster.advance(5_000);
    isCutOff = true;
    await cluster.advance(7_000);
    await cluster.run(cluster.client.create(resources.pods, pod('unseen')));
    // A restarted API server has no history.
    await post('fault', { kind: 'kill', targets: ['apiserver'], for: '10s' });
    await cluster.advance(8_000);
    expect(await notKnown(get)).toContain('has not read that from the API');
    await cluster.advance(40_000);
    expect(await notKnown(get)).toContain('has not read that from the API');
    isCutOff = false;
    await cluster.advance(15_000);
    expect(await notKnown(get)).toBe("Not known: how and when pods changed while the console's watch was interrupted.");
  });
});
