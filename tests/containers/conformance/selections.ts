import type { Suite } from './programs.ts';
import type { Selection } from './suite.ts';

export interface Run {
  readonly name: string;
  readonly suite: Suite;
  readonly clusterFlags: readonly string[];
  readonly parts: readonly Selection[];
}

/** Tests that fill or drain nodes run serially, with no other test. */
const alone = '\\[Serial\\]|\\[Disruptive\\]';
const conformance = '\\[Conformance\\]';
/** Beyond conformance, which any cluster with one IP family passes. */
const dualStack = '\\[Feature:IPv6DualStack';

/**
 * A regular expression for the tests whose names have one of these texts; empty without any. A whole name can be pasted
 * from a report, which puts `[It]` before it. The focus has `[Conformance]` after the text.
 */
export function wantedBy(texts: readonly string[]): string {
  const parts = texts.map((text) => text.replace(/^\[It\] |\s*\[Conformance\].*/g, ''));
  // Go's regexp.QuoteMeta.
  const quoted = parts.map((part) => part.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&'));
  return quoted.length === 0 ? '' : `(${quoted.join('|')})`;
}

/** @param wanted a regular expression for a part of the tests' names */
export const conformanceRun = (wanted: string): Run => ({
  name: 'conformance',
  suite: 'e2e.test',
  clusterFlags: ['--ip-family', 'dual'],
  parts: [
    { focus: `${wanted}.*${conformance}`, skip: alone, atOnce: 5 },
    { focus: `${wanted}.*(${alone}).*${conformance}|(${alone}).*${wanted}.*${conformance}`, skip: '', atOnce: 1 },
    { focus: `${wanted}.*${dualStack}|${dualStack}.*${wanted}`, skip: alone, atOnce: 5 },
  ],
});

/** Kubelet, volumes and network; and kinds that were beta in 1.20, whose tests have become conformance since. */
const subjects =
  'sig-node|sig-network|sig-storage|\\[k8s.io\\]|Port forwarding|Simple pod|CronJob|DisruptionController';
/** Tests of optional features run only where they are named. */
const features = '\\[Feature:(NetworkPolicy|FSGroup|PodReadinessGate|NoSNAT|EphemeralStorage)\\]';

/** Skipped tests, by the prerequisite that is missing. */
const needs: Readonly<Record<string, string>> = {
  "a cloud's disks or balancers": 'GCE|GCP|gce-|Dynamic Provisioning|Loadbalancing: L7',
  'images that cannot be made here': 'CSI mock|NFS|Driver: [^ehl]|CLOSE_WAIT|configurable pod resolv|in-cluster config',
  'much time, and have not been tried: every volume test for each of eight kinds of local volume': 'Driver: local',
  'a registry': 'should be able to pull',
  'an API server that is not on loopback, for which Go uses no proxy': 'exec through an HTTP proxy',
  'a login on the nodes': 'SSH|crictl|Flexvolumes',
  'what not every kernel has': 'AppArmor|SCTP|Volume type: block|PrivilegedPod',
  'a load balancer that spreads one address over several nodes': 'switch session affinity .* ESIPP on',
};

/**
 * Upstream's node tests outside conformance.
 * @param wanted replaces the default `subjects`
 */
export function beyondRun(wanted: string): Run {
  const skip = [conformance, alone, '\\[Flaky\\]', ...Object.values(needs)].join('|');
  const parts = [
    { focus: subjects, skip: `${skip}|\\[Feature:`, atOnce: 8 },
    { focus: features, skip, atOnce: 8 },
  ];
  return {
    name: 'beyond',
    suite: 'adapted.test',
    // The tests of local volumes enter this machine's mount namespace, and make their folders there.
    clusterFlags: ['--mount=/tmp'],
    parts: wanted === '' ? parts : [{ focus: wanted, skip, atOnce: 8 }],
  };
}
