export { type TestAuthority, type TestPair, testAuthority } from './certificates.ts';
export { stallFreeClock } from './stall-free-clock.ts';
