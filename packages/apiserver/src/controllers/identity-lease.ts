// Each API server renews a Lease in kube-system. Those renewals take their turns at the store's members between those of
// the leaders' Leases, and so decide whether a leader meets a silent member twice in a row.
//
// Upstream: pkg/controlplane/apiserver/server.go, pkg/controlplane/controller/apiserverleasegc, and
// k8s.io/component-helpers/apimachinery/lease/controller.go.
import { isNotFound, type Lease, resources, timeout } from '@wherry/api';
import { type Clock, declareWait, jitter, pause, type Random, routineClock } from '@wherry/daemon';
import { base32, exponentialBackoffMs, rfc3339Micro, sha256 } from '@wherry/formats';
import { REQUEST_TIMEOUT, WRITE_MS_MAX } from '../request/timeouts.ts';
import type { ControllerContext } from './context.ts';
import { changeExisting, createOrChange } from './loopback-writes.ts';

const NAMESPACE = 'kube-system';
const COMPONENT = 'kube-apiserver';
const IDENTITY_LABEL = 'apiserver.kubernetes.io/identity';
const DURATION_SECONDS = 3_600;
const JITTER_FACTOR = 0.04;
const UPDATES_MAX = 5;
const BACKOFF_MS_FIRST = 200;
const BACKOFF_MS_MAX = 7_000;
const REMOVAL_MS_MAX = 1_000;

const RENEWAL = declareWait({
  id: 'apiserver-identity-lease',
  ms: 10_000,
  upstream: {
    source: 'pkg/controlplane/apiserver/server.go, IdentityLeaseRenewIntervalPeriod',
    length: 'every 10 s, and up to 4 % more',
  },
  standing: { kind: 'unchecked', why: 'Nothing waits for it.' },
});

/** Servers on one host share the name, as upstream's do. */
function identityOf(hostname: string): string {
  const withLength = (text: string): string => `\0${String.fromCharCode(text.length)}${text}`;
  const hash = sha256(withLength(hostname) + withLength(COMPONENT));
  return `apiserver-${base32(hash.subarray(0, 16)).toLowerCase()}`;
}

export class IdentityLease {
  readonly #server: ControllerContext;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #hostname: string;
  readonly #name: string;
  readonly #holder: string;
  #hasRenewed = false;
  #lastHolder: string | undefined;

  constructor(server: ControllerContext, clock: Clock, random: Random, hostname: string) {
    this.#server = server;
    this.#clock = routineClock(clock);
    this.#random = random;
    this.#hostname = hostname;
    this.#name = identityOf(hostname);
    this.#holder = `${this.#name}_${random.uuid()}`;
    this.#lastHolder = this.#holder;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { logger } = this.#server.registry;
    do {
      await this.#sync(signal);
    } while (await pause(this.#clock, jitter(this.#random, RENEWAL.ms, JITTER_FACTOR), signal));

    logger.info({ lease: `${NAMESPACE}/${this.#name}` }, 'Cleaning up lease on exit');
    // An unreachable store must not delay shutdown.
    const removal = this.#remove(this.#name, () => true);
    const logged = removal.catch((error: unknown) => logger.warn({ err: error }, 'Unable to delete lease'));
    await Promise.race([logged, this.#clock.sleep(REMOVAL_MS_MAX)]);
  }

  /** Five updates, then reads until one succeeds, and five more updates. The first renewal ends it. */
  async #sync(signal: AbortSignal): Promise<void> {
    const { logger } = this.#server.registry;
    const err = `failed ${UPDATES_MAX} attempts to update lease`;
    if (await this.#update(signal)) {
      return;
    }
    logger.info({ err }, 'failed to update lease using latest lease, fallback to ensure lease');
    await this.#read(signal);
    if (await this.#update(signal)) {
      return;
    }
    logger.warn({ err }, 'Will retry updating lease');
  }

  /** @returns false if all attempts have failed */
  async #update(signal: AbortSignal): Promise<boolean> {
    for (let attempt = 0; attempt < UPDATES_MAX && !signal.aborted; attempt++) {
      try {
        await this.#within(WRITE_MS_MAX, this.renew(), signal);
        return true;
      } catch (error) {
        this.#server.registry.logger.warn({ err: error }, 'Failed to update lease');
      }
    }
    return signal.aborted;
  }

  async #read(signal: AbortSignal): Promise<void> {
    const { logger, objects } = this.#server.registry;
    for (let failures = 0; !signal.aborted; failures++) {
      try {
        return await this.#within(REQUEST_TIMEOUT.ms, objects.fresh(), signal);
      } catch (error) {
        logger.warn({ err: error }, 'Failed to ensure lease exists, will retry');
        await pause(this.#clock, exponentialBackoffMs(BACKOFF_MS_FIRST, BACKOFF_MS_MAX, failures), signal);
      }
    }
  }

  /** Waits as long as a request of upstream's loopback client may take, or until the signal aborts. */
  async #within(ms: number, request: Promise<unknown>, signal: AbortSignal): Promise<void> {
    const answered = new AbortController();
    const overdue = pause(this.#clock, ms, AbortSignal.any([signal, answered.signal])).then((isOver) => {
      if (isOver) {
        throw timeout('request did not complete within the allotted timeout');
      }
    });
    await Promise.race([request, overdue]).finally(() => answered.abort());
  }

  /** The first renewal replaces the Lease of an earlier process. */
  async renew(): Promise<void> {
    const { registry, kinds } = this.#server;
    const labels = { [IDENTITY_LABEL]: COMPONENT, 'kubernetes.io/hostname': this.#hostname };
    const renewTime = rfc3339Micro(this.#clock.now());
    const lease: Lease = {
      kind: 'Lease',
      apiVersion: 'coordination.k8s.io/v1',
      metadata: { name: this.#name, namespace: NAMESPACE, labels },
      spec: { holderIdentity: this.#holder, leaseDurationSeconds: DURATION_SECONDS, renewTime },
    };
    await createOrChange(registry, kinds, resources.leases.group, 'leases', lease, (existing: Lease) => {
      if (!this.#hasRenewed) {
        return 'recreate';
      }
      this.#noticeReplacement(existing);
      return { ...existing, spec: { ...existing.spec, renewTime } };
    });
    this.#hasRenewed = true;
  }

  /** Upstream first updates the Lease that it wrote last, which fails if another server on the host has replaced that. */
  #noticeReplacement({ spec }: Lease): void {
    if (spec?.holderIdentity === this.#lastHolder) {
      return;
    }
    this.#lastHolder = spec?.holderIdentity;
    const err = `Precondition failed: the Lease has been created again, by ${this.#lastHolder}`;
    this.#server.registry.logger.warn({ err }, 'Failed to update lease');
  }

  /** Deletes the Leases of servers that have been gone for an hour, at once and then every hour. */
  async collect(signal: AbortSignal): Promise<void> {
    const { reader, logger } = this.#server.registry;
    const isExpired = ({ metadata, spec }: Lease): boolean =>
      metadata?.labels?.[IDENTITY_LABEL] === COMPONENT &&
      !(Date.parse(spec?.renewTime ?? '') + (spec?.leaseDurationSeconds ?? Number.NaN) * 1000 >= this.#clock.now());
    do {
      try {
        for (const lease of [...reader.all(resources.leases, NAMESPACE)].filter(isExpired)) {
          await this.#remove(lease.metadata?.name ?? '', isExpired);
        }
      } catch (error) {
        logger.warn({ err: error }, 'Error deleting lease');
      }
    } while (await pause(this.#clock, DURATION_SECONDS * 1000, signal));
  }

  async #remove(name: string, isDue: (lease: Lease) => boolean): Promise<void> {
    const { registry, kinds } = this.#server;
    try {
      await changeExisting(registry, kinds, resources.leases.group, 'leases', NAMESPACE, name, (lease) =>
        isDue(lease) ? 'remove' : undefined,
      );
    } catch (error) {
      if (!isNotFound(error)) {
        throw error;
      }
    }
  }
}
