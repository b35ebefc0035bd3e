import { KUBERNETES_MINOR } from '@wherry/formats';
import type { Metrics } from './metrics.ts';

export const KUBERNETES_VERSION = `v1.${KUBERNETES_MINOR}.0`;

export type VersionInfo = ReturnType<typeof versionInfo>;

/** The body of /version: the Kubernetes release whose behaviour the daemons implement. */
export function versionInfo(platform: string, nodeVersion: string) {
  return {
    major: '1',
    minor: String(KUBERNETES_MINOR),
    emulationMajor: '1',
    emulationMinor: String(KUBERNETES_MINOR),
    minCompatibilityMajor: '1',
    minCompatibilityMinor: String(KUBERNETES_MINOR - 1),
    gitVersion: KUBERNETES_VERSION,
    gitCommit: '',
    gitTreeState: 'clean',
    buildDate: '1970-01-01T00:00:00Z',
    goVersion: `node ${nodeVersion}`,
    compiler: 'v8',
    platform,
  };
}

export function registerBuildInfo(metrics: Metrics, version: VersionInfo): void {
  const { major, minor, gitVersion, gitCommit, gitTreeState, buildDate, goVersion, compiler, platform } = version;
  const build = {
    major,
    minor,
    git_version: gitVersion,
    git_commit: gitCommit,
    git_tree_state: gitTreeState,
    build_date: buildDate,
    go_version: goVersion,
    compiler,
    platform,
  };
  metrics.gauge('kubernetes_build_info', 'Always 1; its labels tell the version', Object.keys(build)).set(build, 1);
}

/** What `--version` prints. With `--version=raw` it has all fields, in Go's syntax. */
export function versionText(version: VersionInfo, isRaw: boolean): string {
  if (!isRaw) {
    return `Kubernetes ${version.gitVersion}`;
  }
  const fields = Object.entries(version).map(
    ([name, value]) => `${name.charAt(0).toUpperCase()}${name.slice(1)}:${JSON.stringify(value)}`,
  );
  return `version.Info{${fields.join(', ')}}`;
}
