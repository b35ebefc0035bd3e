// Upstream: staging/src/k8s.io/client-go/util/certificate/certificate_manager.go.

import { StatusError } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { backOff, type Clock, jitter, type Logger, pause, type Random } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import type { CertificateMetrics } from './certificate-metrics.ts';
import type { CertificateStore } from './certificate-store.ts';
import { newRequest } from './generate.ts';
import { type ParsedKeyPair, readPair } from './key-pair.ts';
import { type CertificateTemplate, renewAtMs } from './plan/rotation.ts';
import { requestCertificate } from './signing-request.ts';

export interface CertificateManagerOptions {
  /** The name that the logs show: `client` or `server`. */
  readonly name: string;
  readonly store: CertificateStore;
  readonly template: CertificateTemplate;
  readonly signerName: string;
  readonly usages: readonly string[];
  /**
   * Runs `work` with a client that may ask for a certificate.
   * @param current the certificate in use, unless it has expired
   */
  readonly withClient: <T>(current: ParsedKeyPair | undefined, work: (client: ApiClient) => Promise<T>) => Promise<T>;
  readonly onChange: (pair: ParsedKeyPair) => void;
  /** Called when the API server refuses a request, and the node has had no valid certificate for five minutes. */
  readonly onLockedOut?: (() => void) | undefined;
  readonly metrics: CertificateMetrics;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** Timers are limited to 24 days and the wall clock may jump, so the deadline is checked at least this often. */
const SLEEP_MS_MAX = 3_600_000;
const LOCKED_OUT_MS = 300_000;
const RETRY_MS_MIN = 2_000;
const RETRY_MS_MAX = 32_000;
/** Minimum interval between two requests to the signer, even for very short-lived certificates. */
const BETWEEN_RENEWALS_MS = 1_000;
/** Spreads the retries of nodes that failed at the same time. */
const RETRY_JITTER = 0.1;

/** Manages one certificate of the node: requests the first one, and rotates it before it expires. */
export class CertificateManager {
  readonly #options: CertificateManagerOptions;
  #current: ParsedKeyPair | undefined;
  #renewAtMs: number;

  /** @param current the certificate in use; it is rotated at once if it does not match the template */
  constructor(options: CertificateManagerOptions, current: ParsedKeyPair | undefined) {
    this.#options = options;
    this.#current = current;
    this.#renewAtMs = renewAtMs(current?.info, options.template, options.random.next());
  }

  /** Rotates the certificate until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    while (!signal.aborted) {
      const leftMs = this.#renewAtMs - clock.now();
      if (leftMs > 0) {
        await pause(clock, Math.min(leftMs, SLEEP_MS_MAX), signal);
      } else {
        await this.obtain(signal);
      }
    }
  }

  /** Retries until a certificate is issued. The API server may be down, or the approval may be manual. */
  async obtain(signal: AbortSignal): Promise<void> {
    const { name, clock, random, logger } = this.#options;
    const startedMs = clock.now();
    for (let waitMs = RETRY_MS_MIN; !signal.aborted; waitMs = Math.min(waitMs * 2, RETRY_MS_MAX)) {
      try {
        await this.#renew(signal);
        return;
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        this.#options.metrics.renewalFailed();
        const withoutMs = clock.now() - Math.max(startedMs, this.#current?.info.notAfterMs ?? 0);
        if (withoutMs > LOCKED_OUT_MS) {
          this.#lockedOut(error);
        }
        logger.warn(
          { err: error, certificate: name },
          'Failed while requesting a signed certificate from the control plane',
        );
      }
      await backOff(clock, jitter(random, waitMs, RETRY_JITTER), signal);
    }
  }

  /** Upstream: pkg/kubelet/certificate/transport.go. */
  #lockedOut(error: unknown): void {
    const { onLockedOut, logger } = this.#options;
    if (error instanceof StatusError) {
      onLockedOut?.();
    } else if (onLockedOut !== undefined) {
      const state =
        this.#current === undefined
          ? 'No valid client certificate is found'
          : 'The currently active client certificate has expired,';
      const advice = 'A restart may be necessary to retrieve new initial credentials.';
      logger.warn({}, `${state} but the server is not responsive. ${advice}`);
    }
  }

  async #renew(signal: AbortSignal): Promise<void> {
    const { name, store, template, signerName, usages, withClient, onChange, clock, random, logger } = this.#options;
    const { request, key } = newRequest(template);
    const usable = this.#current !== undefined && this.#current.info.notAfterMs > clock.now();
    const spec = { request, signerName, usages };
    const cert = await withClient(usable ? this.#current : undefined, (client) =>
      requestCertificate(client, spec, clock, signal),
    );
    const pair = readPair({ cert, key });
    const renewAt = renewAtMs(pair.info, template, random.next());
    // Without this check, a signer that ignores the template would be asked in a tight loop.
    if (renewAt === Number.NEGATIVE_INFINITY) {
      throw new Error('the certificate does not match the request');
    }
    await store.update(pair);
    this.#current = pair;
    this.#options.metrics.use(pair);
    this.#renewAtMs = Math.max(renewAt, clock.now() + BETWEEN_RENEWALS_MS);
    const until = rfc3339(pair.info.notAfterMs);
    const next = rfc3339(this.#renewAtMs);
    logger.info({ certificate: name, until, renewAt: next }, 'got a certificate');
    onChange(pair);
  }
}
