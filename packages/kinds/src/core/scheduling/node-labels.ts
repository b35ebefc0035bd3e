// Deprecated node labels. Most were renamed when they became stable.
// Upstream: pkg/api/node/util.go, GetNodeLabelDeprecatedMessage.

export const stableNodeLabels: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'beta.kubernetes.io/arch': 'kubernetes.io/arch',
    'beta.kubernetes.io/os': 'kubernetes.io/os',
    'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
    'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
    'beta.kubernetes.io/instance-type': 'node.kubernetes.io/instance-type',
  }),
);

const otherDeprecations: ReadonlyMap<string, string> = new Map([
  ['app.kubernetes.io/created-by', 'deprecated since v1.9'],
  ['scheduler.alpha.kubernetes.io/preferAvoidPods', 'deprecated since v1.22; use Taints and Tolerations instead'],
  ['node-role.kubernetes.io/master', 'use "node-role.kubernetes.io/control-plane" instead'],
]);

/** The deprecation message for a label; undefined if it is not deprecated. */
export function nodeLabelWarning(key: string): string | undefined {
  const stable = stableNodeLabels.get(key);
  if (stable === undefined) {
    return otherDeprecations.get(key);
  }
  const since = key.endsWith('/arch') || key.endsWith('/os') ? 'v1.14' : 'v1.17';
  return `deprecated since ${since}; use "${stable}" instead`;
}
