/** A difference that stays. Each of its lines must occur in each of its scenarios. */
interface Accepted {
  /** Words with which DIFFERENCES.md or the manual describes it. */
  readonly words: string;
  readonly scenarios: readonly string[];
  /** As reports print them, without the change that they follow. */
  readonly lines: readonly string[];
}

/** What depends on the order of events, so that it can be neither exact nor required. */
interface Chance {
  readonly words: string;
  readonly scenarios: RegExp;
  readonly lines: RegExp;
}

/** Rewrites the JSON of the official side's snapshot, in every scenario. */
interface Translation {
  readonly name: string;
  readonly from: RegExp;
  readonly to: string;
  /** A scenario in which it must apply. */
  readonly seenIn?: string;
}

export interface Allowances {
  readonly accepted: readonly Accepted[];
  readonly chances: readonly Chance[];
  readonly translations: readonly Translation[];
}

const accepted: readonly Accepted[] = [
  {
    words: 'A DaemonSet with a name of more than about 242 characters',
    scenarios: ['daemonset-corners'],
    lines: [
      'DaemonSet aaa… .status.currentNumberScheduled: official 0 | wherry 1',
      'DaemonSet aaa… .status.desiredNumberScheduled: official 0 | wherry 1',
      'DaemonSet aaa… .status.numberReady: official 0 | wherry 1',
      'DaemonSet aaa… .status.numberAvailable: official nothing | wherry 1',
      'DaemonSet aaa… .status.observedGeneration: official nothing | wherry true',
      'DaemonSet aaa… .status.updatedNumberScheduled: official nothing | wherry 1',
      'extra ControllerRevision aaa…-<ready:1>',
      'extra Pod aaa…* #1',
      'extra Event Normal SuccessfulCreate of DaemonSet aaa… from daemonset-controller: Created pod: aaa…*',
      'extra Event Normal Scheduled of Pod aaa…* from default-scheduler: Successfully assigned daemonset-corners/aaa…* to shared',
    ],
  },
  {
    words: 'status is not counted again when a node gets a NoSchedule taint',
    scenarios: ['daemonset-tainted-update'],
    lines: [
      'DaemonSet plain .status.currentNumberScheduled: official 2 | wherry 1',
      'DaemonSet plain .status.desiredNumberScheduled: official 2 | wherry 1',
      'DaemonSet plain .status.numberAvailable: official 2 | wherry 1',
      'DaemonSet plain .status.numberMisscheduled: official 0 | wherry 1',
      'DaemonSet plain .status.numberReady: official 2 | wherry 1',
      'DaemonSet plain .status.updatedNumberScheduled: official 2 | wherry 1',
      'DaemonSet surging .status.currentNumberScheduled: official 2 | wherry 1',
      'DaemonSet surging .status.desiredNumberScheduled: official 2 | wherry 1',
      'DaemonSet surging .status.numberAvailable: official 2 | wherry 1',
      'DaemonSet surging .status.numberMisscheduled: official 0 | wherry 1',
      'DaemonSet surging .status.numberReady: official 2 | wherry 1',
      'DaemonSet surging .status.updatedNumberScheduled: official 2 | wherry 1',
    ],
  },
  {
    words: 'when only the owners of its claims changed',
    scenarios: ['statefulset-claims'],
    lines: [
      'missing Event Normal SuccessfulUpdate of StatefulSet db from statefulset-controller: Update Pod db-0 in StatefulSet db successful',
    ],
  },
  {
    words: 'A deleted bootstrap token signs `cluster-info`',
    scenarios: ['bootstrap-signer'],
    lines: [
      'ConfigMap cluster-info .data.jws-kubeconfig-held00: official "eyJhbGciOiJIUzI1NiIsImtpZCI6ImhlbGQwMCJ9..3Ai4yVT2-cVcgUYuSUFuGXItxSh2HzvkcdE0m9X0xVE" | wherry nothing',
    ],
  },
  {
    words: 'revision that is not a number stays',
    scenarios: ['changes-deployment-revision'],
    lines: [
      'Deployment web .metadata.annotations.deployment.kubernetes.io/revision: official "x" | wherry "1"',
      'ReplicaSet web-<ready:1> .metadata.annotations.deployment.kubernetes.io/revision: official "x" | wherry "1"',
      'ReplicaSet web-<ready:1> .metadata.annotations.deployment.kubernetes.io/revision-history: official nothing | wherry "x"',
    ],
  },
  {
    words: 'A Service gets no new EndpointSlice',
    scenarios: ['changes-service-no-name', 'changes-mirroring-no-name'],
    lines: ['EndpointSlice web-* #1 .metadata.labels.kubernetes.io/service-name: official nothing | wherry "web"'],
  },
  {
    words: 'A Service gets no new EndpointSlice',
    scenarios: [
      'changes-service-no-name',
      'changes-service-other-name',
      'changes-service-no-manager',
      'changes-service-other-manager',
      'changes-service-held',
      'changes-mirroring-no-name',
      'changes-mirroring-no-manager',
      'changes-mirroring-other-manager',
      'changes-mirroring-held',
    ],
    lines: ['extra EndpointSlice web-* #2'],
  },
  {
    words: 'A Service gets no new EndpointSlice',
    scenarios: ['changes-service-no-manager'],
    lines: [
      'EndpointSlice web-* #1 .metadata.labels.endpointslice.kubernetes.io/managed-by: official nothing | wherry "endpointslice-controller.k8s.io"',
    ],
  },
  {
    words: 'A Service gets no new EndpointSlice',
    scenarios: ['changes-service-other-manager'],
    lines: [
      'EndpointSlice web-* #1 .metadata.labels.endpointslice.kubernetes.io/managed-by: official "other" | wherry "endpointslice-controller.k8s.io"',
    ],
  },
  {
    words: 'A Service gets no new EndpointSlice',
    scenarios: ['changes-mirroring-other-name'],
    lines: ['extra EndpointSlice web-* #1'],
  },
  {
    words: 'A Service gets no new EndpointSlice',
    scenarios: ['changes-mirroring-no-manager'],
    lines: [
      'EndpointSlice web-* #1 .metadata.labels.endpointslice.kubernetes.io/managed-by: official nothing | wherry "endpointslicemirroring-controller.k8s.io"',
    ],
  },
  {
    words: 'A Service gets no new EndpointSlice',
    scenarios: ['changes-mirroring-other-manager'],
    lines: [
      'EndpointSlice web-* #1 .metadata.labels.endpointslice.kubernetes.io/managed-by: official "other" | wherry "endpointslicemirroring-controller.k8s.io"',
    ],
  },
  {
    words: 'A generated ResourceClaim that is deleted or loses its owner',
    scenarios: ['changes-ephemeral-deleted', 'changes-ephemeral-absent-owner'],
    lines: ['extra ResourceClaim a-c-* #1'],
  },
  {
    words: 'A generated ResourceClaim that is deleted or loses its owner',
    scenarios: ['changes-ephemeral-no-owner'],
    lines: [
      'ResourceClaim a-c-* #1 .metadata.ownerReferences: official nothing | wherry [{"apiVersion":"v1","controller":true,"kind":"Pod","name":"a","uid":"<uid>"}]',
    ],
  },
  {
    words: 'A generated ResourceClaim that is deleted or loses its owner',
    scenarios: ['changes-ephemeral-no-owner', 'changes-ephemeral-other-owner'],
    lines: ['extra ResourceClaim a-c-* #2'],
  },
];

const chances: readonly Chance[] = [
  {
    words: '`WaitForPodScheduled` is reported if the binder happens to look',
    scenarios: /^volume-classes$/,
    lines:
      /^(missing|extra) Event Normal WaitForPodScheduled of PersistentVolumeClaim (\w+) from persistentvolume-controller: waiting for pod \2 to be scheduled$/,
  },
  {
    words: 'The steps of a rollout depend on when pods become ready',
    scenarios: /^deployment-(scale-in-rollout|seeded)$/,
    lines:
      /^(missing|extra) Event Normal ScalingReplicaSet of Deployment web from deployment-controller: Scaled (up|down) replica set web-<\w+:\d> from \d+ to \d+$/,
  },
  {
    words: 'A CronJob can report `MissingJob` for a Job that it deleted itself',
    scenarios: /^cronjob-missed$/,
    lines:
      /^(missing Event Normal MissingJob|extra Event Normal SawCompletedJob) of CronJob forgets from cronjob-controller: (Active job went missing: forgets-\d+|Saw completed job: forgets-\d+, condition: Failed)$/,
  },
  {
    // Upstream's mirroring controller drops the finalizer if it updates the slice before the deletion.
    words: 'or a finalizer holds it',
    scenarios: /^changes-mirroring-held$/,
    lines: /^extra EndpointSlice web-\* #1$/,
  },
  {
    words: 'A VolumeAttachment that is deleted while a pod needs it',
    scenarios: /^changes-attached-deleted$/,
    lines: /^extra VolumeAttachment csi-[\da-f]{64}$/,
  },
  {
    words: 'the messages of pods that still wait are not compared',
    scenarios: /^changes-(waiting|attached|devices)-/,
    lines: /^Pod \S+ \.status\.conditions\.PodScheduled\.message: official "0\/.* \| wherry "0\//,
  },
];

const translations: readonly Translation[] = [
  {
    name: 'Upstream lists the autoscalers of an ambiguous selector in random order',
    from: /\[([\w-]+\/web) ([\w-]+\/second)\]/g,
    to: '[$2 $1]',
  },
];

export const allowances: Allowances = { accepted, chances, translations };
