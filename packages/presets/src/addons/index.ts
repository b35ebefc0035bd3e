export { ensureHollowRbac } from './hollow-rbac.ts';
export { ensureMetricsApi, metricsApiName } from './metrics-api.ts';
export { deleteIfExists, type EnsureOptions, ensureObjects, findResource, getOrCreate, scopeOf } from './objects.ts';
