// The waits before a volume is set up again.
import { declareWait } from '@wherry/daemon';

/** The first delay, which doubles. */
export const VOLUME_BACKOFF = declareWait({
  id: 'volume-back-off',
  kind: 'retry',
  reason: 'the kubelet backed off before it mounted the volumes again',
  ms: 500,
  upstream: {
    source: 'pkg/util/goroutinemap/exponentialbackoff/exponential_backoff.go',
    length: '0.5 s, doubling up to 122 s',
  },
  standing: { kind: 'checked', experiment: 'kubelet-termination' },
});
export const VOLUME_BACKOFF_MS_MAX = 122_000;

/** The longest back-off while a volume waits for its attachment or its driver. */
export const VOLUME_PENDING = declareWait({
  id: 'volume-attachment',
  kind: 'retry',
  reason: VOLUME_BACKOFF.reason,
  ms: 2_000,
  upstream: {
    source: 'pkg/volume/csi/csi_attacher.go, WaitForAttach',
    length: "the volume's back-off, until the Node shows the attachment",
  },
  standing: {
    kind: 'differs',
    why: 'Wherry looks for an attachment at least every 2 s. Simulated nodes attach only the volumes of own-service.',
  },
});
