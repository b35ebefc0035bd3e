export { faultCure, faultLines, warnOfFaults } from './actions/active-faults.ts';
export { endAllFaults } from './actions/fault.ts';
export { findDaemon } from './actions/find.ts';
export * as actions from './actions/index.ts';
export { whySite } from './actions/why.ts';
