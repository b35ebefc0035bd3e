// The webhooks of all configurations of one kind, compiled again only after a configuration changes.
import type {
  LabelFilter,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  Resource,
  ValidatingWebhookConfiguration,
} from '@wherry/api';
import type { Condition } from '@wherry/cel';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { ServedKind } from '../../resources/served-kind.ts';
import type { AdmissionRequest, TargetVersion } from '../matching/admission-request.ts';
import { compileConditions } from '../matching/compiled-conditions.ts';
import { matchingVersion } from '../matching/match-policy.ts';
import { selectorFilter } from '../matching/selectors.ts';

/** Validating webhooks have the same fields, except reinvocationPolicy. */
export type Webhook = MutatingWebhook;

export interface Hook {
  /** `configuration/webhook/2`; old configurations may repeat a name. */
  readonly id: string;
  readonly configuration: string;
  readonly webhook: Webhook;
  /** The position in the call order. */
  readonly index: number;
  readonly namespaces: LabelFilter | undefined;
  readonly objects: LabelFilter | undefined;
  readonly conditions: readonly Condition[];
}

/** A webhook whose rules match a request, and the version in which it receives it. */
export interface MatchedWebhook {
  readonly hook: Hook;
  readonly target: TargetVersion;
}

type Configuration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

export class WebhookConfigurations {
  readonly #reader: ObjectReader;
  readonly #resource: Resource<Configuration>;
  /** Undefined after a change, until the next request. */
  #hooks: readonly Hook[] | undefined;
  /** By version, then by operation and subresource. */
  #matched = new WeakMap<ServedKind, Map<string, readonly MatchedWebhook[]>>();

  constructor(reader: ObjectReader, resource: Resource<Configuration>) {
    this.#reader = reader;
    this.#resource = resource;
    reader.onChange(resource, () => {
      this.#hooks = undefined;
      this.#matched = new WeakMap();
    });
  }

  get isEmpty(): boolean {
    return this.#all().length === 0;
  }

  /** The matching webhooks, in call order. */
  matching(request: AdmissionRequest): readonly MatchedWebhook[] {
    const { served } = request.original;
    let byOperation = this.#matched.get(served);
    if (byOperation === undefined) {
      byOperation = new Map();
      this.#matched.set(served, byOperation);
    }
    const key = `${request.attributes.operation}/${request.subresource}`;
    let found = byOperation.get(key);
    if (found === undefined) {
      found = this.#all().flatMap((hook) => {
        const target = matchingVersion(hook.webhook.rules, hook.webhook.matchPolicy, request);
        return target === undefined ? [] : [{ hook, target }];
      });
      byOperation.set(key, found);
    }
    return found;
  }

  #all(): readonly Hook[] {
    this.#hooks ??= [...this.#reader.all(this.#resource)]
      .sort((left, right) => (nameOf(left) < nameOf(right) ? -1 : 1))
      .flatMap(hooksOf)
      .map((hook, index) => ({ ...hook, index }));
    return this.#hooks;
  }
}

function nameOf({ metadata }: Configuration): string {
  return metadata?.name ?? '';
}

function hooksOf(object: Configuration): readonly Omit<Hook, 'index'>[] {
  const configuration = nameOf(object);
  const webhooks: readonly Webhook[] = object.webhooks ?? [];
  return webhooks.map((webhook, position) => {
    const before = webhooks.slice(0, position).filter(({ name }) => name === webhook.name).length;
    return {
      id: `${configuration}/${webhook.name}/${before}`,
      configuration,
      webhook,
      namespaces: selectorFilter(webhook.namespaceSelector),
      objects: selectorFilter(webhook.objectSelector),
      conditions: compileConditions(webhook.matchConditions),
    };
  });
}
