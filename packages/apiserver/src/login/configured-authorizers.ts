import type { Metrics } from '@wherry/daemon';
import { type AuthorizationAttributes, type Authorizer, AuthorizerChain, type Decision } from '../auth/authorizer.ts';
import { superuserAuthorizer } from '../auth/superuser.ts';
import type { UserInfo } from '../auth/user.ts';
import type { EndpointHost } from '../webhook-client/endpoint.ts';
import type { AuthorizerEntry } from './authorization-configuration.ts';
import { authorizerMetrics, type ObserveEvaluation } from './authorizer-metrics.ts';
import { type AskWebhook, webhookAuthorizer } from './webhook-authorizer.ts';

/** Thrown through the caller's code, up to `retryUntilWebhooksAnswer`, when a webhook has yet to answer. */
class Unanswered extends Error {
  readonly answered: Promise<unknown>;

  constructor(answered: Promise<unknown>) {
    super('an authorization webhook has yet to answer');
    this.answered = answered;
  }
}

/** The state of one check. It keeps the chain too, so that a reload does not mix two configurations. */
interface Attempt {
  readonly chain: AuthorizerChain;
  /** The answers, by the webhook's position and the attributes. They outlast the cache, which may not keep them. */
  readonly answers: Map<string, Decision>;
}

/**
 * A replaceable chain with webhooks. Authorization is synchronous, because CEL calls it and because Node and RBAC must
 * not pay for a promise. So code that reaches a webhook is interrupted, and runs again once the answer is there.
 */
export class ConfiguredAuthorizers implements Authorizer {
  readonly #builtIn: (mode: string) => Authorizer;
  readonly #host: EndpointHost;
  readonly #observe: ObserveEvaluation;
  #chain = new AuthorizerChain([]);
  #attempt: Attempt | undefined;

  constructor(builtIn: (mode: string) => Authorizer, host: EndpointHost & { readonly metrics: Metrics }) {
    this.#observe = authorizerMetrics(host.metrics);
    this.#builtIn = builtIn;
    this.#host = host;
  }

  /** @throws Error for an unusable kubeconfig; the previous chain then stays */
  configure(entries: readonly AuthorizerEntry[]): void {
    const authorizers = entries.map((entry, index) =>
      typeof entry === 'string'
        ? { name: entry.toLowerCase(), authorizer: this.#builtIn(entry) }
        : {
            name: entry.name,
            authorizer: this.#interrupting(webhookAuthorizer(entry, this.#host, this.#observe), index),
          },
    );
    this.#chain = new AuthorizerChain([superuserAuthorizer, ...authorizers]);
  }

  authorize(attributes: AuthorizationAttributes): Decision {
    return (this.#attempt?.chain ?? this.#chain).authorize(attributes);
  }

  rulesFor(user: UserInfo, namespace: string) {
    return this.#chain.rulesFor(user, namespace);
  }

  async retryUntilWebhooksAnswer<T>(check: () => T): Promise<Awaited<T>> {
    const attempt: Attempt = { chain: this.#chain, answers: new Map() };
    for (;;) {
      try {
        return await this.#during(attempt, check);
      } catch (error) {
        if (!(error instanceof Unanswered)) {
          throw error;
        }
        await error.answered;
      }
    }
  }

  #during<T>(attempt: Attempt, check: () => T): T {
    const outer = this.#attempt;
    this.#attempt = attempt;
    try {
      return check();
    } finally {
      this.#attempt = outer;
    }
  }

  #interrupting(ask: AskWebhook, index: number): Authorizer {
    return {
      authorize: (attributes) => {
        const answers = this.#attempt?.answers;
        if (answers === undefined) {
          throw new Error('Cannot ask an authorization webhook outside of retryUntilWebhooksAnswer()');
        }
        const key = JSON.stringify([index, attributes]);
        const answer = answers.get(key) ?? ask(attributes);
        if (answer instanceof Promise) {
          throw new Unanswered(answer.then((decision) => answers.set(key, decision)));
        }
        answers.set(key, answer);
        return answer;
      },
      rulesFor: () => ({
        rules: [],
        incomplete: true,
        error: 'webhook authorizer does not support user rule resolution',
      }),
    };
  }
}
