import { declareWait } from '@wherry/daemon';

export const DEVICE_TOLERATION = declareWait({
  id: 'device-toleration',
  kind: 'delay',
  reason: "the pod's claim still tolerated the taint of its device",
  setting: 'tolerationSeconds',
  upstream: {
    source: 'pkg/controller/devicetainteviction/device_taint_eviction.go, claimEvictionTime',
    length: "the toleration's seconds, from the taint's `timeAdded`",
  },
  standing: { kind: 'unchecked', why: 'No experiment has devices yet.' },
});

export const RULE_STATUS = declareWait({
  id: 'device-taint-rule-status',
  kind: 'delay',
  reason: 'the status of a DeviceTaintRule had just been written',
  ms: 10_000,
  upstream: { source: 'pkg/controller/devicetainteviction/device_taint_eviction.go, ruleStatusPeriod', length: '10 s' },
  standing: { kind: 'unchecked', why: 'No experiment has devices yet.' },
});
