/**
 * The default of `--bump-revision` for a restore or a recovery; etcd's is 0. It is more revisions than a store writes
 * between a backup and its loss: a month at 385 writes a second, as etcd advises.
 */
export const SAFE_BUMP_REVISIONS = 1_000_000_000;
