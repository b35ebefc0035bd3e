const kubernetesVersion = /^v(\d+)(?:(alpha|beta)(\d+))?$/;
const stages = ['alpha', 'beta', undefined];

/** Sorts versions as clients prefer them: v10, v2, v1, v11beta2, v3beta1, v12alpha1, and then whatever else, by name. */
export function compareVersionPriority(left: string, right: string): number {
  const [a, b] = [kubernetesVersion.exec(left), kubernetesVersion.exec(right)];
  if (a === null || b === null) return a === b ? (left < right ? -1 : Number(left !== right)) : a === null ? 1 : -1;
  const parts = ([, major, stage, minor]: RegExpExecArray): readonly number[] => [
    stages.indexOf(stage),
    Number(major),
    Number(minor ?? 0),
  ];
  const [mine, theirs] = [parts(a), parts(b)];
  for (const [index, part] of mine.entries()) {
    const other = theirs[index] ?? 0;
    if (part !== other) return other - part;
  }
  return 0;
}
