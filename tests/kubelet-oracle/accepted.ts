/** Messages that changed between the official kubelet 1.34 and v1.35, which Wherry follows: [old, new]. */
export const newerMessages: readonly (readonly [RegExp, string])[] = [
  [/^Created container: .*/, 'Container created'],
  [/^Started container .*/, 'Container started'],
  [/already present on machine$/, '$& and can be accessed by the pod'],
];

/**
 * The start of a FailedMount event, which is not compared. Upstream names the stage of its volume manager and the
 * PersistentVolume; Wherry has one stage, `MountVolume.SetUp`, and names the pod's volume.
 */
export const mountStages =
  /^(MountVolume\..*? for volume "[^"]*" : |Unable to attach or mount volumes: .*?\]: )(NodeAffinity check failed: |.* lifecycle mode: )?/;

interface AcceptedDifference {
  /** Matches a difference as the report prints it. */
  readonly difference: RegExp;
  /**
   * Matches the names of the cases that have it.
   * @default all
   */
  readonly cases?: RegExp;
  readonly reason: string;
}

const accepted: readonly AcceptedDifference[] = [
  {
    difference: /\.image: official "docker\.io\/(.*)" \| wherry "\1"$/,
    reason: 'The runtime names the image: containerd in full, Docker without the default registry',
  },
  {
    difference: /\.user: official nothing \| wherry \{"linux"/,
    reason: 'containerd 1.6 does not report the user; `id` in the container is compared',
  },
  {
    difference: /^event only official: Warning FailedMount .* not registered/,
    cases: /^(delete-without-volume$|change-|seed-)/,
    reason: 'Upstream may retry the mount of a deleted pod after it has stopped watching the ConfigMap',
  },
  {
    difference: /OCI runtime (create|exec) failed/,
    reason: "Each runtime puts its own prefix before runc's message",
  },
  {
    difference: /terminated\.startedAt: official "1970-/,
    reason: 'For a container that could not start upstream shows the time 0; Wherry shows when it was tried',
  },
  {
    difference: /lastState\.terminated: official nothing/,
    cases: /^(restart-|init-|delete-restarted|change-|seed-)/,
    reason: 'Upstream removes the earlier run of a container that has ended again, and forgets how that ended',
  },
  {
    difference: /^event only \w+: Warning BackOff .*restarting failed container/,
    reason: 'A busy kubelet may sync the pod only when the back-off is over',
  },
  {
    difference: /^status\.(Containers)?Ready\.(reason|message): official "(ContainersNotReady|containers with unready)/,
    cases: /^delete-(without|in-init)/,
    reason: 'Upstream fails a deleted Pending pod without updating its conditions; Wherry says PodFailed',
  },
  {
    difference: /observedGeneration: official 1 \| wherry 2/,
    cases: /^delete-ended$/,
    reason: 'Upstream does not report the generation that the deletion of an ended pod makes',
  },
  {
    difference: /./,
    cases: /^(env-secret-with-nul|command-(empty|workdir-relative|workdir-file))$/,
    reason: 'Refused before the container is made, so the pod waits; containerd makes it and fails to start it',
  },
  {
    difference: /./,
    cases: /^pod-context-groups-strict$/,
    reason: 'containerd 1.6 lacks supplementalGroupsPolicy: Strict, so the official node refuses the pod',
  },
  {
    difference: /^output main only \w+: "\[.?k v.?\]/,
    cases: /^env-file$/,
    reason: 'v1.34 keeps the quotes of a value in an environment file; Wherry reads the format of v1.35',
  },
  {
    difference:
      /not found in file|cannot load seccomp|[Nn]o command specified|no such file or directory|[Ff]ailed to pull|Back-off pulling/,
    cases: /^(env-file-absent-key|context-seccomp-absent|command-none|unmountable-host-parent|image-absent)$/,
    reason: 'The same failure, with the paths and messages of each runtime and system library',
  },
  {
    difference: /CreateContainer(Config)?Error/,
    cases: /^context-seccomp-absent$/,
    reason: 'The kubelet reads the profile for Docker, so a missing one is an error of configuration',
  },
  {
    difference: /unknown state: (strconv\.Atoi|port)/,
    cases: /^probe-unknown-port$/,
    reason: 'Wherry names the missing port; upstream passes on the error of a number parser',
  },
  {
    difference: /^output main only \w+: "(uid=1234|Groups:)/,
    cases: /^user-grouped-/,
    reason: 'containerd drops the group of `USER uid:gid` and runs with group 0; Wherry keeps it',
  },
  {
    difference: /^output \w+ only \w+: "Cap\w+:\\t00000(1ff|03f)feff/,
    cases: /^(context-(privileged|add-all)|seed-)/,
    reason: 'Docker 20.10 does not grant PERFMON, BPF and CHECKPOINT_RESTORE as part of ALL',
  },
  {
    difference: /^output main only \w+: "Cap/,
    cases: /^context-(add-prefixed|drop)$/,
    reason: 'containerd ignores a capability written with CAP_; Docker and Wherry honour it',
  },
  {
    difference: /ip_unprivileged_port_start|ping_group_range/,
    cases: /^sysctl-/,
    reason: 'Wherry opens low ports and ping to all users, as Docker does; containerd 1.6 does not',
  },
  {
    difference: /only wherry: "\.dockerenv/,
    reason: 'Docker puts this file into every container',
  },
  {
    difference: /only official: Warning FailedToRetrieveImagePullSecret/,
    cases: /^image-absent-secret$/,
    reason: 'Wherry reads pull secrets only when it needs them',
  },
  {
    difference: /^event only official: Normal ResizeCompleted/,
    cases: /^(resize-|change-resize-|seed-)/,
    reason: 'v1.34 may also report the sizes before a resize',
  },
  {
    difference: /^output main at 1 only (official: "(\/v\/map\/a |map\\n)|wherry: "(\/v\/map\/b |again\\n))/,
    cases: /^change-required-map$/,
    reason: 'Upstream may still be backing off from the failed mount, and shows the old content',
  },
  {
    difference: /^event only wherry: \w+ Resize(Started|Error|Infeasible)/,
    reason: 'v1.35 added these events',
  },
  {
    difference: /^status\.conditions: official "(PodResize\w+),(.*)" \| wherry "\2,\1"$/,
    reason: 'Upstream lists a resize condition first; Wherry adds it at the end',
  },
  {
    difference: /^event only official: Warning FailedMount .*failed to sync (secret|configmap) cache/,
    reason: 'Upstream gives a new watch one second, and tries again',
  },
  {
    difference: /^status\.PodResizePending\.message: .*capacity: memory/,
    cases: /^change-resize-infeasible$/,
    reason: "Upstream's capacity for a resize includes the eviction threshold; Wherry's is the Node's allocatable",
  },
  {
    difference: /^output main at [12] only \w+: "\d+\\n"$/,
    cases: /^change-resize-infeasible$/,
    reason: "Upstream's downward API volume shows the requests of a refused resize; Wherry's shows those in force",
  },
  {
    difference:
      /^status\.PodResizeInProgress\.message: official "cannot decrease memory limits: attempting to set cont/,
    cases: /^change-resize-below-usage$/,
    reason: "Upstream may not have measured the pod's usage yet, and then names only the container",
  },
  {
    difference: /^output \w+ only official: "sh: 0: getcwd\(\) failed/,
    reason: "Not the container's: the shell of the script around runc writes it at times",
  },
  {
    difference: /^output main at 1/,
    cases: /^change-immutable-map$/,
    reason: 'Upstream never reads an immutable ConfigMap again, even if it is replaced; Wherry does',
  },
  {
    difference: /^(status\.containerStatuses\[\]\.state|output main)/,
    cases: /^change-deadline-in-init$/,
    reason:
      'The last init container exits with 0 on SIGTERM; upstream judges by an earlier status, and leaves the rest waiting',
  },
  {
    difference: /^output main only official: "kubernetes\.io\/config\.(seen|source)/,
    reason: 'Upstream adds two annotations of its own to its copy of a pod, and the downward API shows them',
  },
  {
    difference: /./,
    cases: /^local-file$/,
    reason: 'Upstream refuses a local volume that is a regular file; Wherry mounts it, as its earlier releases did',
  },
  {
    difference: /^output main/,
    cases: /^csi-read-only-volume$/,
    reason: "Upstream leaves a PersistentVolume's `csi.readOnly` to the attacher; Wherry also publishes it read-only",
  },
  {
    difference: /^event only official: Normal SuccessfulMountVolume/,
    cases: /^device-/,
    reason: 'Upstream reports the links that it makes to a block device; Wherry makes none',
  },
  {
    difference: /^event only official: Warning FailedMount .*(PVC is not bound|failed to fetch PVC .* not found)/,
    cases: /^claim-ephemeral$/,
    reason: 'Wherry waits a few seconds for the claim to be created and bound before it reports the pod',
  },
  {
    difference:
      /^event only \w+: Warning FailedMount .*(secret.*absent|no volume plugin matched|git-repo|absent\.wherry)/,
    cases: /^(csi-\w+-secret-absent|no-plugin-|inline-no-driver)/,
    reason: 'The same failure in other words: a missing secret, volume plugin or CSI driver',
  },
  {
    difference: /failed to prepare subPath for volumeMount/,
    cases: /^local-sub-path-link-out$/,
    reason: 'Both refuse a subPath that leaves its volume; only Wherry gives that reason',
  },
  {
    difference: /no runtime for \\"absent|Unknown runtime specified absent/,
    cases: /^class-unknown-handler$/,
    reason: 'Each runtime has its own message for an unknown handler',
  },
];

export const unaccepted = (name: string, differences: readonly string[]): readonly string[] =>
  differences.filter(
    (text) => !accepted.some(({ difference, cases }) => difference.test(text) && cases?.test(name) !== false),
  );
