import { mkdtemp, readdir, readlink, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unauthorized } from '@wherry/api';
import { createMetrics, Scope, seededRandom, silentLogger, systemClock, VirtualClock } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SigningApi } from '../testing/signing-api.ts';
import { CertificateManager } from './certificate-manager.ts';
import { certificateMetrics } from './certificate-metrics.ts';
import { CertificateStore } from './certificate-store.ts';
import type { ParsedKeyPair } from './key-pair.ts';

const template = { commonName: 'system:node:n1', organization: 'system:nodes', ipAddresses: ['10.0.0.1'] };
const DAY_MS = 86_400_000;

let folder: string;
let clock: VirtualClock;
let api: SigningApi;
let scope: Scope;
const changes: ParsedKeyPair[] = [];
const asked: (ParsedKeyPair | undefined)[] = [];

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-certificates-'));
  clock = new VirtualClock();
  api = new SigningApi(await testAuthority(), clock);
  scope = new Scope('test', silentLogger);
  changes.length = 0;
  asked.length = 0;
});
afterEach(async () => {
  const closing = scope.close();
  await clock.advance(0);
  await closing;
  await rm(folder, { recursive: true, force: true });
});

const storeOf = () => new CertificateStore(join(folder, 'pki'), 'kubelet-client', clock);

function start(current?: ParsedKeyPair, metrics = createMetrics()): CertificateManager {
  const manager = new CertificateManager(
    {
      name: 'client',
      store: storeOf(),
      template,
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
      withClient: (pair, work) => {
        asked.push(pair);
        return work(api.client);
      },
      onChange: (pair) => changes.push(pair),
      metrics: certificateMetrics('client', metrics, clock),
      clock,
      random: seededRandom(1),
      logger: silentLogger,
    },
    current,
  );
  scope.run('manager', (signal) => manager.run(signal));
  return manager;
}

/** The clock moves only while the manager waits for it, and not during key generation, which takes real time. */
async function until(what: string, holds: () => boolean, stepMs = 100): Promise<void> {
  const deadlineMs = systemClock.monotonicMs() + 60_000;
  while (!holds()) {
    if (systemClock.monotonicMs() > deadlineMs) {
      throw new Error(`timed out waiting until ${what}`);
    }
    if (clock.pendingTimers > 0) {
      await clock.advance(stepMs);
    }
    await systemClock.sleep(2);
  }
}

describe('a certificate', () => {
  it('is requested as upstream does, stored in one file with its key, and symlinked', async () => {
    start();
    await until('it is there', () => changes.length === 1);
    expect(api.requests[0]?.spec).toMatchObject({
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
    });
    expect(changes[0]?.info).toMatchObject({
      commonName: 'system:node:n1',
      organizations: ['system:nodes'],
      ipAddresses: ['10.0.0.1'],
    });
    const link = await readlink(join(folder, 'pki', 'kubelet-client-current.pem'));
    expect(link).toMatch(/^kubelet-client-\d{4}-\d\d-\d\d-\d\d-\d\d-\d\d\.pem$/);
    expect((await stat(join(folder, 'pki', link))).mode & 0o777).toBe(0o600);
    expect((await storeOf().current())?.cert.trim()).toBe(changes[0]?.cert.trim());
  });

  it('is rotated between 70 and 90 % of its lifetime, authenticating with itself', async () => {
    api.lifeMs = 100 * DAY_MS;
    start();
    await until('it is there', () => changes.length === 1);
    const [first] = changes;
    const bornMs = first?.info.notBeforeMs ?? 0;
    await clock.advance(bornMs + 69 * DAY_MS - clock.now());
    expect(api.requests).toHaveLength(1);
    await until('it is renewed', () => changes.length === 2, DAY_MS / 4);
    expect(clock.now() - bornMs).toBeLessThan(90.5 * DAY_MS);
    expect(asked).toEqual([undefined, first]);
    expect(changes[1]?.key).not.toBe(first?.key);
    expect((await readdir(join(folder, 'pki'))).length).toBe(3);
  });

  it('that is in use is kept until its rotation is due', async () => {
    start();
    await until('it is there', () => changes.length === 1);
    start(changes[0]);
    await clock.advance(60_000);
    expect(api.requests).toHaveLength(1);
  });

  it('that has expired is not used to authenticate', async () => {
    start();
    await until('it is there', () => changes.length === 1);
    api.decision = 'refuse';
    await until('it has expired', () => clock.now() > (changes[0]?.info.notAfterMs ?? 0), 10_000);
    api.decision = 'sign';
    await until('there is another', () => changes.length === 2, 1_000);
    expect(asked.at(-1)).toBeUndefined();
  });

  it.each(['deny', 'refuse'] as const)('is requested again when the cluster would %s', async (decision) => {
    api.decision = decision;
    start();
    await until('it was asked for', () => asked.length >= 2);
    expect(changes).toEqual([]);
    api.decision = 'sign';
    await until('it is there', () => changes.length === 1);
  });

  it('has its failed renewals and its remaining life in the metrics', async () => {
    const metrics = createMetrics();
    const value = async (name: string) =>
      new RegExp(`^kubelet_certificate_manager_client_${name} (.*)`, 'm').exec(await metrics.registry.metrics())?.[1];
    api.decision = 'refuse';
    start(undefined, metrics);
    await until('it was asked for', () => asked.length >= 2);
    expect(await value('ttl_seconds')).toBe('+Inf');
    api.decision = 'sign';
    await until('it is there', () => changes.length === 1);
    expect(await value('expiration_renew_errors')).toBe(String(asked.length - 1));
    await clock.advance((changes[0]?.info.notAfterMs ?? 0) - 500_000 - clock.now());
    expect(await value('ttl_seconds')).toBe('500');
  });

  it('waits for a manual approval with a single request', async () => {
    api.decision = 'wait';
    start();
    await until('it was asked for', () => api.requests.length === 1);
    await clock.advance(600_000);
    expect(api.requests).toHaveLength(1);
    api.decision = 'sign';
    await until('it is there', () => changes.length === 1);
    expect(api.requests).toHaveLength(1);
  });
});

it.each([
  ['refuses', unauthorized(), true],
  ['is down', new Error('connection refused'), false],
])(
  'after five minutes in which the API server %s, being locked out is reported or not',
  async (_, error, isReported) => {
    const clock = new VirtualClock();
    const stop = new AbortController();
    let isLockedOut = false;
    const warnings: string[] = [];
    const manager = new CertificateManager({
      template,
      withClient: () => Promise.reject(error),
      onLockedOut() {
        isLockedOut = true;
      },
      metrics: { renewalFailed() {} },
      clock,
      random: seededRandom(1),
      logger: { ...silentLogger, warn: (_, message) => warnings.push(message) },
    });
    const running = manager.obtain(stop.signal);
    await clock.advance(290_000);
    expect(isLockedOut).toBe(false);
    await clock.advance(60_000);
    stop.abort();
    await running;
    expect(isLockedOut).toBe(isReported);
    expect(warnings.join().includes('is found but the server is not responsive')).toBe(!isReported);
  },
);
