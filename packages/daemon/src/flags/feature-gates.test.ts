import { isGateOn } from '@wherry/formats';
import { expect, it } from 'vitest';
import { gateStates, readFeatureGates } from './feature-gates.ts';

const read = (daemon, text) => readFeatureGates(daemon, text.split(','));

it.each([
  [' WatchList = false ', 'WatchList', false],
  ['kube:WatchList=0', 'WatchList', false],
  ['WatchList=false,WatchList=True', 'WatchList', true],
  ['WatchList=true,AllBeta=false', 'WatchList', true],
  ['WatchList=true,AllBeta=false', 'GracefulNodeShutdown', false],
  ['AllBeta=true', 'NodeLogQuery', true],
  ['AllBeta=true', 'QOSReserved', false],
  ['WatchList=true', 'ContainerStopSignals', false],
  ['AllBeta=false', 'WatchList', false],
])('after "%s", %s is %s', (text, gate, isOn) => {
  expect(isGateOn(read('kube-proxy', text), gate)).toBe(isOn);
});

it.each([
  ['kubelet', 'Nope=true', 'unrecognized feature gate: Nope'],
  ['kubelet', 'constructor=true', 'unrecognized feature gate: constructor'],
  ['kubelet', 'WatchList', 'malformed pair, expect string=bool'],
  [
    'kubelet',
    'WatchList=yes',
    'invalid value of WatchList: yes, err: strconv.ParseBool: parsing "yes": invalid syntax',
  ],
  ['kube-scheduler', 'WatchList', 'missing bool value for WatchList'],
  ['kube-scheduler', 'WatchList=yes', 'invalid value of WatchList=yes, err:'],
  [
    'kubelet',
    'SidecarContainers=false',
    'cannot set feature gate SidecarContainers to false, feature is locked to true',
  ],
  ['kubelet', 'PodIndexLabel=false', 'cannot set feature gate PodIndexLabel to false, feature is locked to true'],
  ['kubelet', 'ImageVolume=false', 'feature gate ImageVolume=false is not implemented'],
  ['kubelet', 'AllBeta=false', 'feature gate EnvFiles=false, which AllBeta=false sets, is not implemented'],
  ['kubelet', 'AllAlpha=true', 'feature gate QOSReserved=true, which AllAlpha=true sets, is not implemented'],
])('%s refuses %s', (daemon, text, problem) => {
  expect(read(daemon, text).problems).toContainEqual(expect.stringContaining(problem));
});

it.each([
  ['kubelet', 'GangScheduling=true'],
  ['kubelet', 'PodIndexLabel=true'],
  ['kubelet', 'AllAlpha=false,AllBeta=true,MemoryQoS=false'],
  ['kube-scheduler', 'InPlacePodVerticalScaling=false'],
  ['kube-scheduler', 'AllBeta=false,DRAAdminAccess=true,DRAPrioritizedList=true'],
  ['kube-apiserver', 'MutatingAdmissionPolicy=false'],
])('%s accepts %s', (daemon, text) => {
  expect(read(daemon, text).problems).toEqual([]);
});

it.each([
  ['kube-apiserver', 'WatchList=false', undefined],
  ['kubelet', 'WatchList=false', 'WatchList=false has no effect: this daemon behaves the same with either value'],
  ['kubelet', 'PodsAPI=true', 'PodsAPI=true has no effect: Wherry lacks this feature'],
  [
    'kube-apiserver',
    'CoordinatedLeaderElection=true',
    "only lets the API server store the feature's data: Wherry lacks",
  ],
  ['kube-apiserver', 'CoordinatedLeaderElection=false', undefined],
  ['kube-proxy', 'AllBeta=true', 'AllBeta=true has an effect only on ComponentFlagz, ComponentStatusz'],
  ['kubelet', 'PodIndexLabel=true', 'has no effect: Kubernetes has removed this gate, and refuses its name'],
  ['kubelet', 'RecoverVolumeExpansionFailure=true', 'Setting GA feature gate RecoverVolumeExpansionFailure=true. It'],
])('%s with %s warns: %s', (daemon, text, warning) => {
  expect(read(daemon, text).warnings).toEqual(warning === undefined ? [] : [expect.stringContaining(warning)]);
});

it.each([
  ['kubelet', 'KubeletPSI', undefined, false],
  ['kubelet', 'UserNamespacesSupport', undefined, false],
  ['kube-apiserver', 'UserNamespacesSupport', undefined, true],
  ['kube-apiserver', 'MutatingAdmissionPolicy', false, false],
  ['kube-apiserver', 'MutatingAdmissionPolicy', undefined, true],
  ['kube-apiserver', 'CoordinatedLeaderElection', undefined, false],
  ['kube-apiserver', 'CoordinatedLeaderElection', true, true],
  ['kube-scheduler', 'CoordinatedLeaderElection', true, false],
  ['kube-apiserver', 'GenericWorkload', true, false],
  ['kube-controller-manager', 'PodDeletionCost', false, true],
  ['kube-proxy', 'WinDSR', undefined, true],
])('the metric of %s for %s, set to %s, is %s', (daemon, gate, value, isOn) => {
  const states = gateStates(daemon, value === undefined ? [] : [`${gate}=${value}`]);
  expect(states.find(({ name }) => name === gate).isOn).toBe(isOn);
});
