// Upstream: plugin/pkg/admission/priority/admission.go.
import { forbidden, type Pod, type PriorityClass, resources, type Stored } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, type AdmissionPlugin, displayName } from '../chain.ts';

const NO_CLASS = { value: 0, preemptionPolicy: 'PreemptLowerPriority' } as const;

/** Resolves a pod's PriorityClass to its value, and allows at most one default class. */
export function priority(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'Priority',
    resources: ['/pods', 'scheduling.k8s.io/priorityclasses'],
    admit(attributes, object) {
      const { storedKind, operation, subresource, old } = attributes;
      if (storedKind.resource !== 'pods' || subresource !== '') {
        return object;
      }
      return operation === 'CREATE'
        ? withClass(attributes, object as Pod, reader)
        : withOldPriority(object as Pod, old);
    },
    validate(attributes) {
      const { storedKind, operation, object } = attributes;
      if (storedKind.resource === 'priorityclasses' && operation !== 'DELETE') {
        checkOnlyDefault(object as PriorityClass, operation, reader);
      }
    },
  };
}

async function withClass(attributes: AdmissionAttributes, pod: Pod, reader: ObjectReader): Promise<Pod> {
  const className = pod.spec?.priorityClassName ?? '';
  const deny = (text: string) => forbidden(resources.pods, displayName(attributes), text);
  const found =
    className === '' ? defaultClass(reader) : await reader.readFresh(resources.priorityclasses, '', className);
  if (className !== '' && found === undefined) {
    throw deny(`no PriorityClass with name ${className} was found`);
  }
  const { value, preemptionPolicy = NO_CLASS.preemptionPolicy } = found ?? NO_CLASS;
  const podPriority = pod.spec?.priority;
  if (podPriority !== undefined && podPriority !== value) {
    throw deny(
      `the integer value of priority (${podPriority}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`,
    );
  }
  const policy = pod.spec?.preemptionPolicy;
  if (policy !== undefined && policy !== preemptionPolicy) {
    throw deny(
      `the string value of PreemptionPolicy (${policy}) must not be provided in pod spec; priority admission controller computed ${preemptionPolicy} from the given PriorityClass name`,
    );
  }
  const name = found?.metadata.name ?? '';
  const spec = { containers: [], ...pod.spec, priority: value, preemptionPolicy };
  return { ...pod, spec: name === '' ? spec : { ...spec, priorityClassName: name } };
}

/** Keeps the immutable priority fields when an older client omits them from an update. */
function withOldPriority(pod: Pod, old: AdmissionAttributes['old']): Pod {
  const { priority: value, preemptionPolicy } = (old as Pod | undefined)?.spec ?? {};
  const { spec } = pod;
  if (spec === undefined) {
    return pod;
  }
  const kept = {
    ...(spec.priority === undefined && value !== undefined ? { priority: value } : {}),
    ...(spec.preemptionPolicy === undefined && preemptionPolicy !== undefined ? { preemptionPolicy } : {}),
  };
  return Object.keys(kept).length === 0 ? pod : { ...pod, spec: { ...spec, ...kept } };
}

/** @throws StatusError Forbidden */
function checkOnlyDefault(next: PriorityClass, operation: string, reader: ObjectReader): void {
  const existing = next.globalDefault === true ? defaultClass(reader) : undefined;
  const name = next.metadata?.name ?? '';
  if (existing !== undefined && (operation === 'CREATE' || existing.metadata.name !== name)) {
    const text = `PriorityClass ${existing.metadata.name} is already marked as default. Only one default can exist`;
    throw forbidden(resources.priorityclasses, name, text);
  }
}

/** If a race has left several defaults, the lowest wins. */
function defaultClass(reader: ObjectReader): Stored<PriorityClass> | undefined {
  let lowest: Stored<PriorityClass> | undefined;
  for (const candidate of reader.all(resources.priorityclasses)) {
    if (candidate.globalDefault === true && (lowest === undefined || candidate.value < lowest.value)) {
      lowest = candidate;
    }
  }
  return lowest;
}
