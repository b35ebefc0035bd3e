// Removes the series of deleted kinds, webhooks, policies, APIServices and flow control objects. Upstream keeps them
// until it restarts, so there they grow with every name that was ever used.
import { type ApiObject, type Resource, resources, type ValidatingWebhookConfiguration } from '@wherry/api';
import { type IsGone, type Metrics, removeSeries } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { KindTable } from '../resources/served-kind.ts';

/** Deleting a broken webhook ends an outage, and its series then tell what happened. So the last few names stay. */
const DELETED_KEPT = 8;

/** Objects whose names are values of a label. */
interface Named {
  readonly label: string;
  readonly metrics: RegExp;
  readonly resources: readonly Resource[];
}

const policies = [resources.validatingadmissionpolicies, resources.mutatingadmissionpolicies];
const bindings = [resources.validatingadmissionpolicybindings, resources.mutatingadmissionpolicybindings];
const webhooks = [resources.validatingwebhookconfigurations, resources.mutatingwebhookconfigurations];

const named: readonly Named[] = [
  { label: 'name', metrics: /^apiserver_admission_webhook_/, resources: webhooks },
  { label: 'name', metrics: /^apiserver_admission_match_condition_/, resources: [...webhooks, ...policies] },
  { label: 'name', metrics: /^aggregator_unavailable_apiservice_total$/, resources: [resources.apiservices] },
  { label: 'policy', metrics: /_admission_policy_/, resources: policies },
  { label: 'policy_binding', metrics: /_admission_policy_/, resources: bindings },
  { label: 'flow_schema', metrics: /^apiserver_flowcontrol_/, resources: [resources.flowschemas] },
  { label: 'priority_level', metrics: /^apiserver_flowcontrol_/, resources: [resources.prioritylevelconfigurations] },
];

/**
 * Removes stale series whenever something is deleted.
 * @returns the function that does so. Call it before a scrape too, since a request may end after its kind.
 */
export function followDeletions(metrics: Metrics, kinds: KindTable, reader: ObjectReader): () => void {
  const removeStale = (): void => {
    const checks = [isOfDeletedKind(kinds), ...labels.map((label) => label.check())];
    removeSeries(metrics.registry, (series, metric) => checks.some((isGone) => isGone(series, metric)));
  };
  const labels = named.map((each) => new NamedLabel(each, reader, removeStale));
  let served = 0;
  kinds.onChange(() => {
    const before = served;
    served = [...kinds.all()].length;
    if (served < before) {
      removeStale();
    }
  });
  return removeStale;
}

/** Custom groups have a dot. The aggregator's series are of other servers' resources, and have their own limit. */
function isOfDeletedKind(kinds: KindTable): IsGone {
  const served = new Set([...kinds.all()].map(({ resource }) => `${resource.resource}.${resource.group}`));
  const isDeleted = (name: string): boolean => {
    const [resource = '', ...parts] = name.split('.');
    const isCustom = resource !== '' && parts.length > 1;
    return isCustom && !served.has(name) && !kinds.isBuiltIn({ group: parts.join('.'), resource });
  };
  return ({ group, resource = '', crd_name: definition, component }) =>
    component !== 'aggregator' && isDeleted(String(definition ?? (group ? `${resource}.${group}` : resource)));
}

class NamedLabel {
  readonly #named: Named;
  readonly #reader: ObjectReader;
  readonly #resources: readonly Resource[];
  readonly #deleted = new Map<string, true>();

  constructor(each: Named, reader: ObjectReader, onDeletion: () => void) {
    this.#named = each;
    this.#reader = reader;
    this.#resources = each.resources.filter((resource) => reader.find(resource) !== undefined);
    for (const resource of this.#resources) {
      reader.onChange(resource, ({ previous, current }) => {
        const remaining = namesIn(resource, current?.object());
        const deleted = namesIn(resource, previous?.object()).filter((name) => !remaining.includes(name));
        for (const name of deleted) {
          setNewest(this.#deleted, name, true, DELETED_KEPT);
        }
        if (deleted.length > 0) {
          onDeletion();
        }
      });
    }
  }

  /** Returns a function that tells from the objects that exist now whether a series is stale. */
  check(): IsGone {
    const { label, metrics } = this.#named;
    const kept = new Set(this.#deleted.keys());
    for (const resource of this.#resources) {
      for (const object of this.#reader.all(resource)) {
        for (const name of namesIn(resource, object)) {
          kept.add(name);
        }
      }
    }
    return (series, metric) => {
      const name = series[label];
      return typeof name === 'string' && name !== '' && !kept.has(name) && metrics.test(metric);
    };
  }
}

function namesIn(resource: Resource, object: ApiObject | undefined): readonly string[] {
  if (object === undefined) {
    return [];
  }
  if (!resource.resource.endsWith('webhookconfigurations')) {
    return [object.metadata?.name ?? ''];
  }
  return ((object as ValidatingWebhookConfiguration).webhooks ?? []).map(({ name }) => name);
}
