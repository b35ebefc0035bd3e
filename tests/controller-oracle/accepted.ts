/** Messages that Wherry words differently on purpose: [the official text, Wherry's]. */
export const rewordings: readonly (readonly [RegExp, string])[] = [
  // When a PreFilter plugin refuses a pod, the DRA plugin of 1.34 fails to read its state and the error ends the message.
  [
    /(0\/(\d+) nodes are available: (?:[^"\\]|\\")*\.) not found"/g,
    '$1 no new claims to deallocate, preemption: 0/$2 nodes are available: $2 Preemption is not helpful for scheduling."',
  ],
  // Upstream lists the autoscalers of an ambiguous selector in random order.
  [/\[([\w-]+\/web) ([\w-]+\/second)\]/g, '[$2 $1]'],
  // A selector as Go prints its struct.
  [/ \(selector: &LabelSelector\{[^)]*\)/g, ''],
];

interface AcceptedDifference {
  /** Matches a difference as reports print it. */
  readonly difference: RegExp;
  /**
   * Matches the names of the scenarios that have it.
   * @default all
   */
  readonly scenarios?: RegExp;
  readonly reason: string;
}

const accepted: readonly AcceptedDifference[] = [
  {
    difference: /^(extra .*|DaemonSet )aaa…/,
    scenarios: /^daemonset-corners$/,
    reason:
      'Upstream cannot name the revision of a DaemonSet with a very long name, and runs no pods; Wherry cuts the name',
  },
  {
    difference: /^(missing|extra) Event Normal WaitForPodScheduled /,
    reason: 'It is reported only if the binder syncs the claim between the creation and the scheduling of its pod',
  },
  {
    difference: /^missing Event Normal SuccessfulUpdate of StatefulSet /,
    scenarios: /^statefulset-claims$/,
    reason: 'Upstream reports an update of the pod when only the owners of its claims changed',
  },
  {
    difference:
      /^PersistentVolumeClaim data-web-1 \.metadata\.ownerReferences: official (?:(?!StatefulSet).)* \| wherry .*"StatefulSet"/,
    scenarios: /^changes-statefulset-/,
    reason: 'Upstream does not get to the claims of a pod while one with a lower ordinal is missing or not ready',
  },
  {
    difference: /^(missing|extra) Event Normal ScalingReplicaSet /,
    scenarios: /^deployment-(scale-in-rollout|seeded)$/,
    reason:
      'The size of each step of a rollout depends on when pods become ready; the sizes it settles on are compared',
  },
  {
    difference: /^(missing Event Normal MissingJob|extra Event Normal SawCompletedJob) of CronJob forgets /,
    reason:
      'Upstream deletes a Job beyond the history limit before its status write, and misses it when that conflicts',
  },
  {
    difference: /^DaemonSet \w+ \.status\./,
    scenarios: /^daemonset-tainted-update$/,
    reason: 'Upstream does not count again when a node with a daemon gets a NoSchedule taint; Wherry does',
  },
  {
    difference: /^missing Event Warning MultiplePodDisruptionBudgets /,
    reason: 'Upstream updates one of the budgets of a pod and says which; Wherry updates all',
  },
  {
    difference: /^ConfigMap cluster-info \.data\.jws-kubeconfig-held00: official "/,
    reason: 'Upstream signs with a deleted token until its finalizers are gone, though it no longer authenticates',
  },
  {
    difference: /\.Namespace(Content|Finalizers)Remaining\.\w+: official "(False|All content|Content)/,
    reason: 'While it waits for pods, upstream reports that no content remains; Wherry names the pods',
  },
  {
    difference: /^(extra )?EndpointSlice .* after EndpointSlice\/web-\* (Held|.*(service-name|managed-by))/,
    reason: 'Upstream waits for its cache to show the slice again, and writes no slice until then; Wherry replaces it',
  },
  {
    difference: /^EndpointSlice .*ownerReferences: official .* \| wherry .*"Service".* after EndpointSlice\/.*ownerRef/,
    reason: "Upstream's placeholderSliceCompare ignores owners, so it keeps an empty slice that has lost its Service",
  },
  {
    difference: /^(extra )?ResourceClaim .* after ResourceClaim\/a-\* /,
    reason: 'Upstream still finds a deleted or disowned claim among those it has created; Wherry generates it again',
  },
  {
    difference: /^Pod \S+ \.status\.conditions\.PodScheduled\.message: official "0\/.* \| wherry "0\/.* after /,
    scenarios: /^changes-(waiting|attached|devices)-/,
    reason: 'The message is that of the last attempt, and Wherry tries a pod again after more events',
  },
  {
    difference: /^Pod shunned .* after Pod\/(shunning Background|shunned )/,
    reason: "Upstream does not try a pod again when another pod's anti-affinity stops applying to it; Wherry does",
  },
  {
    difference: /^extra VolumeAttachment .* after VolumeAttachment\/csi-\* Background/,
    reason: 'Upstream verifies attachments periodically; Wherry replaces a deleted one at once',
  },
  {
    difference: /\/revision(-history)?: .* after ReplicaSet\/web-\* .*"x"/,
    reason: 'Upstream leaves a revision that is not a number; Wherry numbers the ReplicaSet again',
  },
];

export function isAccepted(scenario: string, text: string): boolean {
  return accepted.some(({ difference, scenarios }) => difference.test(text) && scenarios?.test(scenario) !== false);
}
