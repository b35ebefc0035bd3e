// Upstream: k8s.io/kubectl/pkg/describe/describe.go.
import { describeBinding, describeRole } from './access.ts';
import { describeAutoscaler } from './autoscaler.ts';
import {
  describeConfigMap,
  describeEndpointSlice,
  describeNamespace,
  describeSecret,
  describeService,
  describeServiceAccount,
} from './cluster.ts';
import type { Describer } from './describer.ts';
import { describeLimitRange, describeQuota } from './limits.ts';
import {
  describeEndpoints,
  describeIngress,
  describeIngressClass,
  describeIpAddress,
  describeServiceCidr,
} from './network.ts';
import { describeNetworkPolicy } from './network-policy.ts';
import { describeNode } from './node.ts';
import { describePod } from './pod.ts';
import { describeDisruptionBudget, describePriorityClass } from './policies.ts';
import { describeSigningRequest } from './signing-request.ts';
import {
  describeAttributesClass,
  describeClaim,
  describeCsiNode,
  describeStorageClass,
  describeVolume,
} from './storage.ts';
import {
  describeCronJob,
  describeDaemonSet,
  describeDeployment,
  describeJob,
  describeReplicaSet,
  describeReplicationController,
  describeStatefulSet,
} from './workloads.ts';

/** The keys have the form `plural.group`. Other resources use the generic describer. */
export const describers: Readonly<Record<string, Describer>> = {
  pods: describePod as Describer,
  nodes: describeNode as Describer,
  services: describeService as Describer,
  configmaps: describeConfigMap as Describer,
  secrets: describeSecret as Describer,
  namespaces: describeNamespace as Describer,
  serviceaccounts: describeServiceAccount as Describer,
  resourcequotas: describeQuota as Describer,
  limitranges: describeLimitRange as Describer,
  replicationcontrollers: describeReplicationController as Describer,
  endpoints: describeEndpoints as Describer,
  persistentvolumes: describeVolume as Describer,
  persistentvolumeclaims: describeClaim as Describer,
  'ingresses.networking.k8s.io': describeIngress as Describer,
  'ingressclasses.networking.k8s.io': describeIngressClass as Describer,
  'networkpolicies.networking.k8s.io': describeNetworkPolicy as Describer,
  'servicecidrs.networking.k8s.io': describeServiceCidr as Describer,
  'ipaddresses.networking.k8s.io': describeIpAddress as Describer,
  'storageclasses.storage.k8s.io': describeStorageClass as Describer,
  'volumeattributesclasses.storage.k8s.io': describeAttributesClass as Describer,
  'csinodes.storage.k8s.io': describeCsiNode as Describer,
  'certificatesigningrequests.certificates.k8s.io': describeSigningRequest as Describer,
  'poddisruptionbudgets.policy': describeDisruptionBudget as Describer,
  'horizontalpodautoscalers.autoscaling': describeAutoscaler as Describer,
  'priorityclasses.scheduling.k8s.io': describePriorityClass as Describer,
  'endpointslices.discovery.k8s.io': describeEndpointSlice as Describer,
  'deployments.apps': describeDeployment as Describer,
  'replicasets.apps': describeReplicaSet as Describer,
  'daemonsets.apps': describeDaemonSet as Describer,
  'statefulsets.apps': describeStatefulSet as Describer,
  'jobs.batch': describeJob as Describer,
  'cronjobs.batch': describeCronJob as Describer,
  'roles.rbac.authorization.k8s.io': describeRole as Describer,
  'clusterroles.rbac.authorization.k8s.io': describeRole as Describer,
  'rolebindings.rbac.authorization.k8s.io': describeBinding as Describer,
  'clusterrolebindings.rbac.authorization.k8s.io': describeBinding as Describer,
};

/** Resources for which kubectl prints no Events section. */
export const withoutEvents: ReadonlySet<string> = new Set([
  'secrets',
  'namespaces',
  'resourcequotas',
  'limitranges',
  'networkpolicies.networking.k8s.io',
  'roles.rbac.authorization.k8s.io',
  'clusterroles.rbac.authorization.k8s.io',
  'rolebindings.rbac.authorization.k8s.io',
  'clusterrolebindings.rbac.authorization.k8s.io',
]);
