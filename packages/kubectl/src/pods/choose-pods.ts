import { type ApiObject, isPodTerminal, type LabelSelector, type Pod, resources } from '@wherry/api';
import { CommandError } from '../errors/command-error.ts';
import { parseSelection } from '../objects/selection.ts';
import { selectorText } from '../printers/selector-text.ts';
import type { Session } from '../session/session.ts';

interface OwnerOfPods extends ApiObject {
  readonly spec?: { readonly selector?: LabelSelector | Readonly<Record<string, string>> };
}

/** The pods of `web-1`, `pod/web-1`, `deploy/web`, `svc/web` or a selector. For a workload, running pods come first. */
export async function resolvePods(
  session: Session,
  target: string | undefined,
  selector: string | undefined,
): Promise<readonly Pod[]> {
  const { client, discovery, namespace } = session;
  if (selector !== undefined) return (await client.list(resources.pods, { namespace, labelSelector: selector })).items;
  if (target === undefined) throw new CommandError('Name a pod, a workload as type/name, or --selector');
  if (!target.includes('/')) return [await client.get(resources.pods, target, { namespace })];
  const [{ resource, name = '' } = {}] = await parseSelection([target], discovery);
  if (resource === undefined || resource.resource === 'pods')
    return [await client.get(resources.pods, name, { namespace })];
  const owner = (await client.get(resource, name, { namespace })) as OwnerOfPods;
  const labelSelector = selectorText(owner.spec?.selector);
  if (labelSelector === '') throw new CommandError(`${target} selects no pods`);
  const { items } = await client.list(resources.pods, { namespace, labelSelector });
  return items.toSorted((a, b) => rank(a) - rank(b));
}

/** @param action for the message, such as `exec into` */
export function requireNotTerminal(pod: Pod, action: string): Pod {
  if (!isPodTerminal(pod)) return pod;
  throw new CommandError(`cannot ${action} a container in a completed pod; current phase is ${pod.status?.phase}`);
}

function rank(pod: Pod): number {
  return pod.status?.phase === 'Running' && pod.metadata?.deletionTimestamp === undefined ? 0 : 1;
}
