import { type FailureSettings, hasMitigation } from './mitigations.ts';

/** More revisions than a store writes between a backup and its loss: a month at 385 writes a second, as etcd advises. */
const SAFE_BUMP_REVISIONS = 1_000_000_000;

/** The default of `--bump-revision` for a restore or a recovery. etcd's is 0. */
export function defaultRevisionBump(settings: FailureSettings): number {
  return hasMitigation(settings, 'bump-revision') ? SAFE_BUMP_REVISIONS : 0;
}
