import { type Lease, StatusError } from '@wherry/api';
import { Scope, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ApiClient } from '../api/api-client.ts';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { LeaderElector } from './leader-elector.ts';

/** One Lease with optimistic concurrency. `down` refuses connections; `silent` accepts requests but never responds. */
class LeaseServer {
  lease: Lease | undefined;
  down = false;
  silent = false;
  reads = 0;
  consistentReads = 0;
  onRequest = (_method: string) => {};
  #version = 0;

  transport(): ScriptedTransport {
    return new ScriptedTransport(({ method, path, body, signal }) => {
      this.onRequest(method);
      if (this.down) {
        return undefined;
      }
      if (this.silent) {
        return new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason)));
      }
      if (method === 'GET') {
        this.reads++;
      }
      if (method === 'GET' && !path.includes('resourceVersion=0')) {
        this.consistentReads++;
      }
      if (method === 'GET') {
        return this.lease === undefined ? refusal(404, 'NotFound') : json(this.lease);
      }
      const sent = JSON.parse(String(body)) as Lease;
      if (method === 'POST' && this.lease !== undefined) {
        return refusal(409, 'AlreadyExists');
      }
      if (method === 'PUT' && sent.metadata?.resourceVersion !== this.lease?.metadata?.resourceVersion) {
        return refusal(409, 'Conflict');
      }
      this.lease = { ...sent, metadata: { ...sent.metadata, resourceVersion: String(++this.#version) } };
      return json(this.lease);
    });
  }
}
const refusal = (code: number, reason: 'NotFound' | 'Conflict' | 'AlreadyExists') =>
  json(new StatusError({ status: 'Failure', code, reason, message: reason }).status, code);

const named = (resourceVersion: string) => ({ namespace: 'kube-system', name: 'kube-scheduler', resourceVersion });
const stepsDownAtOnce = { mitigations: new Set(['step-down-at-once']) };

describe('LeaderElector', () => {
  let clock: VirtualClock;
  let server: LeaseServer;
  let log: string[];
  let latest: LeaderElector;
  const scopes: Scope[] = [];

  beforeEach(() => {
    clock = new VirtualClock();
    server = new LeaseServer();
    log = [];
  });
  afterEach(() => Promise.all(scopes.splice(0).map((scope) => scope.close())));

  function candidate(identity: string, logger = silentLogger, options = {}): Scope {
    const scope = new Scope(identity, silentLogger);
    scopes.push(scope);
    const elector = new LeaderElector({
      client: new ApiClient(server.transport()),
      clock,
      random: seededRandom(identity.length),
      logger,
      namespace: 'kube-system',
      name: 'kube-scheduler',
      identity,
      ...options,
    });
    latest = elector;
    const note = (what: string) => log.push(`${identity} ${what} at ${Math.round(clock.monotonicMs() / 1000)}`);
    elector.run(
      scope,
      () => note('leads'),
      () => note('lost'),
    );
    return scope;
  }

  it('warns of a request that fails, but not of a race that it has lost or of its own end', async () => {
    const warnings: string[] = [];
    const scope = candidate('a', { ...silentLogger, warn: (_, message) => warnings.push(message) });
    await clock.advance(1_000);
    server.onRequest = (method) => {
      if (method === 'PUT') {
        server.lease = { ...server.lease, metadata: named('another') };
      }
      server.onRequest = () => {};
    };
    await clock.advance(4_000);
    expect(warnings).toEqual([]);
    server.down = true;
    await clock.advance(2_000);
    expect(warnings).not.toEqual([]);

    server.down = false;
    server.silent = true;
    await clock.advance(2_000);
    warnings.length = 0;
    const closed = scope.close();
    await clock.advance(1);
    expect(warnings).toEqual([]);
    await clock.advance(20_000);
    await closed;
  });

  it('does not warn when another candidate creates the lease first', async () => {
    const warnings: string[] = [];
    server.onRequest = (method) => {
      if (method === 'POST') {
        server.lease = { metadata: named('0'), spec: { holderIdentity: 'quicker' } };
      }
    };
    candidate('a', { ...silentLogger, warn: (_, message) => warnings.push(message) });
    await clock.advance(1_000);
    expect([log, warnings]).toEqual([[], []]);
  });

  it.each([
    ['GET', undefined, 'Error retrieving lease lock'],
    ['POST', undefined, 'Error initially creating lease lock'],
    ['PUT', { metadata: named('0'), spec: {} }, 'Failed to update lease'],
  ])("warns in client-go's words when a %s fails", async (failing, lease, message) => {
    const warnings: string[] = [];
    server.lease = lease;
    server.onRequest = (method) => {
      server.down = method === failing;
    };
    candidate('a', { ...silentLogger, warn: (_, text) => warnings.push(text) });
    await clock.advance(1_000);
    expect([log, warnings]).toEqual([[], [message]]);
  });

  it('records an event when it becomes the leader', async () => {
    const events: string[] = [];
    const event = (lease, ...texts) => events.push([lease.kind, lease.metadata.name, ...texts].join(' '));
    candidate('a', silentLogger, { events: { event } });
    await clock.advance(10_000);
    expect(events).toEqual(['Lease kube-scheduler Normal LeaderElection a became leader']);
  });

  it.each([
    ['loses the lease', true, ['a lost at 12']],
    ['stops', false, []],
  ])('is no longer the leader when it %s, and logs only a loss', async (_, isLost, later) => {
    const messages: string[] = [];
    const scope = candidate('a', { ...silentLogger, info: (_, message) => messages.push(message) });
    await clock.advance(1_000);
    expect(latest.isLeader).toBe(true);
    server.down = isLost;
    await (isLost ? clock.advance(60_000) : scope.close());
    expect([latest.isLeader, latest.problem, log.slice(1)]).toEqual([false, undefined, later]);
    const loss = 'Failed to renew lease';
    expect(messages.includes(loss)).toBe(isLost);
  });

  it('is unhealthy when it still leads 20 s after the end of its lease', async () => {
    candidate('a', silentLogger, { renewDeadlineMs: 60_000 });
    await clock.advance(3_000);
    server.down = true;
    await clock.advance(33_999);
    expect(latest.problem).toBeUndefined();
    await clock.advance(1);
    expect(latest.problem).toBe('failed election to renew leadership on lease kube-scheduler');
  });

  describe('logs its waits:', () => {
    /** Each as its reason, its length and its end, in seconds. Attempts are exactly 2 s apart. */
    function waitsOf(identity: string, options = {}): string[] {
      const waits: string[] = [];
      const info = ({ wait }) => {
        if (wait === undefined) {
          return;
        }
        const endMs = clock.monotonicMs() + wait.leftMs;
        waits.push(`${wait.isCancelled ? 'cancelled: ' : ''}${wait.reason}, ${wait.ms / 1000} until ${endMs / 1000}`);
      };
      candidate(identity, { ...silentLogger, info }, { random: { ...seededRandom(1), next: () => 0 }, ...options });
      return waits;
    }
    const renewBy = (holderIdentity: string) => {
      const renewTime = String(clock.now());
      server.lease = { metadata: named(renewTime), spec: { holderIdentity, renewTime } };
    };

    it('a standby tells what lay between the last renewal and its own leadership', async () => {
      renewBy('dying');
      const waits = waitsOf('b');
      await clock.advance(1_000);
      renewBy('dying');
      await clock.advance(6_900);
      expect(waits, 'while a leader that is well could be just as late').toEqual([]);
      await clock.advance(20_000);
      expect(waits).toEqual([
        "the leader's Lease was not renewed, 15 until 17",
        "until the standby read the leader's last renewal, 2 until 2",
        "the leader's Lease was not renewed, 15 until 17",
        'until the next attempt to take the Lease, 2 until 18',
      ]);
    });

    it.each([
      ['renews', 'slow', []],
      ['releases', '', ['until the next attempt to take the Lease, 2 until 8']],
    ])('a standby cancels its countdown when a late leader %s the lease', async (_, holder, later) => {
      renewBy('slow');
      const waits = waitsOf('b');
      await clock.advance(7_000);
      renewBy(holder);
      await clock.advance(2_000);
      const runsOut = "the leader's Lease was not renewed, 15 until 15";
      expect(waits).toEqual([runsOut, `cancelled: ${runsOut}`, ...later]);
    });

    it('a standby tells of a request without an answer, and of the pause after it', async () => {
      renewBy('other');
      await clock.advance(1_000);
      server.silent = true;
      const waits = waitsOf('b');
      await clock.advance(13_000);
      server.silent = false;
      await clock.advance(3_000);
      expect(waits).toEqual([
        'a request for the Lease had no answer, 5 until 6',
        'until the next attempt to take the Lease, 2 until 8',
        'a request for the Lease had no answer, 5 until 13',
        'until the next attempt to take the Lease, 2 until 15',
      ]);
    });

    it.each([
      ['with', stepsDownAtOnce],
      ['without', {}],
    ])('a leader %s step-down-at-once counts down only while a renewal is overdue', async (_, options) => {
      const waits = waitsOf('a', options);
      await clock.advance(9_000);
      expect(waits).toEqual([]);
      server.down = true;
      await clock.advance(4_000);
      server.down = false;
      await clock.advance(30_000);
      const inVain = 'the leader tried in vain to renew its Lease, 10 until 20';
      expect(waits).toEqual(['until the next renewal of the Lease, 2 until 10', inVain, `cancelled: ${inVain}`]);
      expect(log).toEqual(['a leads at 0']);
    });
  });

  it('leads at once when there is no leader, and renews', async () => {
    candidate('a');
    await clock.advance(60_000);
    expect(log).toEqual(['a leads at 0']);
    expect(server.lease?.spec).toMatchObject({ holderIdentity: 'a', leaseDurationSeconds: 15, leaseTransitions: 0 });
  });

  it('renews without reading, until another client has written the lease', async () => {
    candidate('a');
    await clock.advance(1_000);
    const { reads } = server;
    await clock.advance(20_000);
    expect(server.reads).toBe(reads);
    server.lease = { ...server.lease, metadata: named('annotated') };
    await clock.advance(10_000);
    expect(server.reads).toBe(reads + 1);
    expect(log).toEqual(['a leads at 0']);
    expect(server.lease?.metadata?.resourceVersion).not.toBe('annotated');
  });

  it('takes over one lease duration after the last renewal it saw', async () => {
    server.lease = { metadata: named('0'), spec: { holderIdentity: 'dead', leaseTransitions: 4 } };
    candidate('b');
    await clock.advance(14_900);
    expect(log).toEqual([]);
    await clock.advance(4_500);
    expect(log).toHaveLength(1);
    expect(server.lease.spec).toMatchObject({ holderIdentity: 'b', leaseTransitions: 5 });
  });

  it('can be late by one jittered interval in seeing the last renewal, and by another in seeing the expiry', async () => {
    const tookMs = [];
    for (let seed = 1; seed <= 40; seed++) {
      server.lease = { metadata: named('0'), spec: { holderIdentity: 'dying' } };
      // The identity's length seeds the jitter.
      const standby = candidate('b'.repeat(seed));
      await clock.advance(100);
      server.lease = { metadata: named('1'), spec: { holderIdentity: 'dying', renewTime: '2026-01-01T00:00:00Z' } };
      const renewedMs = clock.monotonicMs();
      while (log.length < seed) {
        await clock.advance(100);
      }
      tookMs.push(clock.monotonicMs() - renewedMs);
      await standby.close();
    }
    expect(Math.min(...tookMs)).toBeGreaterThan(15_000);
    expect(Math.max(...tookMs)).toBeGreaterThan(22_000);
    expect(Math.max(...tookMs)).toBeLessThanOrEqual(23_800);
  });

  it('waits for the duration in the lease, not for its own, and logs once who holds it', async () => {
    server.lease = { metadata: named('0'), spec: { holderIdentity: 'slow', leaseDurationSeconds: 120 } };
    const holders: unknown[] = [];
    candidate('b', Object.assign(Object.create(silentLogger), { info: ({ holder }) => holders.push(holder) }));
    await clock.advance(119_000);
    expect([log, holders.filter(Boolean)]).toEqual([[], ['slow']]);
    await clock.advance(6_000);
    expect(log).toHaveLength(1);
  });

  // The requests and times are those of kube-scheduler 1.34.3, without its release of the lease at the end.
  it.each([
    ['down', [2, 4, 6, 8, 10].flatMap((second) => [`PUT at ${second}`, `GET at ${second}`])],
    ['silent', ['PUT at 2', 'GET at 7']],
  ])('gives up one renew deadline after a renewal was due, when the server is %s', async (state, requests) => {
    candidate('a', silentLogger, { releasesLease: false });
    await clock.advance(1_000);
    server[state] = true;
    server.onRequest = (method) => log.push(`${method} at ${clock.monotonicMs() / 1000}`);
    await clock.advance(30_000);
    expect(log).toEqual(['a leads at 0', ...requests, 'a lost at 12']);
  });

  it('keeps the lease when one request is never answered', async () => {
    candidate('a');
    await clock.advance(1_000);
    server.silent = true;
    await clock.advance(2_000);
    server.silent = false;
    await clock.advance(30_000);
    expect(log).toEqual(['a leads at 0']);
  });

  it('gives up on time when a request fails shortly before the deadline', async () => {
    candidate('a');
    await clock.advance(1_000);
    server.silent = true;
    await clock.advance(2_000);
    server.down = true;
    await clock.advance(30_000);
    expect(log).toEqual(['a leads at 0', 'a lost at 12']);
  });

  it('with step-down-at-once, does not work on while it tries to release a lost lease', async () => {
    candidate('a', silentLogger, stepsDownAtOnce);
    await clock.advance(1_000);
    server.silent = true;
    await clock.advance(30_000);
    expect(log).toEqual(['a leads at 0', 'a lost at 12']);
  });

  it('with step-down-at-once, gives up as soon as it sees another holder', async () => {
    candidate('a', silentLogger, stepsDownAtOnce);
    await clock.advance(1_000);
    server.lease = { ...server.lease, spec: { holderIdentity: 'thief' }, metadata: named('x') };
    await clock.advance(2_000);
    expect(log).toEqual(['a leads at 0', 'a lost at 2']);
  });

  it.each([
    ['down', true, 12],
    ['silent', true, 17],
    ['silent', false, 12],
  ])('when the server is %s and releasesLease is %s, gives up after %i s', async (state, releasesLease, seconds) => {
    candidate('a', silentLogger, { releasesLease });
    await clock.advance(1_000);
    server[state] = true;
    await clock.advance(30_000);
    expect(log).toEqual(['a leads at 0', `a lost at ${seconds}`]);
  });

  it('releases a lease that it failed to renew, if the server is back by then', async () => {
    candidate('a');
    await clock.advance(1_000);
    server.down = true;
    await clock.advance(10_000);
    server.down = false;
    await clock.advance(5_000);
    expect(log).toEqual(['a leads at 0', 'a lost at 12']);
    expect(server.lease.spec.holderIdentity).toBeUndefined();
  });

  it('as upstream, always reads from the store', async () => {
    server.lease = { metadata: named('0'), spec: { holderIdentity: 'dead' } };
    candidate('b');
    await clock.advance(12_000);
    expect(server.reads).toBeGreaterThan(3);
    expect(server.consistentReads).toBe(server.reads);
  });

  it('leads on beside another holder until the deadline, and leaves its lease alone', async () => {
    candidate('a');
    await clock.advance(1_000);
    server.lease = { ...server.lease, spec: { holderIdentity: 'thief' }, metadata: named('x') };
    await clock.advance(30_000);
    expect(log).toEqual(['a leads at 0', 'a lost at 12']);
    expect(server.lease.spec.holderIdentity).toBe('thief');
  });

  it.each([
    ['before', 0],
    ['after', 2_000],
  ])('does not release a lease that has another holder, %s its next renewal', async (_, laterMs) => {
    const scope = candidate('a');
    await clock.advance(1_000);
    server.lease = { ...server.lease, spec: { holderIdentity: 'thief' }, metadata: named('x') };
    await clock.advance(laterMs);
    await scope.close();
    expect(server.lease.spec.holderIdentity).toBe('thief');
  });

  it('releases the lease when it stops, so that the next one need not wait', async () => {
    const first = candidate('a');
    await clock.advance(1_000);
    candidate('b');
    await first.close();
    await clock.advance(5_000);
    expect(log[1]).toMatch(/^b leads at [1-5]$/);
    expect(server.lease?.spec?.holderIdentity).toBe('b');
  });

  it('releases the lease although an aborted renewal arrives after its read', async () => {
    const scope = candidate('a');
    await clock.advance(1_000);
    server.onRequest = (method) => {
      if (method === 'PUT') {
        server.lease = { ...server.lease, metadata: named('late') };
      }
    };
    await scope.close();
    expect(server.lease.spec.holderIdentity).toBeUndefined();
  });

  it('stops without having released the lease when the server does not answer', async () => {
    const scope = candidate('a');
    await clock.advance(1_000);
    server.silent = true;
    let closed = false;
    const closing = scope.close().then(() => {
      closed = true;
    });
    await clock.advance(4_900);
    expect(closed).toBe(false);
    await clock.advance(200);
    await closing;
  });
});
