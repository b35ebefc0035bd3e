// Requests and limits of a pod as a whole (KEP-2837).
import { containerTotals, type PodSpec } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { type Findings, forbidden, invalid, notSupported } from '../../validation/errors.ts';
import { compareQuantities } from '../../validation/quantities.ts';
import { checkResourceName, isHugePages } from '../../validation/resource-names.ts';
import { checkResources } from './resources.ts';

const podLevelResources = ['cpu', 'hugepages-', 'memory'];

export function checkPodLevelResources(
  findings: Findings,
  spec: PodSpec,
  claimNames: ReadonlySet<string>,
  path: string,
): void {
  const { resources } = spec;
  if (resources === undefined) return;
  if (spec.os?.name === 'windows') {
    findings.push(forbidden(path, 'may not be set for a windows pod'));
    return;
  }
  if (resources.claims !== undefined) {
    findings.push(forbidden(`${path}.claims`, 'claims may not be set for Resources at pod-level'));
  }
  checkResources(findings, resources, claimNames, path, checkPodResourceName);
  checkContainersFit(findings, spec, path);
}

function checkPodResourceName(findings: Findings, name: string, path: string): void {
  if (!checkResourceName(findings, name, path)) return;
  if (!podLevelResources.includes(name) && !isHugePages(name)) {
    findings.push(notSupported(path, name, podLevelResources));
  }
}

/** All containers together fit into the pod's requests, each one into its limits. */
function checkContainersFit(findings: Findings, spec: PodSpec, path: string): void {
  const { resources = {} } = spec;
  for (const which of ['requests', 'limits'] as const) {
    for (const [name, sum] of Object.entries(containerTotals(spec, which))) {
      const own = ownValue(resources[which], name);
      if (own === undefined || (which === 'limits' && !isHugePages(name))) continue;
      if (compareQuantities(sum, own) <= 0) continue;
      const detail = `must be greater than or equal to aggregate container ${which} of ${sum}`;
      findings.push(invalid(`${path}.${which}[${name}]`, own, detail));
    }
  }
  for (const [index, container] of spec.containers.entries()) {
    for (const name in container.resources?.limits) {
      const limit = container.resources.limits[name] ?? '';
      const whole = ownValue(resources.limits, name);
      if (whole === undefined || compareQuantities(limit, whole) <= 0) continue;
      const at = `${path}.containers[${index}][${name}].limits`;
      findings.push(invalid(at, limit, `must be less than or equal to pod limits of ${whole}`));
    }
  }
}
