export { ensureHollowRbac } from './hollow-rbac.ts';
export { ensureMetricsApi, METRICS_API_NAME } from './metrics-api.ts';
export { deleteIfExists, type EnsureOptions, ensureObjects, findResource, getOrCreate, scopeOf } from './objects.ts';
