// References from a pod to keys, fields and resources of other objects; shared by env and by projected volumes.
import type { ObjectFieldSelector, ResourceFieldSelector } from '@wherry/api';
import { checkName, checkRequired } from '../../validation/common.ts';
import { type Findings, invalid, notSupported, required } from '../../validation/errors.ts';
import { configMapKey, dns1123Subdomain, qualifiedName } from '../../validation/names.ts';
import { isZeroQuantity } from '../../validation/quantities.ts';

const environmentFields = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];

const volumeFields = ['metadata.annotations', 'metadata.labels', 'metadata.name', 'metadata.namespace', 'metadata.uid'];

const containerResources = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];

const sizeDivisors = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

/** Everything the downward API knows, for telling an unknown label from one not allowed here. */
const knownFields = new Set([
  ...environmentFields,
  ...volumeFields,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]);

/** `key` of a ConfigMap or Secret called `name`. */
export function checkKeySelector(
  findings: Findings,
  selector: { readonly name?: string; readonly key: string },
  path: string,
): void {
  checkName(findings, dns1123Subdomain, selector.name ?? '', `${path}.name`);
  if (checkRequired(findings, selector.key, `${path}.key`)) {
    checkName(findings, configMapKey, selector.key, `${path}.key`);
  }
}

export function checkObjectField(
  findings: Findings,
  selector: ObjectFieldSelector,
  use: 'environment' | 'volume',
  path: string,
): void {
  if (!checkRequired(findings, selector.apiVersion, `${path}.apiVersion`)) return;
  if (!checkRequired(findings, selector.fieldPath, `${path}.fieldPath`)) return;
  const { fieldPath } = selector;
  const cut = fieldPath.endsWith("']") ? fieldPath.indexOf("['") : -1;
  // An old name that clients of the first days still use.
  const field = cut > 0 ? fieldPath.slice(0, cut) : fieldPath === 'spec.host' ? 'spec.nodeName' : fieldPath;
  const problem = fieldProblem(selector.apiVersion ?? '', field, cut > 0);
  if (problem !== undefined) {
    const detail = `error converting fieldPath: ${problem}${problem.endsWith(':') ? ` ${fieldPath}` : ''}`;
    findings.push(invalid(`${path}.fieldPath`, fieldPath, detail));
    return;
  }
  if (cut > 0) {
    const subscript = fieldPath.slice(cut + 2, -2);
    checkName(findings, qualifiedName, field === 'metadata.labels' ? subscript : subscript.toLowerCase(), path);
    return;
  }
  const allowed = use === 'environment' ? environmentFields : volumeFields;
  if (!allowed.includes(field)) findings.push(notSupported(`${path}.fieldPath`, field, allowed));
}

export function checkResourceField(
  findings: Findings,
  selector: ResourceFieldSelector,
  use: 'environment' | 'volume',
  path: string,
): void {
  const { resource } = selector;
  if (use === 'volume' && !selector.containerName) {
    findings.push(required(`${path}.containerName`, ''));
  } else if (checkRequired(findings, resource, `${path}.resource`)) {
    const known = containerResources.includes(resource) || isHugePagesField(resource);
    if (!known) findings.push(notSupported(`${path}.resource`, resource, containerResources));
  }
  checkDivisor(findings, resource, selector.divisor, `${path}.divisor`);
}

/** Texts that end in a colon are followed by the path. */
function fieldProblem(version: string, field: string, hasSubscript: boolean): string | undefined {
  if (version !== 'v1') return `unsupported pod version: ${version}`;
  if (!hasSubscript) return knownFields.has(field) ? undefined : 'field label not supported:';
  const isMap = field === 'metadata.labels' || field === 'metadata.annotations';
  return isMap ? undefined : 'field label does not support subscript:';
}

function isHugePagesField(resource: string): boolean {
  return resource.startsWith('requests.hugepages-') || resource.startsWith('limits.hugepages-');
}

function checkDivisor(findings: Findings, resource: string, divisor: string | undefined, path: string): void {
  if (divisor === undefined || isZeroQuantity(divisor)) return;
  const kind = resource.slice(resource.indexOf('.') + 1);
  if (kind === 'cpu') {
    if (divisor !== '1m' && divisor !== '1') {
      findings.push(invalid(path, resource, "only divisor's values 1m and 1 are supported with the cpu resource"));
    }
    return;
  }
  const what =
    kind === 'memory'
      ? 'memory'
      : kind === 'ephemeral-storage'
        ? 'local ephemeral storage'
        : isHugePagesField(resource)
          ? 'hugepages'
          : '';
  if (what !== '' && !sizeDivisors.includes(divisor)) {
    const values = sizeDivisors.join(', ');
    findings.push(invalid(path, resource, `only divisor's values ${values} are supported with the ${what} resource`));
  }
}
