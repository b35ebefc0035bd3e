// Calls one admission webhook, and applies its failurePolicy.
import { badRequest, internalError, quote, timeout } from '@wherry/api';
import { type Clock, declareWait, type Logger, type Random } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { CredentialsByHost } from '../../webhook-client/credentials.ts';
import { UnusableConfigError, WebhookCallError, type WebhookClient } from '../../webhook-client/webhook-client.ts';
import type { AdmissionRequest } from '../matching/admission-request.ts';
import type { MatchedWebhook, Webhook } from './configurations.ts';
import { decodeReview } from './decode-response.ts';
import { type ObjectTexts, reviewText, reviewVersion } from './review.ts';
import { Denial, denial, verifyResponse, type WebhookResult } from './verify-response.ts';
import type { WebhookMetrics, WebhookType } from './webhook-metrics.ts';

export interface Call {
  readonly type: WebhookType;
  readonly matched: MatchedWebhook;
  readonly request: AdmissionRequest;
  readonly texts: ObjectTexts;
  /** The call's suffix in audit annotations: `round_0_index_2`. */
  readonly auditKey: string;
}

/** The call failed or its response was invalid; the webhook's failurePolicy decides what follows. */
export class CallFailure extends Error {
  override readonly name = 'CallFailure';
  readonly code: number;

  constructor(webhook: string, reason: string, code: number, options?: { readonly cause: unknown }) {
    super(`failed calling webhook ${quote(webhook)}: ${reason}`, options);
    this.code = code;
  }
}

const DEFAULT_TIMEOUT = declareWait({
  id: 'admission-webhook-timeout',
  ms: 10_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/validating/dispatcher.go, callHook',
    length: '10 s (timeoutSeconds)',
  },
  standing: {
    kind: 'unchecked',
    why: 'It needs a webhook that hangs, which an experiment can have only in a container.',
  },
});
const failedOpenPrefixes: Readonly<Record<WebhookType, string>> = {
  admit: 'failed-open.mutation.webhook.admission.k8s.io/',
  validating: 'failed-open.validating.webhook.admission.k8s.io/',
};

export interface WebhookCallerOptions {
  readonly client: Pick<WebhookClient, 'post'>;
  readonly metrics: WebhookMetrics;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly credentials: Readonly<Record<WebhookType, CredentialsByHost>>;
}

export class WebhookCaller {
  readonly #options: WebhookCallerOptions;

  constructor(options: WebhookCallerOptions) {
    this.#options = options;
  }

  /**
   * Resolves with the result of `use`, or with undefined when the call failed and failurePolicy is Ignore.
   * @throws StatusError
   */
  async call<T>(call: Call, use: (outcome: WebhookResult) => T | Promise<T>): Promise<T | undefined> {
    const { metrics, clock, logger } = this.#options;
    const { type, request, matched } = call;
    const { name, failurePolicy } = matched.hook.webhook;
    const startedMs = clock.monotonicMs();
    const observe = (code: number, rejection?: 'calling_webhook_error' | 'apiserver_internal_error' | 'no_error') => {
      const elapsedMs = clock.monotonicMs() - startedMs;
      if (type === 'admit') {
        request.context.latency.add(elapsedMs);
      } else {
        request.context.latency.addParallel(elapsedMs);
      }
      const seconds = elapsedMs / 1000;
      metrics.observe(type, { name, operation: request.attributes.operation, seconds, code, rejection });
    };
    try {
      const result = await use(await this.#outcome(call));
      observe(200);
      return result;
    } catch (error) {
      if (!(error instanceof CallFailure)) {
        if (error instanceof Denial) {
          observe(error.code, 'no_error');
        } else {
          observe(0, 'apiserver_internal_error');
        }
        throw error;
      }
      if (failurePolicy !== 'Ignore') {
        observe(error.code, 'calling_webhook_error');
        logger.warn({ err: error, webhook: name }, `Failed calling webhook, failing closed ${name}`);
        this.#remainingMs(request);
        throw internalError(error.message, { cause: error });
      }
      observe(error.code);
      logger.warn({ err: error, webhook: name }, `Failed calling webhook, failing open ${name}`);
      metrics.failedOpen(type, name);
      request.context.audit?.annotate(`${failedOpenPrefixes[type]}${call.auditKey}`, name);
      this.#remainingMs(request);
      return undefined;
    }
  }

  async #outcome({ type, matched, request, texts }: Call): Promise<WebhookResult> {
    const { webhook } = matched.hook;
    const { name, clientConfig, timeoutSeconds = DEFAULT_TIMEOUT.ms / 1000 } = webhook;
    checkDryRun(webhook, request);
    const version = reviewVersion(webhook.admissionReviewVersions);
    if (version === undefined) {
      const reason = 'webhook does not accept known AdmissionReview versions (v1, v1beta1)';
      throw new CallFailure(name, `could not create admission objects: ${reason}`, 400);
    }
    const uid = this.#options.random.uuid();
    const body = reviewText(version, uid, matched.target, request, texts);
    const timeoutMs = Math.min(timeoutSeconds * 1000, this.#remainingMs(request));
    const responseBody = await this.#post(name, clientConfig, {
      body,
      timeoutMs,
      signal: request.context.signal,
      users: this.#options.credentials[type],
    });
    const review = checked(name, 'failed to call webhook', 400, () => decodeReview(responseBody, version));
    const outcome = checked(name, 'received invalid webhook response', 503, () =>
      verifyResponse(review, version, uid, type === 'admit'),
    );
    for (const [key, value] of Object.entries(outcome.auditAnnotations)) {
      request.context.audit?.annotate(`${name}/${key}`, value);
    }
    for (const warning of outcome.warnings) {
      request.attributes.warnings.push(warning);
    }
    if (!outcome.allowed) {
      throw denial(name, outcome.status);
    }
    return outcome;
  }

  async #post(name: string, ...args: Parameters<WebhookClient['post']>): Promise<unknown> {
    try {
      return await this.#options.client.post(...args);
    } catch (error) {
      if (!(error instanceof WebhookCallError)) {
        throw error;
      }
      const stage = error instanceof UnusableConfigError ? 'could not get REST client' : 'failed to call webhook';
      throw new CallFailure(name, `${stage}: ${error.message}`, error.code, { cause: error });
    }
  }

  /**
   * @throws StatusError Timeout when the request has timed out or been cancelled, which overrides the webhook's result
   */
  #remainingMs({ context }: AdmissionRequest): number {
    const ms = context.endsAtMs - this.#options.clock.monotonicMs();
    // Timers can fire slightly early.
    if (ms < 1 || context.signal.aborted) {
      throw timeout('request did not complete within the allotted timeout');
    }
    return ms;
  }
}

function checked<T>(name: string, stage: string, code: number, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    throw new CallFailure(name, `${stage}: ${messageOf(cause)}`, code, { cause });
  }
}

/** @throws StatusError BadRequest */
function checkDryRun({ name, sideEffects }: Webhook, { attributes }: AdmissionRequest): void {
  if (attributes.dryRun && sideEffects !== 'None' && sideEffects !== 'NoneOnDryRun') {
    throw badRequest(`admission webhook ${quote(name)} does not support dry run`);
  }
}
