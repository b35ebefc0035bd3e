// The webhooks of all configurations of one kind, compiled again only after a configuration changes.
import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
  Resource,
  Stored,
  ValidatingWebhookConfiguration,
} from '@wherry/api';
import type { Condition } from '@wherry/cel';
import { getOrInsert } from '@wherry/formats';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { ServedKind } from '../../resources/served-kind.ts';
import type { RequestAttributes } from '../chain.ts';
import { type AdmissionRequest, admissionRequestOf, type TargetVersion } from '../matching/admission-request.ts';
import { compileConditions } from '../matching/compiled-conditions.ts';
import { checkRulesAreKnown } from '../matching/known-rules.ts';
import { matchingVersion } from '../matching/match-policy.ts';
import { compileSelectors, type Selectors } from '../matching/selectors.ts';

/** Validating webhooks have the same fields, except reinvocationPolicy. */
export type Webhook = MutatingWebhook;

export interface Hook extends Selectors {
  /** `configuration/webhook/2`; old configurations may repeat a name. */
  readonly id: string;
  readonly configuration: string;
  readonly webhook: Webhook;
  /** The position in the call order. */
  readonly index: number;
  readonly conditions: readonly Condition[];
}

/** A webhook whose rules match a request, and the version in which it receives it. */
export interface MatchedWebhook {
  readonly hook: Hook;
  readonly target: TargetVersion;
}

export interface MatchedWebhooks {
  readonly request: AdmissionRequest;
  readonly matched: readonly MatchedWebhook[];
}

type Configuration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

export class WebhookConfigurations {
  readonly #reader: ObjectReader;
  readonly #resource: Resource<Configuration>;
  /** Undefined after a change, until the next request. */
  #hooks: readonly Hook[] | undefined;
  /** The matching webhooks, cached by version and then by operation and subresource. */
  #matched = new WeakMap<ServedKind, Map<string, readonly MatchedWebhook[]>>();

  constructor(reader: ObjectReader, resource: Resource<Configuration>) {
    this.#reader = reader;
    this.#resource = resource;
    reader.onChange(resource, () => {
      this.#hooks = undefined;
      this.#matched = new WeakMap();
    });
  }

  /** The webhooks whose rules match, in call order; undefined when there are none. */
  match(attributes: RequestAttributes): MatchedWebhooks | undefined {
    const request = admissionRequestOf(attributes);
    if (request === undefined) {
      return undefined;
    }
    checkRulesAreKnown(attributes, this.#reader.cacheOf(this.#resource));
    if (this.#all().length === 0) {
      return undefined;
    }
    const byOperation = getOrInsert(this.#matched, request.original.served, () => new Map());
    const matched = getOrInsert(byOperation, `${attributes.operation}/${request.subresource}`, () =>
      this.#all().flatMap((hook) => {
        const target = matchingVersion(hook.webhook.rules, hook.webhook.matchPolicy, request);
        return target === undefined ? [] : [{ hook, target }];
      }),
    );
    return matched.length === 0 ? undefined : { request, matched };
  }

  /** Ordered by the names of their configurations, as the cache is. */
  #all(): readonly Hook[] {
    this.#hooks ??= [...this.#reader.all(this.#resource)].flatMap(hooksOf).map((hook, index) => ({ ...hook, index }));
    return this.#hooks;
  }
}

function hooksOf(object: Stored<Configuration>): readonly Omit<Hook, 'index'>[] {
  const configuration = object.metadata.name;
  const webhooks: readonly Webhook[] = object.webhooks ?? [];
  return webhooks.map((webhook, position) => {
    const before = webhooks.slice(0, position).filter(({ name }) => name === webhook.name).length;
    return {
      id: `${configuration}/${webhook.name}/${before}`,
      configuration,
      webhook,
      ...compileSelectors(webhook),
      conditions: compileConditions(webhook.matchConditions),
    };
  });
}
