// A webhook that must admit its own pods. That shows only when all of them are lost, which a run may never bring about.
import {
  type ApiObject,
  labelSelectorMatches,
  objectKey,
  type Service,
  type ValidatingWebhookConfiguration,
} from '@wherry/api';
import type { Obstacle } from '../steps/obstacles.ts';
import { labelOf } from '../steps/workload-of.ts';
import { isWebhook } from './plan-load.ts';
import { templateOf } from './pod-templates.ts';
import { selects } from './selection.ts';

type Webhook = NonNullable<ValidatingWebhookConfiguration['webhooks']>[number];

export interface PodWebhook {
  readonly name: string;
  /** The workloads that serve it. */
  readonly servers: readonly ApiObject[];
  /** The workloads whose pods cannot be created without it. */
  readonly guarded: readonly ApiObject[];
}

export function webhookCycles(objects: readonly ApiObject[]): readonly Obstacle[] {
  return podWebhooks(objects).flatMap(({ name, servers, guarded }) => {
    const why = `the webhook "${name}" fails closed and must admit its own pods, so once all of them are lost, none can be created`;
    return servers
      .filter((each) => guarded.includes(each))
      .map((each) => ({ workload: labelOf(each.kind, each), why }));
  });
}

/** The webhooks about pods that fail closed. One with match conditions is passed over. */
export function podWebhooks(objects: readonly ApiObject[]): readonly PodWebhook[] {
  const find = (kind: string, key: string) => objects.find((each) => each.kind === kind && objectKey(each) === key);
  const webhooks = objects.filter(isWebhook).flatMap((each) => (each as ValidatingWebhookConfiguration).webhooks ?? []);
  return webhooks.filter(blocksPods).map(({ name, clientConfig, namespaceSelector, objectSelector }) => {
    const reference = clientConfig?.service;
    const service = find('Service', `${reference?.namespace}/${reference?.name}`) as Service | undefined;
    const guarded = objects.filter((each) => {
      const template = templateOf(each);
      const namespace = each.metadata?.namespace ?? '';
      const labels = { ...find('Namespace', namespace)?.metadata?.labels, 'kubernetes.io/metadata.name': namespace };
      return (
        template !== undefined &&
        labelSelectorMatches(namespaceSelector ?? {}, labels) &&
        labelSelectorMatches(objectSelector ?? {}, template.metadata?.labels)
      );
    });
    return { name, servers: objects.filter((each) => service !== undefined && selects(service, each)), guarded };
  });
}

function blocksPods({ failurePolicy, rules, matchConditions }: Webhook): boolean {
  const has = (items: readonly string[] | undefined, ...wanted: readonly string[]) =>
    items?.some((item) => item === '*' || wanted.includes(item));
  const coversPods = rules?.some(
    (rule) => has(rule.operations, 'CREATE') && has(rule.apiGroups, '') && has(rule.resources, 'pods', '*/*'),
  );
  return failurePolicy !== 'Ignore' && !matchConditions?.length && coversPods === true;
}
