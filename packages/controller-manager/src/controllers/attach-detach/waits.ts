import { declareWait } from '@wherry/daemon';

/** A volume that is unneeded for this long is detached by force from an unready node. */
export const UNMOUNT_WAIT = declareWait({
  id: 'forced-detach',
  kind: 'delay',
  reason: 'the node might have unmounted the volume',
  ms: 360_000,
  upstream: {
    source: 'pkg/controller/volume/attachdetach/attach_detach_controller.go, ReconcilerMaxWaitForUnmountDuration',
    length: '6 min (--disable-force-detach-on-timeout)',
  },
  standing: {
    kind: 'unchecked',
    why: 'It takes six minutes, and no flag shortens it.',
  },
});

export const ATTACHER_TIMEOUT = declareWait({
  id: 'attachment-timeout',
  ms: 120_000,
  upstream: { source: 'pkg/volume/csi/csi_plugin.go, csiTimeout', length: '2 min' },
  standing: {
    kind: 'unchecked',
    why: 'It changes only the events of a pod whose attacher does not answer. Wherry reports it up to 5 s later.',
  },
});
