// Upstream: k8s.io/apimachinery/pkg/version/helpers.go, CompareKubeAwareVersionStrings.

const kubernetesVersion = /^v(\d+)(?:(alpha|beta)(\d+))?$/;
const stages = ['alpha', 'beta', undefined];

/** Sorts by version priority: v10, v2, v1, v11beta2, v3beta1, v12alpha1, then all other names alphabetically. */
export function compareVersionPriority(left: string, right: string): number {
  const a = kubernetesVersion.exec(left);
  const b = kubernetesVersion.exec(right);
  if (a === null && b === null) {
    if (left === right) {
      return 0;
    }
    return left < right ? -1 : 1;
  }
  if (a === null) {
    return 1;
  }
  if (b === null) {
    return -1;
  }
  const parts = ([, major, stage, minor]: RegExpExecArray): readonly number[] => [
    stages.indexOf(stage),
    Number(major),
    Number(minor ?? 0),
  ];
  const leftParts = parts(a);
  const rightParts = parts(b);
  for (const [index, part] of leftParts.entries()) {
    const other = rightParts[index] ?? 0;
    if (part !== other) {
      return other - part;
    }
  }
  return 0;
}
