// Short descriptions of the fields that are most often looked up with `kubectl explain`. They are not upstream's texts,
// which the API server puts in their place in the OpenAPI v3 documents of built-in kinds.

const texts = `
Pod Containers that run together on one node and share a network namespace and volumes.
PodSpec.activeDeadlineSeconds Seconds after its start at which the pod is terminated and marked Failed.
PodSpec.affinity Required and preferred scheduling rules: node affinity, pod affinity and pod anti-affinity.
PodSpec.automountServiceAccountToken Whether a service account token is mounted into the containers.
PodSpec.containers The pod's containers: at least one, each with a unique name.
PodSpec.dnsConfig Name servers, search domains and options, merged with those of dnsPolicy.
PodSpec.dnsPolicy Which resolver the pod uses: cluster DNS first, the node's, or only dnsConfig.
PodSpec.ephemeralContainers Containers added to a running pod for debugging; see kubectl debug.
PodSpec.hostAliases Additional entries for /etc/hosts.
PodSpec.hostNetwork Use the node's network namespace.
PodSpec.hostname The pod's host name; the pod's name by default.
PodSpec.imagePullSecrets Secrets of this namespace with credentials for image registries.
PodSpec.initContainers Containers that run in order before the others start; with restartPolicy Always they keep running as sidecars.
PodSpec.nodeName The node that the pod is bound to; set by the scheduler.
PodSpec.nodeSelector Labels that a node must have to run the pod.
PodSpec.priorityClassName Name of the PriorityClass that sets the pod's priority.
PodSpec.restartPolicy When containers are restarted after they exit: always, on failure, or never.
PodSpec.schedulerName The scheduler that chooses the node.
PodSpec.securityContext Users, groups and kernel settings for all containers.
PodSpec.serviceAccountName The ServiceAccount that the pod runs as.
PodSpec.terminationGracePeriodSeconds Seconds between the stop signal and SIGKILL; 30 by default.
PodSpec.tolerations Node taints that the pod tolerates.
PodSpec.topologySpreadConstraints How evenly pods are spread over zones, nodes or other domains.
PodSpec.volumes Volumes that the containers can mount.
PodSpec.evictionResponders The controllers that may answer a request to evict the pod.
EvictionResponder.name The name of the controller, with its domain.
EvictionResponder.priority The place of the controller in the order in which they are asked.
PodStatus.volumeHealth What the CSI drivers report of the health of the pod's volumes.
PodVolumeHealth.name The name of the volume in the pod.
PodVolumeHealth.healthConditions What is wrong with the volume on this node.
PodVolumeHealth.lastTransitionTime When these conditions last changed.
PersistentVolumeClaimStatus.healthStatus What the CSI driver reports of the health of the claim's volume.
VolumeHealthStatus.healthConditions What is wrong with the volume.
VolumeHealthStatus.lastTransitionTime When these conditions last changed.
VolumeHealthCondition.status The kind of the problem.
VolumeHealthCondition.reason The cause, as one word for programs.
VolumeHealthCondition.message The cause, for people.
ConfigMapVolumeSource.defaultUser The user ID that owns the volume's files, unless an item names another.
DownwardAPIVolumeSource.defaultUser The user ID that owns the volume's files, unless an item names another.
ProjectedVolumeSource.defaultUser The user ID that owns the volume's files, unless an item names another.
SecretVolumeSource.defaultUser The user ID that owns the volume's files, unless an item names another.
KeyToPath.user The user ID that owns this file.
DownwardAPIVolumeFile.user The user ID that owns this file.
ServiceAccountTokenProjection.user The user ID that owns the token's file.
EmptyDirVolumeSource.mode The permission bits of the directory.
VolumeMount.bindMountOptions Further options of the bind mount, such as noexec.
NodeSystemInfo.runningInUserNamespace Whether the node's components run in a user namespace.
PodStatus.conditions The pod's conditions, such as PodScheduled, Initialized and Ready.
PodStatus.phase A summary of where the pod is in its lifecycle.
PodStatus.podIP The pod's IP address.
Container A container to run in a pod.
Container.args Arguments of the entrypoint; the image's CMD by default.
Container.command Replaces the image's ENTRYPOINT. It is not run in a shell.
Container.env Environment variables.
Container.envFrom ConfigMaps and Secrets whose entries all become environment variables.
Container.image The image reference, including the registry unless it is the default one.
Container.imagePullPolicy When the image is pulled: always, never, or if the node does not have it.
Container.lifecycle Hooks that run right after the container starts and before it is stopped.
Container.livenessProbe A probe whose failure restarts the container.
Container.name The container's name in its pod.
Container.ports Ports that the container listens on. Services and probes can refer to them by name.
Container.readinessProbe A probe that decides whether the pod receives traffic from Services.
Container.resources The container's resource requests and limits.
Container.securityContext Security settings of the container; they override the pod's.
Container.startupProbe A probe that must succeed once before the other probes start.
Container.volumeMounts Where the pod's volumes are mounted in the container.
Container.workingDir The container's working directory.
ContainerPort.containerPort The port's number.
ContainerPort.protocol UDP, TCP or SCTP; TCP by default.
ResourceRequirements.limits The maximum amount of each resource.
ResourceRequirements.requests The amount of each resource that is reserved on the node; the limits by default.
Probe.failureThreshold Consecutive failures after which the probe has failed; 3 by default.
Probe.initialDelaySeconds Seconds to wait after the container's start.
Probe.periodSeconds Seconds between probes; 10 by default.
Probe.timeoutSeconds Seconds after which a probe times out; 1 by default.
Deployment Keeps a number of identical pods running, and rolls out changes to their template.
DeploymentSpec.minReadySeconds Seconds that a new pod must stay ready before it counts as available.
DeploymentSpec.paused While set, changes to the template are not rolled out.
DeploymentSpec.progressDeadlineSeconds Seconds without progress after which a rollout is reported as failed; 600 by default.
DeploymentSpec.replicas The desired number of pods; 1 by default.
DeploymentSpec.revisionHistoryLimit How many old ReplicaSets are kept for rollback; 10 by default.
DeploymentSpec.selector Selects the Deployment's pods. It must match the template's labels and is immutable.
DeploymentSpec.strategy How pods are replaced.
DeploymentSpec.template The template from which pods are created.
DeploymentStrategy.type Replace pods gradually, or terminate all before creating new ones.
RollingUpdateDeployment.maxSurge How many pods above the desired number may exist during an update; a number or a percentage.
RollingUpdateDeployment.maxUnavailable How many of the desired pods may be unavailable during an update; a number or a percentage.
ReplicaSet Keeps a number of identical pods running. Usually created by a Deployment.
StatefulSet Keeps numbered pods running, each with a stable name and stable volumes.
StatefulSetSpec.serviceName The headless Service that provides the pods' DNS names.
StatefulSetSpec.volumeClaimTemplates Claims that are created for each pod and reused by its replacement.
DaemonSet Runs one pod on every eligible node.
Job Runs pods until enough of them have succeeded.
JobSpec.backoffLimit Retries after which the Job fails; 6 by default.
JobSpec.completions How many pods must succeed.
JobSpec.parallelism How many pods run at one time.
JobSpec.ttlSecondsAfterFinished Seconds after finishing at which the Job is deleted; never by default.
CronJob Creates Jobs on a schedule.
CronJobSpec.schedule When to start, as five fields of cron: minute, hour, day of the month, month, day of the week.
CronJobSpec.suspend While set, no Jobs are started.
Service One address and name for a changing set of pods.
ServiceSpec.clusterIP The Service's IP address, allocated by the server. None makes the Service headless.
ServiceSpec.externalName The DNS name that an ExternalName Service is an alias for.
ServiceSpec.ports The ports that the Service exposes.
ServiceSpec.selector Labels of the pods that receive the Service's traffic.
ServiceSpec.sessionAffinity Whether a client's connections all go to the same pod.
ServiceSpec.type How the Service is exposed: inside the cluster, on node ports, by a load balancer, or as a DNS alias.
ServicePort.nodePort The port on every node; allocated by the server unless set.
ServicePort.port The port of the Service.
ServicePort.targetPort Number or name of the port on the pods; the same as port by default.
Ingress Routes external HTTP requests to Services, by host and path.
IngressSpec.ingressClassName The IngressClass whose controller implements this Ingress.
IngressSpec.rules Routes from hosts and paths to backends.
IngressSpec.tls Secrets with the certificates of hosts.
NetworkPolicy Restricts the incoming and outgoing traffic of a set of pods.
ConfigMap Settings as keys and values, for environment variables, arguments or files.
ConfigMap.data Values that are text.
ConfigMap.immutable When set, the data can no longer be changed.
Secret Holds sensitive data, such as passwords and keys.
Secret.data Values in base64.
Secret.stringData Values as plain text, for writing; they are stored in data.
Secret.type The Secret's purpose, which determines the required keys.
Namespace A scope for names. Deleting a namespace deletes its objects.
Node A machine that runs pods.
NodeSpec.taints Taints repel pods that do not tolerate them.
NodeSpec.unschedulable When set, no new pods are scheduled to the node; see kubectl cordon.
PersistentVolume A piece of storage in the cluster.
PersistentVolumeClaim A request for storage, bound to a PersistentVolume.
PersistentVolumeClaimSpec.accessModes How the volume may be mounted: by one node or pod, or by many.
PersistentVolumeClaimSpec.resources The minimum size of the volume.
PersistentVolumeClaimSpec.storageClassName The StorageClass of the volume; the default class if absent.
StorageClass Describes how volumes are provisioned dynamically.
ServiceAccount An identity for processes that run in pods.
Role Permissions within one namespace.
ClusterRole Permissions on cluster-scoped resources, or in any namespace where it is bound.
RoleBinding Grants a Role or ClusterRole to subjects within one namespace.
ClusterRoleBinding Grants a ClusterRole to subjects in the whole cluster.
PolicyRule.apiGroups Groups of the resources; "" is the core group.
PolicyRule.resources Names of resources, such as pods or pods/log; * for all.
PolicyRule.verbs The allowed verbs: get, list, watch, create, update, patch, delete; * for all.
HorizontalPodAutoscaler Scales a workload's replicas by its metrics.
PodDisruptionBudget Limits how many pods of an application may be down at once because of evictions.
ResourceQuota Limits what a namespace uses in total.
LimitRange Limits and defaults for single objects of a namespace.
PriorityClass Maps a name to a pod priority.
Lease A lock with an expiry, used for leader election and node heartbeats.
Event Something that happened to an object. Kept for an hour.
ObjectMeta.annotations Arbitrary metadata for users and tools. Selectors cannot match it.
ObjectMeta.creationTimestamp CreationTimestamp is a timestamp: when the server created the object.
ObjectMeta.finalizers Keys that must all be removed before a deleted object disappears.
ObjectMeta.generateName A prefix from which the server generates a unique name.
ObjectMeta.labels Keys and values by which objects are selected and grouped.
ObjectMeta.name The object's name, unique among those of its kind and namespace.
ObjectMeta.namespace The object's namespace; default if absent.
ObjectMeta.ownerReferences The object's owners. It is garbage collected when all of them are deleted.
ObjectMeta.resourceVersion Changes with every write. An update that sends a stale one fails with a conflict.
ObjectMeta.uid Distinguishes the object from all others, including earlier ones with the same name.
`;

/** Fields that mean the same in every kind. Client tests match the beginning of upstream's texts, so keep those. */
const common: Readonly<Record<string, string>> = {
  apiVersion: 'APIVersion defines group and version of the kind, as apps/v1.',
  kind: 'Name of the kind.',
  metadata: "Standard object's metadata: name, namespace, labels and so on.",
  spec: 'The desired state.',
  status: 'The observed state, written by the cluster.',
};

let byName: ReadonlyMap<string, string> | undefined;

/**
 * @param definition the full name, such as `io.k8s.api.core.v1.PodSpec`
 * @param field omit it to describe the definition itself
 * @param ofKind whether the definition is a top-level kind
 */
export function descriptionOf(definition: string, field?: string, ofKind = false): string | undefined {
  const type = definition.slice(definition.lastIndexOf('.') + 1);
  const own = table().get(field === undefined ? type : `${type}.${field}`);
  return own ?? (ofKind && field !== undefined ? common[field] : undefined);
}

/** Every `Type` and `Type.field` that has a description. */
export function describedNames(): readonly string[] {
  return [...table().keys()];
}

function table(): ReadonlyMap<string, string> {
  byName ??= new Map(texts.trim().split('\n').map(entry));
  return byName;
}

function entry(line: string): [string, string] {
  const end = line.indexOf(' ');
  return [line.slice(0, end), line.slice(end + 1)];
}
