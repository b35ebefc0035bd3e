// One webhook is asked, and what follows if it agrees, refuses or fails.
import { badRequest, internalError, timeout } from '@wherry/api';
import type { Clock, Logger, Random } from '@wherry/daemon';
import type { CredentialBook } from '../../webhook-client/credentials.ts';
import { UnusableConfigError, WebhookCallError, type WebhookClient } from '../../webhook-client/webhook-client.ts';
import type { Asked } from '../matching/admission-request.ts';
import type { Concerned, Webhook } from './configurations.ts';
import { decodeAnswer } from './decode-response.ts';
import { type ObjectTexts, reviewText, reviewVersion } from './review.ts';
import { Denial, denial, readVerdict, type Verdict } from './verify-response.ts';
import type { WebhookMetrics, WebhookType } from './webhook-metrics.ts';

export interface Call {
  readonly type: WebhookType;
  readonly concerned: Concerned;
  readonly asked: Asked;
  readonly texts: ObjectTexts;
  /** Of the call among the request's, in upstream's words: `round_0_index_2`. */
  readonly place: string;
}

/** A webhook that is no help: its failurePolicy decides. */
export class CallFailure extends Error {
  override readonly name = 'CallFailure';
  readonly code: number;

  constructor(webhook: string, reason: string, code: number, options?: { readonly cause: unknown }) {
    super(`failed calling webhook ${JSON.stringify(webhook)}: ${reason}`, options);
    this.code = code;
  }
}

const TIMEOUT_SECONDS_DEFAULT = 10;
const failedOpenPrefixes: Readonly<Record<WebhookType, string>> = {
  admit: 'failed-open.mutation.webhook.admission.k8s.io/',
  validating: 'failed-open.validating.webhook.admission.k8s.io/',
};

export interface WebhookCallerOptions {
  readonly client: Pick<WebhookClient, 'ask'>;
  readonly metrics: WebhookMetrics;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly credentials: Readonly<Record<WebhookType, CredentialBook>>;
}

export class WebhookCaller {
  readonly #options: WebhookCallerOptions;

  constructor(options: WebhookCallerOptions) {
    this.#options = options;
  }

  /**
   * Resolves with what `use` makes of the verdict, or undefined when the webhook failed and that does not matter.
   * @throws StatusError
   */
  async ask<T>(call: Call, use: (verdict: Verdict) => T | Promise<T>): Promise<T | undefined> {
    const { metrics, clock, logger } = this.#options;
    const { type, asked, concerned } = call;
    const { name, failurePolicy } = concerned.hook.webhook;
    const startedMs = clock.monotonicMs();
    const observe = (code: number, rejection?: 'calling_webhook_error' | 'apiserver_internal_error' | 'no_error') => {
      const elapsedMs = clock.monotonicMs() - startedMs;
      if (type === 'admit') asked.from.delays.add(elapsedMs);
      else asked.from.delays.addSimultaneous(elapsedMs);
      const seconds = elapsedMs / 1000;
      metrics.observe(type, { name, operation: asked.attributes.operation, seconds, code, rejection });
    };
    try {
      const result = await use(await this.#verdict(call));
      observe(200);
      return result;
    } catch (error) {
      if (!(error instanceof CallFailure)) {
        if (error instanceof Denial) observe(error.code, 'no_error');
        else observe(0, 'apiserver_internal_error');
        throw error;
      }
      if (failurePolicy !== 'Ignore') {
        observe(error.code, 'calling_webhook_error');
        this.#remainingMs(asked);
        throw internalError(error.message, { cause: error });
      }
      observe(error.code);
      logger.warn({ err: error, webhook: name }, 'Failed calling webhook, failing open');
      metrics.failedOpen(type, name);
      asked.from.trail?.annotate(`${failedOpenPrefixes[type]}${call.place}`, name);
      this.#remainingMs(asked);
      return undefined;
    }
  }

  async #verdict({ type, concerned, asked, texts }: Call): Promise<Verdict> {
    const { webhook } = concerned.hook;
    const { name, clientConfig, timeoutSeconds = TIMEOUT_SECONDS_DEFAULT } = webhook;
    checkDryRun(webhook, asked);
    const version = reviewVersion(webhook.admissionReviewVersions);
    if (version === undefined) {
      const why = 'webhook does not accept known AdmissionReview versions (v1, v1beta1)';
      throw new CallFailure(name, `could not create admission objects: ${why}`, 400);
    }
    const uid = this.#options.random.uuid();
    const body = reviewText(version, uid, concerned.telling, asked, texts);
    const timeoutMs = Math.min(timeoutSeconds * 1000, this.#remainingMs(asked));
    const said = await this.#ask(name, clientConfig, {
      body,
      timeoutMs,
      signal: asked.from.signal,
      users: this.#options.credentials[type],
    });
    const answer = checked(name, 'failed to call webhook', 400, () => decodeAnswer(said, version));
    const verdict = checked(name, 'received invalid webhook response', 503, () =>
      readVerdict(answer, version, uid, type === 'admit'),
    );
    for (const [key, value] of Object.entries(verdict.auditAnnotations)) {
      asked.from.trail?.annotate(`${name}/${key}`, value);
    }
    asked.attributes.warnings.push(...verdict.warnings);
    if (!verdict.allowed) throw denial(name, verdict.status);
    return verdict;
  }

  async #ask(name: string, ...about: Parameters<WebhookClient['ask']>): Promise<unknown> {
    try {
      return await this.#options.client.ask(...about);
    } catch (error) {
      if (!(error instanceof WebhookCallError)) throw error;
      const what = error instanceof UnusableConfigError ? 'could not get REST client' : 'failed to call webhook';
      throw new CallFailure(name, `${what}: ${error.message}`, error.code, { cause: error });
    }
  }

  /** @throws StatusError Timeout when the request itself is over, whatever became of the webhook */
  #remainingMs({ from }: Asked): number {
    const ms = from.endsAtMs - this.#options.clock.monotonicMs();
    // Timers may be a moment early.
    if (ms < 1 || from.signal.aborted) throw timeout('request did not complete within the allotted timeout');
    return ms;
  }
}

function checked<T>(name: string, what: string, code: number, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new CallFailure(name, `${what}: ${why}`, code, { cause });
  }
}

/** @throws StatusError BadRequest */
function checkDryRun({ name, sideEffects }: Webhook, { attributes }: Asked): void {
  if (attributes.dryRun && sideEffects !== 'None' && sideEffects !== 'NoneOnDryRun') {
    throw badRequest(`admission webhook ${JSON.stringify(name)} does not support dry run`);
  }
}
