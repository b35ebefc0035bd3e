/** The first patch release of each minor version that orders progress notifications correctly. */
const firstPatches: Readonly<Record<string, number>> = { '3.4': 31, '3.5': 13 };

/**
 * Whether this etcd supports watch progress requests. Earlier versions may send the notification before events that it
 * covers. Upstream: staging/src/k8s.io/apiserver/pkg/storage/feature/feature_support_checker.go.
 */
export function reportsProgressInOrder(version: string): boolean {
  const [major = 0, minor = 0, patch = 0] = version.split(/[.+-]/).map(Number);
  if (major !== 3) {
    return major > 3;
  }
  return patch >= (firstPatches[`3.${minor}`] ?? (minor > 5 ? 0 : Number.POSITIVE_INFINITY));
}
