/** By minor version, the first patch with which progress reports keep their place among the events. */
const firstPatches: Readonly<Record<string, number>> = { '3.4': 31, '3.5': 13 };

/**
 * Whether this etcd can be asked how far a watch has come. Earlier ones may send the report ahead of events that it
 * covers; upstream's API server does not ask those either (`feature_support_checker.go`).
 */
export function reportsProgressInOrder(version: string): boolean {
  const [major = 0, minor = 0, patch = 0] = version.split(/[.+-]/).map(Number);
  if (major !== 3) return major > 3;
  return patch >= (firstPatches[`3.${minor}`] ?? (minor > 5 ? 0 : Number.POSITIVE_INFINITY));
}
