- reason: The items of a list are the cached encodings, which have kind and apiVersion.
  entries:
    - suite: stories
      cases:
        - pages
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ConfigMap
        - at: body.items[].apiVersion
          official: <absent>
          wherry: v1
    - suite: collections
      cases:
        - '*'
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: v1
    - suite: collections
      cases:
        - all configmaps
        - selectors
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ConfigMap
    - suite: collections
      cases:
        - all secrets
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Secret
    - suite: collections
      cases:
        - all services
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Service
    - suite: lifecycle
      cases:
        - CSIDriver oracle-full
        - CSINode oracle-full
        - CSIStorageCapacity full
        - StorageClass oracle-full
        - VolumeAttachment oracle-full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: storage.k8s.io/v1
    - suite: lifecycle
      cases:
        - CSIDriver oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: CSIDriver
    - suite: lifecycle
      cases:
        - CSINode oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: CSINode
    - suite: lifecycle
      cases:
        - CSIStorageCapacity full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: CSIStorageCapacity
    - suite: lifecycle
      cases:
        - CertificateSigningRequest oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: CertificateSigningRequest
        - at: body.items[].apiVersion
          official: <absent>
          wherry: certificates.k8s.io/v1
    - suite: lifecycle
      cases:
        - ClusterRole oracle-full
        - ClusterRoleBinding oracle-full
        - Role full
        - RoleBinding full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: rbac.authorization.k8s.io/v1
    - suite: lifecycle
      cases:
        - ClusterRole oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ClusterRole
    - suite: lifecycle
      cases:
        - ClusterRoleBinding oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ClusterRoleBinding
    - suite: lifecycle
      cases:
        - ClusterTrustBundle oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ClusterTrustBundle
        - at: body.items[].apiVersion
          official: <absent>
          wherry: certificates.k8s.io/v1beta1
    - suite: lifecycle
      cases:
        - ConfigMap full
        - Endpoints no-service
        - Event full
        - LimitRange full
        - Namespace oracle-full
        - Node oracle-full
        - PersistentVolume *
        - PersistentVolumeClaim full
        - Pod *
        - PodTemplate full
        - ReplicationController full
        - ResourceQuota full
        - Secret *
        - Service *
        - ServiceAccount full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: v1
    - suite: lifecycle
      cases:
        - ConfigMap full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ConfigMap
    - suite: lifecycle
      cases:
        - ControllerRevision full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ControllerRevision
    - suite: lifecycle
      cases:
        - ControllerRevision full
        - DaemonSet full
        - Deployment full
        - Deployment recreate
        - ReplicaSet full
        - StatefulSet full
        - StatefulSet on-delete
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: apps/v1
    - suite: lifecycle
      cases:
        - CronJob full
        - Job full
        - Job least
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: batch/v1
    - suite: lifecycle
      cases:
        - CronJob full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: CronJob
    - suite: lifecycle
      cases:
        - DaemonSet full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: DaemonSet
    - suite: lifecycle
      cases:
        - Deployment full
        - Deployment recreate
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Deployment
    - suite: lifecycle
      cases:
        - DeviceClass oracle-full
        - ResourceClaim full
        - ResourceClaimTemplate full
        - ResourceSlice oracle-full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: resource.k8s.io/v1
    - suite: lifecycle
      cases:
        - DeviceClass oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: DeviceClass
    - suite: lifecycle
      cases:
        - DeviceTaintRule oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: DeviceTaintRule
        - at: body.items[].apiVersion
          official: <absent>
          wherry: resource.k8s.io/v1alpha3
    - suite: lifecycle
      cases:
        - EndpointSlice full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: EndpointSlice
        - at: body.items[].apiVersion
          official: <absent>
          wherry: discovery.k8s.io/v1
    - suite: lifecycle
      cases:
        - Endpoints no-service
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Endpoints
    - suite: lifecycle
      cases:
        - Event full
        - Event new
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Event
    - suite: lifecycle
      cases:
        - Event new
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: events.k8s.io/v1
    - suite: lifecycle
      cases:
        - HorizontalPodAutoscaler full
        - HorizontalPodAutoscaler old
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: HorizontalPodAutoscaler
    - suite: lifecycle
      cases:
        - HorizontalPodAutoscaler full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: autoscaling/v2
    - suite: lifecycle
      cases:
        - HorizontalPodAutoscaler old
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: autoscaling/v1
    - suite: lifecycle
      cases:
        - IPAddress 10.96.99.99
        - Ingress full
        - IngressClass oracle-full
        - NetworkPolicy full
        - ServiceCIDR oracle-full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: networking.k8s.io/v1
    - suite: lifecycle
      cases:
        - IPAddress 10.96.99.99
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: IPAddress
    - suite: lifecycle
      cases:
        - Ingress full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Ingress
    - suite: lifecycle
      cases:
        - IngressClass oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: IngressClass
    - suite: lifecycle
      cases:
        - Job full
        - Job least
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Job
    - suite: lifecycle
      cases:
        - Lease full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Lease
        - at: body.items[].apiVersion
          official: <absent>
          wherry: coordination.k8s.io/v1
    - suite: lifecycle
      cases:
        - LeaseCandidate oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: LeaseCandidate
        - at: body.items[].apiVersion
          official: <absent>
          wherry: coordination.k8s.io/v1beta1
    - suite: lifecycle
      cases:
        - LimitRange full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: LimitRange
    - suite: lifecycle
      cases:
        - MutatingAdmissionPolicy oracle-full
        - MutatingAdmissionPolicyBinding oracle-full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: admissionregistration.k8s.io/v1beta1
    - suite: lifecycle
      cases:
        - MutatingAdmissionPolicy oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: MutatingAdmissionPolicy
    - suite: lifecycle
      cases:
        - MutatingAdmissionPolicyBinding oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: MutatingAdmissionPolicyBinding
    - suite: lifecycle
      cases:
        - MutatingWebhookConfiguration oracle-full
        - ValidatingAdmissionPolicy oracle-full
        - ValidatingAdmissionPolicyBinding oracle-full
        - ValidatingWebhookConfiguration oracle-full
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: admissionregistration.k8s.io/v1
    - suite: lifecycle
      cases:
        - MutatingWebhookConfiguration oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: MutatingWebhookConfiguration
    - suite: lifecycle
      cases:
        - Namespace oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Namespace
    - suite: lifecycle
      cases:
        - NetworkPolicy full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: NetworkPolicy
    - suite: lifecycle
      cases:
        - Node oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Node
    - suite: lifecycle
      cases:
        - PersistentVolume *
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: PersistentVolume
    - suite: lifecycle
      cases:
        - PersistentVolumeClaim full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: PersistentVolumeClaim
    - suite: lifecycle
      cases:
        - Pod *
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Pod
    - suite: lifecycle
      cases:
        - PodDisruptionBudget full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: PodDisruptionBudget
        - at: body.items[].apiVersion
          official: <absent>
          wherry: policy/v1
    - suite: lifecycle
      cases:
        - PodTemplate full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: PodTemplate
    - suite: lifecycle
      cases:
        - PriorityClass oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: PriorityClass
        - at: body.items[].apiVersion
          official: <absent>
          wherry: scheduling.k8s.io/v1
    - suite: lifecycle
      cases:
        - ReplicaSet full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ReplicaSet
    - suite: lifecycle
      cases:
        - ReplicationController full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ReplicationController
    - suite: lifecycle
      cases:
        - ResourceClaim full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ResourceClaim
    - suite: lifecycle
      cases:
        - ResourceClaimTemplate full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ResourceClaimTemplate
    - suite: lifecycle
      cases:
        - ResourceQuota full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ResourceQuota
    - suite: lifecycle
      cases:
        - ResourceSlice oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ResourceSlice
    - suite: lifecycle
      cases:
        - Role full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Role
    - suite: lifecycle
      cases:
        - RoleBinding full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: RoleBinding
    - suite: lifecycle
      cases:
        - RuntimeClass oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: RuntimeClass
        - at: body.items[].apiVersion
          official: <absent>
          wherry: node.k8s.io/v1
    - suite: lifecycle
      cases:
        - Secret *
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Secret
    - suite: lifecycle
      cases:
        - Service *
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Service
    - suite: lifecycle
      cases:
        - ServiceAccount full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ServiceAccount
    - suite: lifecycle
      cases:
        - ServiceCIDR oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ServiceCIDR
    - suite: lifecycle
      cases:
        - StatefulSet full
        - StatefulSet on-delete
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: StatefulSet
    - suite: lifecycle
      cases:
        - StorageClass oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: StorageClass
    - suite: lifecycle
      cases:
        - ValidatingAdmissionPolicy oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ValidatingAdmissionPolicy
    - suite: lifecycle
      cases:
        - ValidatingAdmissionPolicyBinding oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ValidatingAdmissionPolicyBinding
    - suite: lifecycle
      cases:
        - ValidatingWebhookConfiguration oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ValidatingWebhookConfiguration
    - suite: lifecycle
      cases:
        - VolumeAttachment oracle-full
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: VolumeAttachment
    - suite: versions
      cases:
        - ClusterTrustBundle oracle-full in certificates.k8s.io/v1alpha1
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ClusterTrustBundle
        - at: body.items[].apiVersion
          official: <absent>
          wherry: certificates.k8s.io/v1alpha1
    - suite: versions
      cases:
        - DeviceClass oracle-full in resource.k8s.io/v1beta1
        - DeviceClass oracle-full in resource.k8s.io/v1beta2
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: DeviceClass
    - suite: versions
      cases:
        - DeviceClass oracle-full in resource.k8s.io/v1beta1
        - ResourceClaim full in resource.k8s.io/v1beta1
        - ResourceClaimTemplate full in resource.k8s.io/v1beta1
        - ResourceSlice oracle-full in resource.k8s.io/v1beta1
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: resource.k8s.io/v1beta1
    - suite: versions
      cases:
        - DeviceClass oracle-full in resource.k8s.io/v1beta2
        - ResourceClaim full in resource.k8s.io/v1beta2
        - ResourceClaimTemplate full in resource.k8s.io/v1beta2
        - ResourceSlice oracle-full in resource.k8s.io/v1beta2
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: resource.k8s.io/v1beta2
    - suite: versions
      cases:
        - Event full in events.k8s.io/v1
        - Event new in v1
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: Event
    - suite: versions
      cases:
        - Event full in events.k8s.io/v1
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: events.k8s.io/v1
    - suite: versions
      cases:
        - Event new in v1
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: v1
    - suite: versions
      cases:
        - HorizontalPodAutoscaler full in autoscaling/v1
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: autoscaling/v1
    - suite: versions
      cases:
        - HorizontalPodAutoscaler full in autoscaling/v1
        - HorizontalPodAutoscaler old in autoscaling/v2
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: HorizontalPodAutoscaler
    - suite: versions
      cases:
        - HorizontalPodAutoscaler old in autoscaling/v2
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: autoscaling/v2
    - suite: versions
      cases:
        - LeaseCandidate oracle-full in coordination.k8s.io/v1alpha2
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: LeaseCandidate
        - at: body.items[].apiVersion
          official: <absent>
          wherry: coordination.k8s.io/v1alpha2
    - suite: versions
      cases:
        - MutatingAdmissionPolicy oracle-full in admissionregistration.k8s.io/v1alpha1
        - MutatingAdmissionPolicyBinding oracle-full in admissionregistration.k8s.io/v1alpha1
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: admissionregistration.k8s.io/v1alpha1
    - suite: versions
      cases:
        - MutatingAdmissionPolicy oracle-full in admissionregistration.k8s.io/v1alpha1
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: MutatingAdmissionPolicy
    - suite: versions
      cases:
        - MutatingAdmissionPolicyBinding oracle-full in admissionregistration.k8s.io/v1alpha1
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: MutatingAdmissionPolicyBinding
    - suite: versions
      cases:
        - ResourceClaim full in resource.k8s.io/v1beta1
        - ResourceClaim full in resource.k8s.io/v1beta2
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ResourceClaim
    - suite: versions
      cases:
        - ResourceClaimTemplate full in resource.k8s.io/v1beta1
        - ResourceClaimTemplate full in resource.k8s.io/v1beta2
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ResourceClaimTemplate
    - suite: versions
      cases:
        - ResourceSlice oracle-full in resource.k8s.io/v1beta1
        - ResourceSlice oracle-full in resource.k8s.io/v1beta2
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ResourceSlice
    - suite: versions
      cases:
        - ServiceCIDR oracle-full in networking.k8s.io/v1beta1
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: ServiceCIDR
        - at: body.items[].apiVersion
          official: <absent>
          wherry: networking.k8s.io/v1beta1
    - suite: versions
      cases:
        - VolumeAttributesClass oracle-full in storage.k8s.io/v1alpha1
        - VolumeAttributesClass oracle-full in storage.k8s.io/v1beta1
      differences:
        - at: body.items[].kind
          official: <absent>
          wherry: VolumeAttributesClass
    - suite: versions
      cases:
        - VolumeAttributesClass oracle-full in storage.k8s.io/v1alpha1
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: storage.k8s.io/v1alpha1
    - suite: versions
      cases:
        - VolumeAttributesClass oracle-full in storage.k8s.io/v1beta1
      differences:
        - at: body.items[].apiVersion
          official: <absent>
          wherry: storage.k8s.io/v1beta1
