export { type TestAuthority, type TestPair, testAuthority } from '@wherry/daemon/testing';
