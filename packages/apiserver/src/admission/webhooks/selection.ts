import { type ApiObject, forbidden } from '@wherry/api';
import type { Authorizer } from '../../auth/authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { Asked } from '../matching/admission-request.ts';
import type { MatchConditions } from '../matching/conditions.ts';
import { RequestVariables } from '../matching/expression-variables.ts';
import { namespaceMatches, objectMatches } from '../matching/selectors.ts';
import type { Shown } from '../matching/versioned-object.ts';
import type { Concerned } from './configurations.ts';
import type { WebhookType } from './webhook-metrics.ts';

export interface Subject {
  readonly asked: Asked;
  /** As plugins see it. */
  readonly object: ApiObject | undefined;
  readonly next: Shown;
  readonly old: Shown;
}

/** Which webhooks want to see a request that their rules name: selectors decide, then conditions. */
export class WebhookSelection {
  readonly #reader: ObjectReader;
  readonly #authorizer: Authorizer;
  readonly #conditions: MatchConditions;

  constructor(reader: ObjectReader, authorizer: Authorizer, conditions: MatchConditions) {
    this.#reader = reader;
    this.#authorizer = authorizer;
    this.#conditions = conditions;
  }

  /** @throws StatusError Forbidden when conditions fail, and their webhook may not be left out */
  async isWanted(type: WebhookType, concerned: Concerned, subject: Subject): Promise<boolean> {
    const { namespaces, objects, conditions } = concerned.hook;
    const { asked, object, next, old } = subject;
    if (!objectMatches(objects, next, old)) return false;
    if (!(await namespaceMatches(namespaces, asked, object, this.#reader))) return false;
    return conditions.length === 0 || (await this.#meetsConditions(type, concerned, subject));
  }

  async #meetsConditions(type: WebhookType, { hook, telling }: Concerned, subject: Subject): Promise<boolean> {
    const { asked, object, next, old } = subject;
    const { name, failurePolicy } = hook.webhook;
    const owner = {
      name,
      kind: 'webhook',
      type: type === 'admit' ? type : 'validate',
      operation: asked.attributes.operation,
    } as const;
    const variables = await new RequestVariables(asked, next, old, this.#authorizer).in(telling);
    const match = this.#conditions.ask(owner, hook.conditions, variables);
    if ('matches' in match) return match.matches;
    if (failurePolicy === 'Ignore') return false;
    throw forbidden(asked.asPut.served.resource, object?.metadata?.name ?? asked.name, match.failure);
  }
}
