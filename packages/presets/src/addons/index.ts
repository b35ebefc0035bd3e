export { ensureHollowRbac } from './hollow-rbac.ts';
export { ensureMetricsApi } from './metrics-api.ts';
export { deleteIfExists, type EnsureOptions, ensureObjects, getOrCreate } from './objects.ts';
