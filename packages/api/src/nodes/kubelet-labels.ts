/** The well-known labels that a kubelet may set on its Node. */
const kubeletLabels = new Set([
  'kubernetes.io/hostname',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
  'node.kubernetes.io/instance-type',
  'beta.kubernetes.io/instance-type',
  'kubernetes.io/os',
  'kubernetes.io/arch',
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/arch',
]);

/** Whether a kubelet is forbidden to set the label, with which it could attract pods meant for other nodes. */
export function isForbiddenNodeLabel(label: string): boolean {
  const slash = label.indexOf('/');
  const domain = slash === -1 ? '' : label.slice(0, slash);
  if (isInDomain(domain, 'node-restriction.kubernetes.io')) {
    return true;
  }
  const isReserved = isInDomain(domain, 'kubernetes.io') || isInDomain(domain, 'k8s.io');
  const isKubeletLabel =
    kubeletLabels.has(label) || isInDomain(domain, 'kubelet.kubernetes.io') || isInDomain(domain, 'node.kubernetes.io');
  return isReserved && !isKubeletLabel;
}

function isInDomain(domain: string, parent: string): boolean {
  return domain === parent || domain.endsWith(`.${parent}`);
}
