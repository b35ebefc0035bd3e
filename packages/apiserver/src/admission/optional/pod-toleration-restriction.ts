// Upstream: plugin/pkg/admission/podtolerationrestriction, and pkg/util/tolerations.
import { type Pod, podQosClass, resources, type Toleration } from '@wherry/api';
import { jsonEqual, messageOf } from '@wherry/formats';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { genericError } from '../../request/generic-error.ts';
import type { PluginHooks } from '../chain.ts';
import { type ClusterTolerations, parseTolerations } from '../configuration/pod-toleration-restriction.ts';

const DEFAULTS = 'scheduler.alpha.kubernetes.io/defaultTolerations';
const WHITELIST = 'scheduler.alpha.kubernetes.io/tolerationsWhitelist';
const memoryPressure: Toleration = {
  key: 'node.kubernetes.io/memory-pressure',
  operator: 'Exists',
  effect: 'NoSchedule',
};

/** Adds its namespace's default tolerations to a new pod, and refuses those that the whitelist lacks. */
export function podTolerationRestriction(cluster: ClusterTolerations, reader: ObjectReader): PluginHooks {
  async function annotated(namespace: string, key: string): Promise<readonly Toleration[] | undefined> {
    const text = (await reader.readExisting(resources.namespaces, '', namespace)).metadata.annotations?.[key];
    try {
      return text === undefined ? undefined : parseTolerations(text);
    } catch (error) {
      throw genericError(`annotation ${key} of namespace ${namespace}: ${messageOf(error)}`, error);
    }
  }

  async function verify(namespace: string, tolerations: readonly Toleration[] = []): Promise<void> {
    if (tolerations.length === 0) {
      return;
    }
    const own = await annotated(namespace, WHITELIST);
    const whitelist = own ?? cluster.whitelist ?? [];
    const isAllowed = (toleration: Toleration): boolean => whitelist.some((allowed) => covers(allowed, toleration));
    if (whitelist.length === 0 || tolerations.every(isAllowed)) {
      return;
    }
    throw genericError(
      `pod tolerations (possibly merged with namespace default tolerations) conflict with its ${own ? 'namespace' : 'cluster'} whitelist`,
    );
  }

  return {
    resources: ['/pods'],
    async admit({ operation, namespace, subresource }, pod: Pod) {
      if (subresource !== '' || pod.spec === undefined) {
        return pod;
      }
      const added: Toleration[] = [];
      if (operation === 'CREATE') {
        added.push(...((await annotated(namespace, DEFAULTS)) ?? cluster.default ?? []));
      }
      if (podQosClass(pod) !== 'BestEffort') {
        added.push(memoryPressure);
      }
      const own = pod.spec.tolerations ?? [];
      const tolerations = added.length === 0 ? own : withoutRedundant([...own, ...structuredClone(added)]);
      await verify(namespace, tolerations);
      return added.length === 0 ? pod : { ...pod, spec: { ...pod.spec, tolerations } };
    },
    async validate({ namespace, subresource, object }) {
      if (subresource === '') {
        await verify(namespace, (object as Pod | undefined)?.spec?.tolerations);
      }
    },
  };
}

function withoutRedundant(all: readonly Toleration[]): readonly Toleration[] {
  const kept: Toleration[] = [];
  for (const [index, toleration] of all.entries()) {
    const later = all.slice(index + 1).filter((other) => !jsonEqual(other, toleration));
    if (![...kept, ...later].some((other) => covers(other, toleration))) {
      kept.push(toleration);
    }
  }
  return kept;
}

/** Whether `wide` tolerates every taint that `narrow` does. */
function covers(wide: Toleration, narrow: Toleration): boolean {
  if (jsonEqual(wide, narrow)) {
    return true;
  }
  const { key = '', operator = '', value = '', effect = '', tolerationSeconds } = wide;
  if (key !== (narrow.key ?? '') && (key !== '' || operator !== 'Exists')) {
    return false;
  }
  if (effect !== '' && effect !== narrow.effect) {
    return false;
  }
  const isLonger = (narrow.tolerationSeconds ?? Infinity) > (tolerationSeconds ?? Infinity);
  if (effect === 'NoExecute' && isLonger) {
    return false;
  }
  if (operator === 'Exists') {
    return true;
  }
  return ['', 'Equal'].includes(operator) && narrow.operator === 'Equal' && value === (narrow.value ?? '');
}
