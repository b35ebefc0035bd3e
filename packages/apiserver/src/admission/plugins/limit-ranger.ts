// Upstream: plugin/pkg/admission/limitranger/admission.go.

import {
  type ApiObject,
  type Container,
  compareQuantities,
  containerTotals,
  forbidden,
  type LimitRange,
  type LimitRangeItem,
  milliValue,
  type PersistentVolumeClaim,
  type Pod,
  type PodSpec,
  type ResourceRequirements,
  resources,
} from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { aggregated } from '../../auth/authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionPlugin, isCreate, objectName } from '../chain.ts';
import { checkRulesAreKnown } from '../matching/known-rules.ts';

const ANNOTATION = 'kubernetes.io/limit-ranger';

type Amounts = Readonly<Record<string, string>>;
type Requirements = Pick<ResourceRequirements, 'requests' | 'limits'>;

/** Applies the defaults of a namespace's LimitRanges to containers, and enforces their bounds. */
export function limitRanger(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'LimitRanger',
    resources: ['/pods', '/persistentvolumeclaims'],
    admit(attributes, object) {
      // Defaults apply only on create, since a pod's resources are immutable afterwards.
      const isResize = attributes.subresource === 'resize' && attributes.old?.metadata?.deletionTimestamp === undefined;
      if (attributes.storedKind.resource !== 'pods' || !(isCreate(attributes) || isResize)) {
        return object;
      }
      let pod = object as Pod;
      for (const range of reader.all(resources.limitranges, attributes.namespace)) {
        pod = withLimitDefaults(pod, range);
      }
      return pod;
    },
    validate(attributes) {
      const { object, old, storedKind, operation, subresource } = attributes;
      const isResize = storedKind.resource === 'pods' && subresource === 'resize';
      const isChecked = isResize || (subresource === '' && (operation === 'CREATE' || storedKind.resource !== 'pods'));
      if (object === undefined || !isChecked || old?.metadata?.deletionTimestamp !== undefined) {
        return;
      }
      checkRulesAreKnown(attributes, reader.cacheOf(resources.limitranges), attributes.namespace);
      for (const range of reader.all(resources.limitranges, attributes.namespace)) {
        const problems = limitProblems(object, range, storedKind.resource);
        if (problems.length > 0) {
          throw forbidden(storedKind, objectName(attributes), aggregated(problems));
        }
      }
    },
  };
}

export function withLimitDefaults(pod: Pod, range: LimitRange): Pod {
  const items = (range.spec?.limits ?? []).filter(({ type }) => type === 'Container');
  const requests: Amounts = Object.assign({}, ...items.map(({ defaultRequest }) => defaultRequest));
  const limits: Amounts = Object.assign({}, ...items.map((item) => item.default));
  const { spec } = pod;
  if (spec === undefined || (isEmpty(requests) && isEmpty(limits))) {
    return pod;
  }
  const notes: string[] = [];
  const filled = (container: Container, containerKind: string): Container => {
    const current: Requirements = container.resources ?? {};
    const addedRequests = missingAmounts(requests, current.requests);
    const addedLimits = missingAmounts(limits, current.limits);
    const note = (added: Amounts, field: string): void => {
      if (!isEmpty(added)) {
        notes.push(`${Object.keys(added).sort().join(', ')} ${field} for ${containerKind} ${container.name}`);
      }
    };
    note(addedRequests, 'request');
    note(addedLimits, 'limit');
    return {
      ...container,
      resources: {
        ...current,
        ...merged('requests', current, addedRequests),
        ...merged('limits', current, addedLimits),
      },
    };
  };
  const containers = spec.containers.map((container) => filled(container, 'container'));
  const initContainers = spec.initContainers?.map((container) => filled(container, 'init container'));
  if (notes.length === 0) {
    return pod;
  }
  const annotations = { ...pod.metadata?.annotations, [ANNOTATION]: `LimitRanger plugin set: ${notes.join('; ')}` };
  const next: PodSpec = { ...spec, containers, ...(initContainers === undefined ? {} : { initContainers }) };
  return { ...pod, metadata: { ...pod.metadata, annotations }, spec: next };
}

function merged(field: 'requests' | 'limits', current: Requirements, added: Amounts): Requirements {
  return isEmpty(added) ? {} : { [field]: { ...current[field], ...added } };
}

function missingAmounts(defaults: Amounts, given: Amounts | undefined): Amounts {
  return Object.fromEntries(Object.entries(defaults).filter(([name]) => ownValue(given, name) === undefined));
}

function isEmpty(amounts: Amounts): boolean {
  return Object.keys(amounts).length === 0;
}

/** The object's violations of the LimitRange. */
export function limitProblems(object: ApiObject, range: LimitRange, resource: string): readonly string[] {
  const items = range.spec?.limits ?? [];
  return items.flatMap((item) =>
    resource === 'pods' ? podProblems(object as Pod, item) : claimProblems(object as PersistentVolumeClaim, item),
  );
}

function podProblems(pod: Pod, item: LimitRangeItem): readonly string[] {
  const { spec } = pod;
  switch (item.type) {
    case 'Container':
      return [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].flatMap((container) =>
        problemsOf(container.resources ?? {}, item),
      );
    case 'Pod':
      return problemsOf({ requests: podAmounts(pod, 'requests'), limits: podAmounts(pod, 'limits') }, item);
    default:
      return [];
  }
}

/** The containers' total, or the pod's own cpu and memory. The overhead of a RuntimeClass does not count. */
function podAmounts({ spec }: Pod, field: 'requests' | 'limits'): Amounts {
  if (spec === undefined) {
    return {};
  }
  const own = Object.entries(spec.resources?.[field] ?? {}).filter(([name]) => name === 'cpu' || name === 'memory');
  return { ...containerTotals(spec, field), ...Object.fromEntries(own) };
}

function problemsOf(
  requirements: Requirements,
  { type, min, max, maxLimitRequestRatio }: LimitRangeItem,
): readonly string[] {
  return [
    ...boundsOf(min, type, requirements).map(minViolation),
    ...boundsOf(max, type, requirements).map(maxViolation),
    ...boundsOf(maxLimitRequestRatio, type, requirements).map(ratioViolation),
  ].filter((problem) => problem !== undefined);
}

/** The limits of a claim are ignored. */
function claimProblems({ spec }: PersistentVolumeClaim, { type, min, max }: LimitRangeItem): readonly string[] {
  if (type !== 'PersistentVolumeClaim') {
    return [];
  }
  const requirements = { requests: spec?.resources?.requests ?? {} };
  return [
    ...boundsOf(min, type, requirements).map(minViolation),
    ...boundsOf(max, type, requirements).map(maxRequestViolation),
  ].filter((problem) => problem !== undefined);
}

/** A LimitRange's bound on one resource, with the amounts that it applies to. */
interface Bound {
  readonly name: string;
  readonly type: string;
  readonly bound: string;
  readonly request: string | undefined;
  readonly limit: string | undefined;
}

function boundsOf(bounds: Amounts = {}, type: string, { requests, limits }: Requirements): readonly Bound[] {
  return Object.entries(bounds).map(([name, bound]) => ({
    name,
    type,
    bound,
    request: ownValue(requests, name),
    limit: ownValue(limits, name),
  }));
}

function minViolation({ name, type, bound, request, limit }: Bound): string | undefined {
  const text = `minimum ${name} usage per ${type} is ${bound}`;
  if (request === undefined) {
    return `${text}.  No request is specified`;
  }
  if (compareQuantities(request, bound) < 0) {
    return `${text}, but request is ${request}`;
  }
  return limit !== undefined && compareQuantities(limit, bound) < 0 ? `${text}, but limit is ${limit}` : undefined;
}

function maxViolation(checked: Bound): string | undefined {
  const { name, type, bound, request, limit } = checked;
  const text = `maximum ${name} usage per ${type} is ${bound}`;
  if (limit === undefined) {
    return `${text}.  No limit is specified`;
  }
  if (compareQuantities(limit, bound) > 0) {
    return `${text}, but limit is ${limit}`;
  }
  return request === undefined ? undefined : maxRequestViolation(checked);
}

function maxRequestViolation({ name, type, bound, request }: Bound): string | undefined {
  const text = `maximum ${name} usage per ${type} is ${bound}`;
  if (request === undefined) {
    return `${text}.  No request is specified`;
  }
  return compareQuantities(request, bound) > 0 ? `${text}, but request is ${request}` : undefined;
}

function ratioViolation({ name, type, bound, request = '0', limit = '0' }: Bound): string | undefined {
  const text = `${name} max limit to request ratio per ${type} is ${bound}`;
  if (milliValue(request) === 0) {
    return `${text}, but no request is specified or request is 0`;
  }
  if (milliValue(limit) === 0) {
    return `${text}, but no limit is specified or limit is 0`;
  }
  // Whole thousandths are exact in floating point, while 2.1 / 0.7 is more than 3.
  const ratio = milliValue(limit) / milliValue(request);
  return ratio * 1000 > milliValue(bound) ? `${text}, but provided ratio is ${ratio.toFixed(6)}` : undefined;
}
