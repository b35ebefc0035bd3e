import { declareWait } from '@wherry/daemon';

export const TOKEN_EXPIRY = declareWait({
  id: 'bootstrap-token-expiry',
  kind: 'delay',
  reason: 'the bootstrap token had not expired yet',
  setting: 'expiration',
  upstream: { source: 'pkg/controller/bootstrap/tokencleaner.go, evalSecret', length: "until the token's expiration" },
  standing: {
    kind: 'unchecked',
    why: 'The expiration is a date, which an experiment cannot compute.',
  },
});
