export { auditPolicy } from './audit-policy.ts';
export { bugs } from './bugs.ts';
export { type Profile, timings } from './timings.ts';
