// All webhooks of one kind, ready to be asked: read anew only after a configuration has changed.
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
import type { Asked, Telling } from '../matching/admission-request.ts';
import { compileConditions } from '../matching/compiled-conditions.ts';
import { tellingFor } from '../matching/match-policy.ts';
import { selectorFilter } from '../matching/selectors.ts';

/** Validating ones have the same fields, but for one. */
export type Webhook = MutatingWebhook;

export interface Hook {
  /** `configuration/webhook/2`: names may repeat in old configurations. */
  readonly id: string;
  readonly configuration: string;
  readonly webhook: Webhook;
  /** Its place among all. */
  readonly index: number;
  readonly namespaces: LabelFilter | undefined;
  readonly objects: LabelFilter | undefined;
  readonly conditions: readonly Condition[];
}

/** A webhook whose rules a request meets, and how it wants to be told. */
export interface Concerned {
  readonly hook: Hook;
  readonly telling: Telling;
}

type Configuration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

export class WebhookConfigurations {
  readonly #reader: ObjectReader;
  readonly #resource: Resource<Configuration>;
  /** Undefined after a change. */
  #hooks: readonly Hook[] | undefined;
  /** By version, then by operation and subresource. */
  #concerned = new WeakMap<ServedKind, Map<string, readonly Concerned[]>>();

  constructor(reader: ObjectReader, resource: Resource<Configuration>) {
    this.#reader = reader;
    this.#resource = resource;
    reader.onChange(resource, () => {
      this.#hooks = undefined;
      this.#concerned = new WeakMap();
    });
  }

  get isEmpty(): boolean {
    return this.#all().length === 0;
  }

  /** In the order in which they are asked. */
  concernedBy(asked: Asked): readonly Concerned[] {
    const { served } = asked.asPut;
    let known = this.#concerned.get(served);
    if (known === undefined) {
      known = new Map();
      this.#concerned.set(served, known);
    }
    const key = `${asked.attributes.operation}/${asked.subresource}`;
    let found = known.get(key);
    if (found === undefined) {
      found = this.#all().flatMap((hook) => {
        const telling = tellingFor(hook.webhook.rules, hook.webhook.matchPolicy, asked);
        return telling === undefined ? [] : [{ hook, telling }];
      });
      known.set(key, found);
    }
    return found;
  }

  #all(): readonly Hook[] {
    this.#hooks ??= [...this.#reader.all(this.#resource)]
      .sort((one, other) => (nameOf(one) < nameOf(other) ? -1 : 1))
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
  return webhooks.map((webhook, place) => {
    const before = webhooks.slice(0, place).filter(({ name }) => name === webhook.name).length;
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
