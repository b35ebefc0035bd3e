import { isPodReady, isPodTerminal, type Pod, type Service } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { podAddresses } from './desired.ts';

/** An empty selector counts as none: the user manages the endpoints. */
export function hasSelector(service: Service): boolean {
  return Object.keys(service.spec?.selector ?? {}).length > 0;
}

/** Whether controllers manage the Service's endpoints: it has a selector and is not of type ExternalName. */
export function isSelecting(service: Service): boolean {
  return hasSelector(service) && service.spec?.type !== 'ExternalName';
}

/** An empty selector matches nothing here. */
export function selects(service: Service, labels: Readonly<Record<string, string>> | undefined): boolean {
  const selector = service.spec?.selector;
  for (const key in selector) {
    if (labels?.[key] !== selector[key]) {
      return false;
    }
  }
  return hasSelector(service);
}

/** Whether a pod update can change endpoints; most status updates cannot. */
export function affectsEndpoints(pod: Pod, previous: Pod | undefined): boolean {
  return previous === undefined || !jsonEqual(endpointFields(pod), endpointFields(previous));
}

function endpointFields(pod: Pod): readonly unknown[] {
  return [
    isPodReady(pod),
    isPodTerminal(pod),
    pod.metadata?.deletionTimestamp !== undefined,
    podAddresses(pod),
    pod.spec?.nodeName ?? '',
    pod.metadata?.labels ?? {},
    pod.spec?.hostname ?? '',
    pod.spec?.subdomain ?? '',
  ];
}
