import { declareWait } from '@wherry/daemon';

/** API servers may still allocate from a ServiceCIDR for a moment after its deletion. */
export const DELETION_GRACE = declareWait({
  id: 'service-cidr-deletion',
  kind: 'delay',
  reason: 'API servers might still have allocated from the range',
  ms: 10_000,
  upstream: {
    source: 'pkg/controller/servicecidrs/servicecidrs_controller.go, deletionGracePeriod',
    length: '10 s from the deletionTimestamp',
  },
  standing: { kind: 'checked', experiment: 'namespace-deletion' },
});
