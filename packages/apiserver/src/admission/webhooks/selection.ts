import { forbidden } from '@wherry/api';
import type { Logger } from '@wherry/daemon';
import { type Authorizer, retryUntilWebhooksAnswer } from '../../auth/authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { MatchConditions } from '../matching/conditions.ts';
import { RequestVariables } from '../matching/expression-variables.ts';
import { selectorsMatch } from '../matching/selectors.ts';
import type { Subject } from '../matching/versioned-object.ts';
import type { MatchedWebhook } from './configurations.ts';
import type { WebhookType } from './webhook-metrics.ts';

/** Decides whether to call a webhook whose rules match: by its selectors, then its match conditions. */
export class WebhookSelection {
  readonly #reader: ObjectReader;
  readonly #authorizer: Authorizer;
  readonly #conditions: MatchConditions;
  readonly #logger: Logger;

  constructor(reader: ObjectReader, authorizer: Authorizer, conditions: MatchConditions, logger: Logger) {
    this.#logger = logger;
    this.#reader = reader;
    this.#authorizer = authorizer;
    this.#conditions = conditions;
  }

  /** @throws StatusError Forbidden when a match condition fails to evaluate and failurePolicy is Fail */
  async shouldCall(type: WebhookType, matched: MatchedWebhook, subject: Subject): Promise<boolean> {
    if (!(await selectorsMatch(matched.hook, subject, this.#reader))) {
      return false;
    }
    return matched.hook.conditions.length === 0 || (await this.#meetsConditions(type, matched, subject));
  }

  async #meetsConditions(type: WebhookType, { hook, target }: MatchedWebhook, subject: Subject): Promise<boolean> {
    const { request, object } = subject;
    const { name, failurePolicy } = hook.webhook;
    const owner = {
      name,
      kind: 'webhook',
      type,
      operation: request.attributes.operation,
    } as const;
    const variables = await new RequestVariables(subject, this.#authorizer).in(target);
    const match = await retryUntilWebhooksAnswer(this.#authorizer, () =>
      this.#conditions.evaluate(owner, hook.conditions, variables),
    );
    if ('matches' in match) {
      return match.matches;
    }
    if (failurePolicy === 'Ignore') {
      return false;
    }
    this.#logger.warn({ err: match.failure }, `Failed evaluating match conditions, failing closed ${name}`);
    throw forbidden(request.original.served.resource, object?.metadata?.name ?? request.name, match.failure);
  }
}
