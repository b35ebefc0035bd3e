export { type TestAuthority, type TestPair, testAuthority } from './certificates.ts';
export { renegotiation } from './renegotiation.ts';
export { parseSamples, scrape } from './samples.ts';
export { clockWithoutPeriod, stallFreeClock } from './stall-free-clock.ts';
