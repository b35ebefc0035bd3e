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
import { isWebhook, selects } from './plan-load.ts';
import { templateOf } from './pod-templates.ts';

type Webhook = NonNullable<ValidatingWebhookConfiguration['webhooks']>[number];

/** A webhook with match conditions is passed over. */
export function webhookCycles(objects: readonly ApiObject[]): readonly Obstacle[] {
  const webhooks = objects.filter(isWebhook).flatMap((each) => (each as ValidatingWebhookConfiguration).webhooks ?? []);
  return webhooks.filter(blocksPods).flatMap(({ name, clientConfig, namespaceSelector, objectSelector }) => {
    const { namespace = '', name: serviceName } = clientConfig.service ?? {};
    const find = (kind: string, key: string) => objects.find((each) => each.kind === kind && objectKey(each) === key);
    const service = find('Service', `${namespace}/${serviceName}`) as Service | undefined;
    const labels = { ...find('Namespace', namespace)?.metadata?.labels, 'kubernetes.io/metadata.name': namespace };
    if (service === undefined || !labelSelectorMatches(namespaceSelector ?? {}, labels)) {
      return [];
    }
    const why = `the webhook "${name}" fails closed and must admit its own pods, so once all of them are lost, none can be created`;
    return objects
      .filter((each) => selects(service, each))
      .filter((each) => labelSelectorMatches(objectSelector ?? {}, templateOf(each)?.metadata?.labels))
      .map((each) => ({ workload: labelOf(each.kind, each), why }));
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
