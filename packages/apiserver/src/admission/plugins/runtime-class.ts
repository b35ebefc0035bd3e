// Upstream: plugin/pkg/admission/runtimeclass/admission.go.
import {
  forbidden,
  type Pod,
  quote,
  type RuntimeClass,
  resources,
  type StatusError,
  type Toleration,
  wasSent,
} from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { sameQuantity, schemaOf } from '@wherry/kinds';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, type AdmissionPlugin, displayName, isCreate } from '../chain.ts';

const tolerationSchema = schemaOf(resources.pods).field('spec').field('tolerations').item();

const OVERHEAD_MISMATCH = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

/** Applies a RuntimeClass's overhead, node selector and tolerations to new pods. */
export function runtimeClass(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'RuntimeClass',
    resources: ['/pods'],
    admit(attributes, object) {
      const pod = object as Pod;
      const name = pod.spec?.runtimeClassName;
      if (!isCreate(attributes) || name === undefined) {
        return pod;
      }
      return withRuntimeClass(attributes, pod, name, reader);
    },
    validate(attributes) {
      const { spec } = (attributes.object ?? {}) as Pod;
      const hasNeither = !wasSent(spec, 'overhead') && spec?.runtimeClassName === undefined;
      if (!isCreate(attributes) || hasNeither) {
        return undefined;
      }
      return checkOverhead(attributes, spec, reader);
    },
  };
}

function deny(attributes: AdmissionAttributes, text: string): StatusError {
  return forbidden(attributes.storedKind, displayName(attributes), text);
}

async function withRuntimeClass(
  attributes: AdmissionAttributes,
  pod: Pod,
  name: string,
  reader: ObjectReader,
): Promise<Pod> {
  const found = await readClass(attributes, name, reader);
  return withScheduling(attributes, withOverhead(attributes, pod, found), found);
}

async function readClass(attributes: AdmissionAttributes, name: string, reader: ObjectReader): Promise<RuntimeClass> {
  const found = await reader.readFresh(resources.runtimeclasses, '', name);
  if (found === undefined) {
    throw deny(attributes, `pod rejected: RuntimeClass ${quote(name)} not found`);
  }
  return found;
}

/** A webhook that ran after this plugin may have changed the class or the overhead. */
async function checkOverhead(attributes: AdmissionAttributes, spec: Pod['spec'], reader: ObjectReader): Promise<void> {
  const name = spec?.runtimeClassName;
  const { overhead } = name === undefined ? {} : await readClass(attributes, name, reader);
  if (overhead === undefined && wasSent(spec, 'overhead')) {
    throw deny(attributes, 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead');
  }
  if (!sameAmounts(spec?.overhead ?? {}, overhead?.podFixed ?? {})) {
    throw deny(attributes, OVERHEAD_MISMATCH);
  }
}

/** @throws StatusError Forbidden when the pod states another overhead */
function withOverhead(attributes: AdmissionAttributes, pod: Pod, { overhead }: RuntimeClass): Pod {
  if (overhead === undefined || pod.spec === undefined) {
    return pod;
  }
  const fixed = overhead.podFixed ?? {};
  const podOverhead = pod.spec.overhead;
  if (podOverhead !== undefined && !sameAmounts(podOverhead, fixed)) {
    throw deny(attributes, OVERHEAD_MISMATCH);
  }
  return { ...pod, spec: { ...pod.spec, overhead: fixed } };
}

type Amounts = Readonly<Record<string, string>>;

function sameAmounts(left: Amounts, right: Amounts): boolean {
  const names = Object.keys(left);
  return (
    names.length === Object.keys(right).length &&
    names.every((name) => Object.hasOwn(right, name) && sameQuantity(left[name] ?? '', right[name] ?? ''))
  );
}

/** @throws StatusError Forbidden when the node selectors of pod and class conflict */
function withScheduling(attributes: AdmissionAttributes, pod: Pod, { scheduling }: RuntimeClass): Pod {
  const { spec } = pod;
  if (scheduling === undefined || spec === undefined) {
    return pod;
  }
  for (const [key, value] of Object.entries(scheduling.nodeSelector ?? {})) {
    const podValue = ownValue(spec.nodeSelector, key);
    if (podValue !== undefined && podValue !== value) {
      throw deny(
        attributes,
        `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${podValue}`,
      );
    }
  }
  const nodeSelector = { ...spec.nodeSelector, ...scheduling.nodeSelector };
  const tolerations = mergedTolerations(spec.tolerations ?? [], scheduling.tolerations ?? []);
  return {
    ...pod,
    spec: {
      ...spec,
      ...(Object.keys(nodeSelector).length === 0 ? {} : { nodeSelector }),
      ...(tolerations.length === 0 ? {} : { tolerations }),
    },
  };
}

/** Merges both lists, and leaves out each toleration that another one includes. */
function mergedTolerations(first: readonly Toleration[], second: readonly Toleration[]): readonly Toleration[] {
  const all = [...first, ...second];
  const merged: Toleration[] = [];
  for (const [index, toleration] of all.entries()) {
    const isKnown = merged.some((other) => includes(other, toleration));
    const isPartOfLater = all
      .slice(index + 1)
      .some((other) => !tolerationSchema.equal(other, toleration) && includes(other, toleration));
    if (!isKnown && !isPartOfLater) {
      merged.push(toleration);
    }
  }
  return merged;
}

function includes(larger: Toleration, smaller: Toleration): boolean {
  if (tolerationSchema.equal(larger, smaller)) {
    return true;
  }
  const { key = '', operator = '', effect = '', value = '', tolerationSeconds } = larger;
  if ((smaller.key ?? '') !== key && (key !== '' || operator !== 'Exists')) {
    return false;
  }
  if ((smaller.effect ?? '') !== effect && effect !== '') {
    return false;
  }
  if (effect === 'NoExecute' && tolerationSeconds !== undefined) {
    if (smaller.tolerationSeconds === undefined || smaller.tolerationSeconds > tolerationSeconds) {
      return false;
    }
  }
  return operator === 'Exists' || ((smaller.operator ?? '') === operator && (smaller.value ?? '') === value);
}
