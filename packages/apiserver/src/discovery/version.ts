export const KUBERNETES_VERSION = 'v1.35.0';

export type VersionInfo = ReturnType<typeof versionInfo>;

/** The body of /version: the Kubernetes release whose behaviour this server implements. */
export function versionInfo(platform: string, nodeVersion: string) {
  return {
    major: '1',
    minor: '35',
    emulationMajor: '1',
    emulationMinor: '35',
    minCompatibilityMajor: '1',
    minCompatibilityMinor: '34',
    gitVersion: KUBERNETES_VERSION,
    gitCommit: '',
    gitTreeState: 'clean',
    buildDate: '1970-01-01T00:00:00Z',
    goVersion: `node ${nodeVersion}`,
    compiler: 'v8',
    platform,
  };
}
