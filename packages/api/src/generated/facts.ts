// Generated from the official OpenAPI document by `npm run generate`. Do not edit.

/** The format is described in packages/api/generate/facts.ts. */
export const factsText = `=io.k8s.api.admissionregistration.v1 admissionregistration.k8s.io v1
AuditAnnotation|key! s z w|valueExpression! s z w
ExpressionWarning|fieldRef! s z w|warning! s z w
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#8 latomic|matchPolicy s|namespaceSelector #743|objectSelector #743|resourceRules []#8 latomic
MutatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #26 z w|failurePolicy s|matchConditions []#3 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #743|objectSelector #743|reinvocationPolicy s|rules []#11 latomic|sideEffects! s|timeoutSeconds i
MutatingWebhookConfiguration@|apiVersion s|kind s|metadata #748 z w|webhooks []#5 lmap kname mname smerge
MutatingWebhookConfigurationList@|apiVersion s|items! []#6 w|kind s|metadata #745 z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #743
RuleWithOperations|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resources []s latomic|scope s
ServiceReference|name! s z w|namespace! s z w|path s|port i
TypeChecking|expressionWarnings []#2 latomic
ValidatingAdmissionPolicy@|apiVersion s|kind s|metadata #748 z w|spec #19 z w|status #20 z w
ValidatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #748 z w|spec #17 z w
ValidatingAdmissionPolicyBindingList@|apiVersion s|items! []#15 w|kind s|metadata #745 z w
ValidatingAdmissionPolicyBindingSpec|matchResources #4|paramRef #10|policyName s o|validationActions []s lset
ValidatingAdmissionPolicyList@|apiVersion s|items! []#14 w|kind s|metadata #745 z w
ValidatingAdmissionPolicySpec|auditAnnotations []#1 latomic|failurePolicy s|matchConditions []#3 lmap kname mname smerge|matchConstraints #4|paramKind #9|validations []#24 latomic|variables []#25 lmap kname mname smerge
ValidatingAdmissionPolicyStatus|conditions []#738 lmap ktype|observedGeneration l o|typeChecking #13
ValidatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #26 z w|failurePolicy s|matchConditions []#3 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #743|objectSelector #743|rules []#11 latomic|sideEffects! s|timeoutSeconds i
ValidatingWebhookConfiguration@|apiVersion s|kind s|metadata #748 z w|webhooks []#21 lmap kname mname smerge
ValidatingWebhookConfigurationList@|apiVersion s|items! []#22 w|kind s|metadata #745 z w
Validation|expression! s z w|message s o|messageExpression s o|reason s
Variable aatomic|expression! s z w|name! s z w
WebhookClientConfig|caBundle y o|service #12|url s
=io.k8s.api.admissionregistration.v1alpha1 admissionregistration.k8s.io v1alpha1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#39 latomic|matchPolicy s|namespaceSelector #743|objectSelector #743|resourceRules []#39 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #748 z w|spec #37 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #748 z w|spec #35 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#33 w|kind s|metadata #745 z w
MutatingAdmissionPolicyBindingSpec|matchResources #31|paramRef #41|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#32 w|kind s|metadata #745 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#30 lmap kname mname smerge|matchConstraints #31|mutations []#38 latomic|paramKind #40|reinvocationPolicy s o|variables []#42 latomic
Mutation|applyConfiguration #28|jsonPatch #29|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #743
Variable|expression! s z w|name! s z w
=io.k8s.api.admissionregistration.v1beta1 admissionregistration.k8s.io v1beta1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#55 latomic|matchPolicy s|namespaceSelector #743|objectSelector #743|resourceRules []#55 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #748 z w|spec #53 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #748 z w|spec #51 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#49 w|kind s|metadata #745 z w
MutatingAdmissionPolicyBindingSpec|matchResources #47|paramRef #57|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#48 w|kind s|metadata #745 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#46 lmap kname mname smerge|matchConstraints #47|mutations []#54 latomic|paramKind #56|reinvocationPolicy s o|variables []#58 latomic
Mutation|applyConfiguration #44|jsonPatch #45|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #743
Variable aatomic|expression! s z w|name! s z w
=io.k8s.api.apiserverinternal.v1alpha1 internal.apiserver.k8s.io v1alpha1
ServerStorageVersion|apiServerID s o|decodableVersions []s lset|encodingVersion s o|servedVersions []s lset
StorageVersion@|apiVersion s|kind s|metadata #748 z w|spec! #64 z w|status! #65 z w
StorageVersionCondition|lastTransitionTime t w|message! s o|observedGeneration l o|reason! s z w|status! s z w|type! s z w
StorageVersionList@|apiVersion s|items! []#61 w|kind s|metadata #745 z w
StorageVersionSpec
StorageVersionStatus|commonEncodingVersion s|conditions []#62 lmap ktype|storageVersions []#60 lmap kapiServerID
=io.k8s.api.apps.v1 apps v1
ControllerRevision@|apiVersion s|data o w|kind s|metadata #748 z w|revision! l z w
ControllerRevisionList@|apiVersion s|items! []#67 w|kind s|metadata #745 z w
DaemonSet@|apiVersion s|kind s|metadata #748 z w|spec #72 z w|status #73 z w
DaemonSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
DaemonSetList@|apiVersion s|items! []#69 w|kind s|metadata #745 z w
DaemonSetSpec|minReadySeconds i o|revisionHistoryLimit i|selector! #743|template! #357 z w|updateStrategy #74 z w
DaemonSetStatus|collisionCount i|conditions []#70 lmap ktype mtype smerge|currentNumberScheduled! i z w|desiredNumberScheduled! i z w|numberAvailable i o|numberMisscheduled! i z w|numberReady! i z w|numberUnavailable i o|observedGeneration l o|updatedNumberScheduled i o
DaemonSetUpdateStrategy|rollingUpdate #86|type s o
Deployment@|apiVersion s|kind s|metadata #748 z w|spec #78 z w|status #79 z w
DeploymentCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
DeploymentList@|apiVersion s|items! []#75 w|kind s|metadata #745 z w
DeploymentSpec|minReadySeconds i o|paused b o|progressDeadlineSeconds i|replicas i|revisionHistoryLimit i|selector! #743|strategy #80 sretainKeys z w|template! #357 z w
DeploymentStatus|availableReplicas i o|collisionCount i|conditions []#76 lmap ktype mtype smerge|observedGeneration l o|readyReplicas i o|replicas i o|terminatingReplicas i|unavailableReplicas i o|updatedReplicas i o
DeploymentStrategy|rollingUpdate #87|type s o
ReplicaSet@|apiVersion s|kind s|metadata #748 z w|spec #84 z w|status #85 z w
ReplicaSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
ReplicaSetList@|apiVersion s|items! []#81 w|kind s|metadata #745 z w
ReplicaSetSpec|minReadySeconds i o|replicas i|selector! #743|template #357 z w
ReplicaSetStatus|availableReplicas i o|conditions []#82 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w|terminatingReplicas i
RollingUpdateDaemonSet|maxSurge x|maxUnavailable x
RollingUpdateDeployment|maxSurge x|maxUnavailable x
RollingUpdateStatefulSetStrategy|maxUnavailable x|partition i
StatefulSet@|apiVersion s|kind s|metadata #748 z w|spec #94 z w|status #95 z w
StatefulSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
StatefulSetList@|apiVersion s|items! []#89 w|kind s|metadata #745 z w
StatefulSetOrdinals|start i w
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted s o|whenScaled s o
StatefulSetSpec|minReadySeconds i o|ordinals #92|persistentVolumeClaimRetentionPolicy #93|podManagementPolicy s o|replicas i|revisionHistoryLimit i|selector! #743|serviceName s w|template! #357 z w|updateStrategy #96 z w|volumeClaimTemplates []#325 latomic
StatefulSetStatus|availableReplicas i w|collisionCount i|conditions []#90 lmap ktype mtype smerge|currentReplicas i o|currentRevision s o|observedGeneration l o|readyReplicas i o|replicas! i z w|updateRevision s o|updatedReplicas i o
StatefulSetUpdateStrategy|rollingUpdate #88|type s o
=io.k8s.api.authentication.v1 authentication.k8s.io v1
BoundObjectReference|apiVersion s o|kind s o|name s o|uid s o
SelfSubjectReview@|apiVersion s|kind s|metadata #748 z w|status #100 z w
SelfSubjectReviewStatus|userInfo #107 z w
TokenRequest@|apiVersion s|kind s|metadata #748 z w|spec! #102 z w|status #103 z w
TokenRequestSpec|audiences! []s latomic w|boundObjectRef #98|expirationSeconds l
TokenRequestStatus|expirationTimestamp! t w|token! s z w
TokenReview@|apiVersion s|kind s|metadata #748 z w|spec! #105 z w|status #106 z w
TokenReviewSpec|audiences []s latomic|token s o
TokenReviewStatus|audiences []s latomic|authenticated b o|error s o|user #107 z w
UserInfo|extra {}[]s|groups []s latomic|uid s o|username s o
=io.k8s.api.authorization.v1 authorization.k8s.io v1
FieldSelectorAttributes|rawSelector s o|requirements []#740 latomic
LabelSelectorAttributes|rawSelector s o|requirements []#744 latomic
LocalSubjectAccessReview@|apiVersion s|kind s|metadata #748 z w|spec! #121 z w|status #122 z w
NonResourceAttributes|path s o|verb s o
NonResourceRule|nonResourceURLs []s latomic|verbs! []s latomic w
ResourceAttributes|fieldSelector #109|group s o|labelSelector #110|name s o|namespace s o|resource s o|subresource s o|verb s o|version s o
ResourceRule|apiGroups []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
SelfSubjectAccessReview@|apiVersion s|kind s|metadata #748 z w|spec! #117 z w|status #122 z w
SelfSubjectAccessReviewSpec|nonResourceAttributes #112|resourceAttributes #114
SelfSubjectRulesReview@|apiVersion s|kind s|metadata #748 z w|spec! #119 z w|status #123 z w
SelfSubjectRulesReviewSpec|namespace s o
SubjectAccessReview@|apiVersion s|kind s|metadata #748 z w|spec! #121 z w|status #122 z w
SubjectAccessReviewSpec|extra {}[]s|groups []s latomic|nonResourceAttributes #112|resourceAttributes #114|uid s o|user s o
SubjectAccessReviewStatus|allowed! b z w|denied b o|evaluationError s o|reason s o
SubjectRulesReviewStatus|evaluationError s o|incomplete! b z w|nonResourceRules! []#113 latomic w|resourceRules! []#115 latomic w
=io.k8s.api.autoscaling.v1 autoscaling v1
CrossVersionObjectReference aatomic|apiVersion s o|kind! s z w|name! s z w
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #748 z w|spec #128 z w|status #129 z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#126 w|kind s|metadata #745 z w
HorizontalPodAutoscalerSpec|maxReplicas! i z w|minReplicas i|scaleTargetRef! #125 z w|targetCPUUtilizationPercentage i
HorizontalPodAutoscalerStatus|currentCPUUtilizationPercentage i|currentReplicas! i z w|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
Scale@|apiVersion s|kind s|metadata #748 z w|spec #131 z w|status #132 z w
ScaleSpec|replicas i o
ScaleStatus|replicas! i z w|selector s o
=io.k8s.api.autoscaling.v2 autoscaling v2
ContainerResourceMetricSource|container! s z w|name! s z w|target! #150 z w
ContainerResourceMetricStatus|container! s z w|current! #151 z w|name! s z w
CrossVersionObjectReference|apiVersion s o|kind! s z w|name! s z w
ExternalMetricSource|metric! #147 z w|target! #150 z w
ExternalMetricStatus|current! #151 z w|metric! #147 z w
HPAScalingPolicy|periodSeconds! i z w|type! s z w|value! i z w
HPAScalingRules|policies []#139 latomic|selectPolicy s|stabilizationWindowSeconds i|tolerance q
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #748 z w|spec #145 z w|status #146 z w
HorizontalPodAutoscalerBehavior|scaleDown #140|scaleUp #140
HorizontalPodAutoscalerCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#141 w|kind s|metadata #745 z w
HorizontalPodAutoscalerSpec|behavior #142|maxReplicas! i z w|metrics []#148 latomic|minReplicas i|scaleTargetRef! #136 z w
HorizontalPodAutoscalerStatus|conditions []#143 lmap ktype mtype smerge|currentMetrics []#149 latomic w|currentReplicas i o|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
MetricIdentifier|name! s z w|selector #743
MetricSpec|containerResource #134|external #137|object #152|pods #154|resource #156|type! s z w
MetricStatus|containerResource #135|external #138|object #153|pods #155|resource #157|type! s z w
MetricTarget|averageUtilization i|averageValue q|type! s z w|value q
MetricValueStatus|averageUtilization i|averageValue q|value q
ObjectMetricSource|describedObject! #136 z w|metric! #147 z w|target! #150 z w
ObjectMetricStatus|current! #151 z w|describedObject! #136 z w|metric! #147 z w
PodsMetricSource|metric! #147 z w|target! #150 z w
PodsMetricStatus|current! #151 z w|metric! #147 z w
ResourceMetricSource|name! s z w|target! #150 z w
ResourceMetricStatus|current! #151 z w|name! s z w
=io.k8s.api.batch.v1 batch v1
CronJob@|apiVersion s|kind s|metadata #748 z w|spec #161 z w|status #162 z w
CronJobList@|apiVersion s|items! []#159 w|kind s|metadata #745 z w
CronJobSpec|concurrencyPolicy s o|failedJobsHistoryLimit i|jobTemplate! #168 z w|schedule! s z w|startingDeadlineSeconds l|successfulJobsHistoryLimit i|suspend b|timeZone s
CronJobStatus|active []#323 latomic|lastScheduleTime t|lastSuccessfulTime t
Job@|apiVersion s|kind s|metadata #748 z w|spec #166 z w|status #167 z w
JobCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
JobList@|apiVersion s|items! []#163 w|kind s|metadata #745 z w
JobSpec|activeDeadlineSeconds l|backoffLimit i|backoffLimitPerIndex i|completionMode s|completions i|managedBy s|manualSelector b|maxFailedIndexes i|parallelism i|podFailurePolicy #169|podReplacementPolicy s|selector #743|successPolicy #173|suspend b|template! #357 z w|ttlSecondsAfterFinished i
JobStatus|active i o|completedIndexes s o|completionTime t|conditions []#164 latomic mtype smerge|failed i o|failedIndexes s|ready i|startTime t|succeeded i o|terminating i|uncountedTerminatedPods #175
JobTemplateSpec|metadata #748 z w|spec #166 z w
PodFailurePolicy|rules! []#172 latomic w
PodFailurePolicyOnExitCodesRequirement|containerName s|operator! s z w|values! []i lset w
PodFailurePolicyOnPodConditionsPattern|status s w|type! s z w
PodFailurePolicyRule|action! s z w|onExitCodes #170|onPodConditions []#171 latomic
SuccessPolicy|rules! []#174 latomic w
SuccessPolicyRule|succeededCount i|succeededIndexes s
UncountedTerminatedPods|failed []s lset|succeeded []s lset
=io.k8s.api.certificates.v1 certificates.k8s.io v1
CertificateSigningRequest@|apiVersion s|kind s|metadata #748 z w|spec! #180 z w|status #181 z w
CertificateSigningRequestCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
CertificateSigningRequestList@|apiVersion s|items! []#177 w|kind s|metadata #745 z w
CertificateSigningRequestSpec|expirationSeconds i|extra {}[]s|groups []s latomic|request! y w|signerName! s z w|uid s o|usages []s latomic|username s o
CertificateSigningRequestStatus|certificate y o|conditions []#178 lmap ktype
=io.k8s.api.certificates.v1alpha1 certificates.k8s.io v1alpha1
ClusterTrustBundle@|apiVersion s|kind s|metadata #748 z w|spec! #185 z w
ClusterTrustBundleList@|apiVersion s|items! []#183 w|kind s|metadata #745 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
PodCertificateRequest@|apiVersion s|kind s|metadata #748 z w|spec! #188 z w|status #189 z w
PodCertificateRequestList@|apiVersion s|items! []#186 w|kind s|metadata #745 z w
PodCertificateRequestSpec|maxExpirationSeconds i d86400|nodeName! s z w|nodeUID! s z w|pkixPublicKey! y w|podName! s z w|podUID! s z w|proofOfPossession! y w|serviceAccountName! s z w|serviceAccountUID! s z w|signerName! s z w
PodCertificateRequestStatus|beginRefreshAt t|certificateChain s o|conditions []#738 lmap ktype mtype smerge|notAfter t|notBefore t
=io.k8s.api.certificates.v1beta1 certificates.k8s.io v1beta1
ClusterTrustBundle@|apiVersion s|kind s|metadata #748 z w|spec! #193 z w
ClusterTrustBundleList@|apiVersion s|items! []#191 w|kind s|metadata #745 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
=io.k8s.api.coordination.v1 coordination.k8s.io v1
Lease@|apiVersion s|kind s|metadata #748 z w|spec #197 z w
LeaseList@|apiVersion s|items! []#195 w|kind s|metadata #745 z w
LeaseSpec|acquireTime m|holderIdentity s|leaseDurationSeconds i|leaseTransitions i|preferredHolder s|renewTime m|strategy s
=io.k8s.api.coordination.v1alpha2 coordination.k8s.io v1alpha2
LeaseCandidate@|apiVersion s|kind s|metadata #748 z w|spec #201 z w
LeaseCandidateList@|apiVersion s|items! []#199 w|kind s|metadata #745 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.coordination.v1beta1 coordination.k8s.io v1beta1
LeaseCandidate@|apiVersion s|kind s|metadata #748 z w|spec #205 z w
LeaseCandidateList@|apiVersion s|items! []#203 w|kind s|metadata #745 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.core.v1 - v1
AWSElasticBlockStoreVolumeSource|fsType s o|partition i o|readOnly b o|volumeID! s z w
Affinity|nodeAffinity #306|podAffinity #337|podAntiAffinity #339
AppArmorProfile|localhostProfile s|type! s z w
AttachedVolume|devicePath! s z w|name! s z w
AzureDiskVolumeSource|cachingMode s dReadWrite|diskName! s z w|diskURI! s z w|fsType s dext4|kind s dShared|readOnly b
AzureFilePersistentVolumeSource|readOnly b o|secretName! s z w|secretNamespace s|shareName! s z w
AzureFileVolumeSource|readOnly b o|secretName! s z w|shareName! s z w
Binding@|apiVersion s|kind s|metadata #748 z w|target! #323 z w
CSIPersistentVolumeSource|controllerExpandSecretRef #391|controllerPublishSecretRef #391|driver! s z w|fsType s o|nodeExpandSecretRef #391|nodePublishSecretRef #391|nodeStageSecretRef #391|readOnly b o|volumeAttributes {}s|volumeHandle! s z w
CSIVolumeSource|driver! s z w|fsType s|nodePublishSecretRef #295|readOnly b|volumeAttributes {}s
Capabilities|add []s latomic|drop []s latomic
CephFSPersistentVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #391|user s o
CephFSVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #295|user s o
CinderPersistentVolumeSource|fsType s o|readOnly b o|secretRef #391|volumeID! s z w
CinderVolumeSource|fsType s o|readOnly b o|secretRef #295|volumeID! s z w
ClientIPConfig|timeoutSeconds i
ClusterTrustBundleProjection|labelSelector #743|name s|optional b|path! s z w|signerName s
ComponentCondition|error s o|message s o|status! s z w|type! s z w
ComponentStatus@|apiVersion s|conditions []#224 lmap ktype mtype smerge|kind s|metadata #748 z w
ComponentStatusList@|apiVersion s|items! []#225 w|kind s|metadata #745 z w
ConfigMap@|apiVersion s|binaryData {}y|data {}s|immutable b|kind s|metadata #748 z w
ConfigMapEnvSource|name s o|optional b
ConfigMapKeySelector aatomic|key! s z w|name s o|optional b
ConfigMapList@|apiVersion s|items! []#227 w|kind s|metadata #745 z w
ConfigMapNodeConfigSource|kubeletConfigKey! s z w|name! s z w|namespace! s z w|resourceVersion s o|uid s o
ConfigMapProjection|items []#285 latomic|name s o|optional b
ConfigMapVolumeSource|defaultMode i|items []#285 latomic|name s o|optional b
Container|args []s latomic|command []s latomic|env []#258 lmap kname mname smerge|envFrom []#257 latomic|image s o|imagePullPolicy s o|lifecycle #286|livenessProbe #361|name! s z w|ports []#237 lmap kcontainerPort,protocol mcontainerPort smerge|readinessProbe #361|resizePolicy []#238 latomic|resources #378 z w|restartPolicy s|restartPolicyRules []#239 latomic|securityContext #393|startupProbe #361|stdin b o|stdinOnce b o|terminationMessagePath s o|terminationMessagePolicy s o|tty b o|volumeDevices []#416 lmap kdevicePath mdevicePath smerge|volumeMounts []#417 lmap kmountPath mmountPath smerge|workingDir s o
ContainerExtendedResourceRequest|containerName! s z w|requestName! s z w|resourceName! s z w
ContainerImage|names []s latomic w|sizeBytes l o
ContainerPort|containerPort! i z w|hostIP s o|hostPort i o|name s o|protocol s dTCP o
ContainerResizePolicy|resourceName! s z w|restartPolicy! s z w
ContainerRestartRule|action! s o|exitCodes #240
ContainerRestartRuleOnExitCodes|operator! s o|values []i lset
ContainerState|running #242|terminated #243|waiting #244
ContainerStateRunning|startedAt t w
ContainerStateTerminated|containerID s o|exitCode! i z w|finishedAt t w|message s o|reason s o|signal i o|startedAt t w
ContainerStateWaiting|message s o|reason s o
ContainerStatus|allocatedResources {}q|allocatedResourcesStatus []#379 lmap kname mname smerge|containerID s o|image! s z w|imageID! s z w|lastState #241 z w|name! s z w|ready! b z w|resources #378|restartCount! i z w|started b|state #241 z w|stopSignal s|user #246|volumeMounts []#418 lmap kmountPath mmountPath smerge
ContainerUser|linux #292
DaemonEndpoint|Port! i z w
DownwardAPIProjection|items []#249 latomic
DownwardAPIVolumeFile|fieldRef #322|mode i|path! s z w|resourceFieldRef #372
DownwardAPIVolumeSource|defaultMode i|items []#249 latomic
EmptyDirVolumeSource|medium s o|sizeLimit q
EndpointAddress aatomic|hostname s o|ip! s z w|nodeName s|targetRef #323
EndpointPort aatomic|appProtocol s|name s o|port! i z w|protocol s o
EndpointSubset|addresses []#252 latomic|notReadyAddresses []#252 latomic|ports []#253 latomic
Endpoints@|apiVersion s|kind s|metadata #748 z w|subsets []#254 latomic
EndpointsList@|apiVersion s|items! []#255 w|kind s|metadata #745 z w
EnvFromSource|configMapRef #228|prefix s o|secretRef #387
EnvVar|name! s z w|value s o|valueFrom #259
EnvVarSource|configMapKeyRef #229|fieldRef #322|fileKeyRef #268|resourceFieldRef #372|secretKeyRef #388
EphemeralContainer|args []s latomic|command []s latomic|env []#258 lmap kname mname smerge|envFrom []#257 latomic|image s o|imagePullPolicy s o|lifecycle #286|livenessProbe #361|name! s z w|ports []#237 lmap kcontainerPort,protocol mcontainerPort smerge|readinessProbe #361|resizePolicy []#238 latomic|resources #378 z w|restartPolicy s|restartPolicyRules []#239 latomic|securityContext #393|startupProbe #361|stdin b o|stdinOnce b o|targetContainerName s o|terminationMessagePath s o|terminationMessagePolicy s o|tty b o|volumeDevices []#416 lmap kdevicePath mdevicePath smerge|volumeMounts []#417 lmap kmountPath mmountPath smerge|workingDir s o
EphemeralVolumeSource|volumeClaimTemplate #330
Event@|action s o|apiVersion s|count i o|eventTime m w|firstTimestamp t w|involvedObject! #323 z w|kind s|lastTimestamp t w|message s o|metadata! #748 z w|reason s o|related #323|reportingComponent s w|reportingInstance s w|series #264|source #265 z w|type s o
EventList@|apiVersion s|items! []#262 w|kind s|metadata #745 z w
EventSeries|count i o|lastObservedTime m w
EventSource|component s o|host s o
ExecAction|command []s latomic
FCVolumeSource|fsType s o|lun i|readOnly b o|targetWWNs []s latomic|wwids []s latomic
FileKeySelector aatomic|key! s z w|optional b|path! s z w|volumeName! s z w
FlexPersistentVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #391
FlexVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #295
FlockerVolumeSource|datasetName s o|datasetUUID s o
GCEPersistentDiskVolumeSource|fsType s o|partition i o|pdName! s z w|readOnly b o
GRPCAction|port! i z w|service s
GitRepoVolumeSource|directory s o|repository! s z w|revision s o
GlusterfsPersistentVolumeSource|endpoints! s z w|endpointsNamespace s|path! s z w|readOnly b o
GlusterfsVolumeSource|endpoints! s z w|path! s z w|readOnly b o
HTTPGetAction|host s o|httpHeaders []#278 latomic|path s o|port! x w|scheme s o
HTTPHeader|name! s z w|value! s z w
HostAlias|hostnames []s latomic|ip! s z w
HostIP|ip! s z w
HostPathVolumeSource|path! s z w|type s
ISCSIPersistentVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #391|targetPortal! s z w
ISCSIVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #295|targetPortal! s z w
ImageVolumeSource|pullPolicy s o|reference s o
KeyToPath|key! s z w|mode i|path! s z w
Lifecycle|postStart #287|preStop #287|stopSignal s
LifecycleHandler|exec #266|httpGet #277|sleep #403|tcpSocket #407
LimitRange@|apiVersion s|kind s|metadata #748 z w|spec #291 z w
LimitRangeItem|default {}q|defaultRequest {}q|max {}q|maxLimitRequestRatio {}q|min {}q|type! s z w
LimitRangeList@|apiVersion s|items! []#288 w|kind s|metadata #745 z w
LimitRangeSpec|limits! []#289 latomic w
LinuxContainerUser|gid! l z w|supplementalGroups []l latomic|uid! l z w
LoadBalancerIngress|hostname s o|ip s o|ipMode s|ports []#358 latomic
LoadBalancerStatus|ingress []#293 latomic
LocalObjectReference aatomic|name s o
LocalVolumeSource|fsType s|path! s z w
ModifyVolumeStatus|status! s z w|targetVolumeAttributesClassName s o
NFSVolumeSource|path! s z w|readOnly b o|server! s z w
Namespace@|apiVersion s|kind s|metadata #748 z w|spec #302 z w|status #303 z w
NamespaceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NamespaceList@|apiVersion s|items! []#299 w|kind s|metadata #745 z w
NamespaceSpec|finalizers []s latomic
NamespaceStatus|conditions []#300 lmap ktype mtype smerge|phase s o
Node@|apiVersion s|kind s|metadata #748 z w|spec #318 z w|status #319 z w
NodeAddress|address! s z w|type! s z w
NodeAffinity|preferredDuringSchedulingIgnoredDuringExecution []#360 latomic|requiredDuringSchedulingIgnoredDuringExecution #315
NodeCondition|lastHeartbeatTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NodeConfigSource|configMap #231
NodeConfigStatus|active #308|assigned #308|error s o|lastKnownGood #308
NodeDaemonEndpoints|kubeletEndpoint #247 z w
NodeFeatures|supplementalGroupsPolicy b
NodeList@|apiVersion s|items! []#304 w|kind s|metadata #745 z w
NodeRuntimeHandler|features #314|name s w
NodeRuntimeHandlerFeatures|recursiveReadOnlyMounts b|userNamespaces b
NodeSelector aatomic|nodeSelectorTerms! []#317 latomic w
NodeSelectorRequirement|key! s z w|operator! s z w|values []s latomic
NodeSelectorTerm aatomic|matchExpressions []#316 latomic|matchFields []#316 latomic
NodeSpec|configSource #308|externalID s o|podCIDR s o|podCIDRs []s lset smerge|providerID s o|taints []#408 latomic|unschedulable b o
NodeStatus|addresses []#305 lmap ktype mtype smerge|allocatable {}q|capacity {}q|conditions []#307 lmap ktype mtype smerge|config #309|daemonEndpoints #310 z w|features #311|images []#236 latomic|nodeInfo #321 z w|phase s o|runtimeHandlers []#313 latomic|volumesAttached []#210 latomic|volumesInUse []s latomic
NodeSwapStatus|capacity l
NodeSystemInfo|architecture! s z w|bootID! s z w|containerRuntimeVersion! s z w|kernelVersion! s z w|kubeProxyVersion! s z w|kubeletVersion! s z w|machineID! s z w|operatingSystem! s z w|osImage! s z w|swap #320|systemUUID! s z w
ObjectFieldSelector aatomic|apiVersion s o|fieldPath! s z w
ObjectReference aatomic|apiVersion s o|fieldPath s o|kind s o|name s o|namespace s o|resourceVersion s o|uid s o
PersistentVolume@|apiVersion s|kind s|metadata #748 z w|spec #333 z w|status #334 z w
PersistentVolumeClaim@|apiVersion s|kind s|metadata #748 z w|spec #328 z w|status #329 z w
PersistentVolumeClaimCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
PersistentVolumeClaimList@|apiVersion s|items! []#325 w|kind s|metadata #745 z w
PersistentVolumeClaimSpec|accessModes []s latomic|dataSource #413|dataSourceRef #414|resources #421 z w|selector #743|storageClassName s|volumeAttributesClassName s|volumeMode s|volumeName s o
PersistentVolumeClaimStatus|accessModes []s latomic|allocatedResourceStatuses {}s agranular|allocatedResources {}q|capacity {}q|conditions []#326 lmap ktype mtype smerge|currentVolumeAttributesClassName s|modifyVolumeStatus #297|phase s o
PersistentVolumeClaimTemplate|metadata #748 z w|spec! #328 z w
PersistentVolumeClaimVolumeSource|claimName! s z w|readOnly b o
PersistentVolumeList@|apiVersion s|items! []#324 w|kind s|metadata #745 z w
PersistentVolumeSpec|accessModes []s latomic|awsElasticBlockStore #207|azureDisk #211|azureFile #212|capacity {}q|cephfs #218|cinder #220|claimRef #323 agranular|csi #215|fc #267|flexVolume #269|flocker #271|gcePersistentDisk #272|glusterfs #275|hostPath #281|iscsi #282|local #296|mountOptions []s latomic|nfs #298|nodeAffinity #419|persistentVolumeReclaimPolicy s o|photonPersistentDisk #335|portworxVolume #359|quobyte #363|rbd #364|scaleIO #381|storageClassName s o|storageos #404|volumeAttributesClassName s|volumeMode s|vsphereVolume #422
PersistentVolumeStatus|lastPhaseTransitionTime t|message s o|phase s o|reason s o
PhotonPersistentDiskVolumeSource|fsType s o|pdID! s z w
Pod@|apiVersion s|kind s|metadata #748 z w|spec #353 z w|status #354 z w
PodAffinity|preferredDuringSchedulingIgnoredDuringExecution []#423 latomic|requiredDuringSchedulingIgnoredDuringExecution []#338 latomic
PodAffinityTerm|labelSelector #743|matchLabelKeys []s latomic|mismatchLabelKeys []s latomic|namespaceSelector #743|namespaces []s latomic|topologyKey! s z w
PodAntiAffinity|preferredDuringSchedulingIgnoredDuringExecution []#423 latomic|requiredDuringSchedulingIgnoredDuringExecution []#338 latomic
PodCertificateProjection|certificateChainPath s o|credentialBundlePath s o|keyPath s o|keyType! s o|maxExpirationSeconds i|signerName! s o
PodCondition|lastProbeTime t w|lastTransitionTime t w|message s o|observedGeneration l o|reason s o|status! s z w|type! s z w
PodDNSConfig|nameservers []s latomic|options []#343 latomic|searches []s latomic
PodDNSConfigOption|name s o|value s
PodExtendedResourceClaimStatus|requestMappings! []#235 latomic w|resourceClaimName! s z w
PodIP|ip! s z w
PodList@|apiVersion s|items! []#336 w|kind s|metadata #745 z w
PodOS|name! s z w
PodReadinessGate|conditionType! s z w
PodResourceClaim|name! s z w|resourceClaimName s|resourceClaimTemplateName s
PodResourceClaimStatus|name! s z w|resourceClaimName s
PodSchedulingGate|name! s z w
PodSecurityContext|appArmorProfile #209|fsGroup l|fsGroupChangePolicy s|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxChangePolicy s|seLinuxOptions #380|seccompProfile #385|supplementalGroups []l latomic|supplementalGroupsPolicy s|sysctls []#406 latomic|windowsOptions #424
PodSpec|activeDeadlineSeconds l|affinity #208|automountServiceAccountToken b|containers! []#234 lmap kname mname smerge w|dnsConfig #342|dnsPolicy s o|enableServiceLinks b|ephemeralContainers []#260 lmap kname mname smerge|hostAliases []#279 lmap kip mip smerge|hostIPC b o|hostNetwork b o|hostPID b o|hostUsers b|hostname s o|hostnameOverride s|imagePullSecrets []#295 lmap kname mname smerge|initContainers []#234 lmap kname mname smerge|nodeName s o|nodeSelector {}s aatomic|os #347|overhead {}q|preemptionPolicy s|priority i|priorityClassName s o|readinessGates []#348 latomic|resourceClaims []#349 lmap kname mname smerge,retainKeys|resources #378|restartPolicy s o|runtimeClassName s|schedulerName s o|schedulingGates []#351 lmap kname mname smerge|securityContext #352|serviceAccount s o|serviceAccountName s o|setHostnameAsFQDN b|shareProcessNamespace b|subdomain s o|terminationGracePeriodSeconds l|tolerations []#409 latomic|topologySpreadConstraints []#412 lmap ktopologyKey,whenUnsatisfiable mtopologyKey smerge|volumes []#415 lmap kname mname smerge,retainKeys
PodStatus|conditions []#341 lmap ktype mtype smerge|containerStatuses []#245 latomic|ephemeralContainerStatuses []#245 latomic|extendedResourceClaimStatus #344|hostIP s o|hostIPs []#280 latomic mip smerge|initContainerStatuses []#245 latomic|message s o|nominatedNodeName s o|observedGeneration l o|phase s o|podIP s o|podIPs []#345 lmap kip mip smerge|qosClass s o|reason s o|resize s o|resourceClaimStatuses []#350 lmap kname mname smerge,retainKeys|startTime t
PodTemplate@|apiVersion s|kind s|metadata #748 z w|template #357 z w
PodTemplateList@|apiVersion s|items! []#355 w|kind s|metadata #745 z w
PodTemplateSpec|metadata #748 z w|spec #353 z w
PortStatus|error s|port! i z w|protocol! s z w
PortworxVolumeSource|fsType s o|readOnly b o|volumeID! s z w
PreferredSchedulingTerm|preference! #317 z w|weight! i z w
Probe|exec #266|failureThreshold i o|grpc #273|httpGet #277|initialDelaySeconds i o|periodSeconds i o|successThreshold i o|tcpSocket #407|terminationGracePeriodSeconds l|timeoutSeconds i o
ProjectedVolumeSource|defaultMode i|sources []#420 latomic w
QuobyteVolumeSource|group s o|readOnly b o|registry! s z w|tenant s o|user s o|volume! s z w
RBDPersistentVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #391|user s dadmin o
RBDVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #295|user s dadmin o
ReplicationController@|apiVersion s|kind s|metadata #748 z w|spec #369 z w|status #370 z w
ReplicationControllerCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
ReplicationControllerList@|apiVersion s|items! []#366 w|kind s|metadata #745 z w
ReplicationControllerSpec|minReadySeconds i o|replicas i d1|selector {}s aatomic|template #357
ReplicationControllerStatus|availableReplicas i o|conditions []#367 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w
ResourceClaim|name! s z w|request s o
ResourceFieldSelector aatomic|containerName s o|divisor q w|resource! s z w
ResourceHealth|health s o|resourceID! s z w
ResourceQuota@|apiVersion s|kind s|metadata #748 z w|spec #376 z w|status #377 z w
ResourceQuotaList@|apiVersion s|items! []#374 w|kind s|metadata #745 z w
ResourceQuotaSpec|hard {}q|scopeSelector #383|scopes []s latomic
ResourceQuotaStatus|hard {}q|used {}q
ResourceRequirements|claims []#371 lmap kname|limits {}q|requests {}q
ResourceStatus|name! s z w|resources []#373 lmap kresourceID
SELinuxOptions|level s o|role s o|type s o|user s o
ScaleIOPersistentVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #391|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScaleIOVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #295|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScopeSelector aatomic|matchExpressions []#384 latomic
ScopedResourceSelectorRequirement|operator! s z w|scopeName! s z w|values []s latomic
SeccompProfile|localhostProfile s|type! s z w
Secret@|apiVersion s|data {}y|immutable b|kind s|metadata #748 z w|stringData {}s|type s o
SecretEnvSource|name s o|optional b
SecretKeySelector aatomic|key! s z w|name s o|optional b
SecretList@|apiVersion s|items! []#386 w|kind s|metadata #745 z w
SecretProjection|items []#285 latomic|name s o|optional b
SecretReference aatomic|name s o|namespace s o
SecretVolumeSource|defaultMode i|items []#285 latomic|optional b|secretName s o
SecurityContext|allowPrivilegeEscalation b|appArmorProfile #209|capabilities #217|privileged b|procMount s|readOnlyRootFilesystem b|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxOptions #380|seccompProfile #385|windowsOptions #424
Service@|apiVersion s|kind s|metadata #748 z w|spec #400 z w|status #401 z w
ServiceAccount@|apiVersion s|automountServiceAccountToken b|imagePullSecrets []#295 latomic|kind s|metadata #748 z w|secrets []#323 lmap kname mname smerge
ServiceAccountList@|apiVersion s|items! []#395 w|kind s|metadata #745 z w
ServiceAccountTokenProjection|audience s o|expirationSeconds l|path! s z w
ServiceList@|apiVersion s|items! []#394 w|kind s|metadata #745 z w
ServicePort|appProtocol s|name s o|nodePort i o|port! i z w|protocol s dTCP o|targetPort x w
ServiceSpec|allocateLoadBalancerNodePorts b|clusterIP s o|clusterIPs []s latomic|externalIPs []s latomic|externalName s o|externalTrafficPolicy s o|healthCheckNodePort i o|internalTrafficPolicy s|ipFamilies []s latomic|ipFamilyPolicy s|loadBalancerClass s|loadBalancerIP s o|loadBalancerSourceRanges []s latomic|ports []#399 lmap kport,protocol mport smerge|publishNotReadyAddresses b o|selector {}s aatomic|sessionAffinity s o|sessionAffinityConfig #402|trafficDistribution s|type s o
ServiceStatus|conditions []#738 lmap ktype mtype smerge|loadBalancer #294 z w
SessionAffinityConfig|clientIP #222
SleepAction|seconds! l z w
StorageOSPersistentVolumeSource|fsType s o|readOnly b o|secretRef #323|volumeName s o|volumeNamespace s o
StorageOSVolumeSource|fsType s o|readOnly b o|secretRef #295|volumeName s o|volumeNamespace s o
Sysctl|name! s z w|value! s z w
TCPSocketAction|host s o|port! x w
Taint|effect! s z w|key! s z w|timeAdded t|value s o
Toleration|effect s o|key s o|operator s o|tolerationSeconds l|value s o
TopologySelectorLabelRequirement|key! s z w|values! []s latomic w
TopologySelectorTerm aatomic|matchLabelExpressions []#410 latomic
TopologySpreadConstraint|labelSelector #743|matchLabelKeys []s latomic|maxSkew! i z w|minDomains i|nodeAffinityPolicy s|nodeTaintsPolicy s|topologyKey! s z w|whenUnsatisfiable! s z w
TypedLocalObjectReference aatomic|apiGroup s|kind! s z w|name! s z w
TypedObjectReference|apiGroup s|kind! s z w|name! s z w|namespace s
Volume|awsElasticBlockStore #207|azureDisk #211|azureFile #213|cephfs #219|cinder #221|configMap #233|csi #216|downwardAPI #250|emptyDir #251|ephemeral #261|fc #267|flexVolume #270|flocker #271|gcePersistentDisk #272|gitRepo #274|glusterfs #276|hostPath #281|image #284|iscsi #283|name! s z w|nfs #298|persistentVolumeClaim #331|photonPersistentDisk #335|portworxVolume #359|projected #362|quobyte #363|rbd #365|scaleIO #382|secret #392|storageos #405|vsphereVolume #422
VolumeDevice|devicePath! s z w|name! s z w
VolumeMount|mountPath! s z w|mountPropagation s|name! s z w|readOnly b o|recursiveReadOnly s|subPath s o|subPathExpr s o
VolumeMountStatus|mountPath! s z w|name! s z w|readOnly b o|recursiveReadOnly s
VolumeNodeAffinity|required #315
VolumeProjection|clusterTrustBundle #223|configMap #232|downwardAPI #248|podCertificate #340|secret #390|serviceAccountToken #397
VolumeResourceRequirements|limits {}q|requests {}q
VsphereVirtualDiskVolumeSource|fsType s o|storagePolicyID s o|storagePolicyName s o|volumePath! s z w
WeightedPodAffinityTerm|podAffinityTerm! #338 z w|weight! i z w
WindowsSecurityContextOptions|gmsaCredentialSpec s|gmsaCredentialSpecName s|hostProcess b|runAsUserName s
=io.k8s.api.discovery.v1 discovery.k8s.io v1
Endpoint|addresses! []s lset w|conditions #427 z w|deprecatedTopology {}s|hints #428|hostname s|nodeName s|targetRef #323|zone s
EndpointConditions|ready b|serving b|terminating b
EndpointHints|forNodes []#432 latomic|forZones []#433 latomic
EndpointPort aatomic|appProtocol s|name s|port i|protocol s
EndpointSlice@|addressType! s z w|apiVersion s|endpoints! []#426 latomic w|kind s|metadata #748 z w|ports []#429 latomic w
EndpointSliceList@|apiVersion s|items! []#430 w|kind s|metadata #745 z w
ForNode|name! s z w
ForZone|name! s z w
=io.k8s.api.events.v1 events.k8s.io v1
Event@|action s o|apiVersion s|deprecatedCount i o|deprecatedFirstTimestamp t w|deprecatedLastTimestamp t w|deprecatedSource #265 z w|eventTime! m w|kind s|metadata #748 z w|note s o|reason s o|regarding #323 z w|related #323|reportingController s o|reportingInstance s o|series #437|type s o
EventList@|apiVersion s|items! []#435 w|kind s|metadata #745 z w
EventSeries|count! i z w|lastObservedTime! m w
=io.k8s.api.flowcontrol.v1 flowcontrol.apiserver.k8s.io v1
ExemptPriorityLevelConfiguration|lendablePercent i|nominalConcurrencyShares i
FlowDistinguisherMethod|type! s z w
FlowSchema@|apiVersion s|kind s|metadata #748 z w|spec #444 z w|status #445 z w
FlowSchemaCondition|lastTransitionTime t w|message s o|reason s o|status s o|type s o
FlowSchemaList@|apiVersion s|items! []#441 w|kind s|metadata #745 z w
FlowSchemaSpec|distinguisherMethod #440|matchingPrecedence i w|priorityLevelConfiguration! #454 z w|rules []#450 latomic
FlowSchemaStatus|conditions []#442 lmap ktype mtype smerge
GroupSubject|name! s z w
LimitResponse|queuing #457|type! s z w
LimitedPriorityLevelConfiguration|borrowingLimitPercent i|lendablePercent i|limitResponse #447 z w|nominalConcurrencyShares i
NonResourcePolicyRule|nonResourceURLs! []s lset w|verbs! []s lset w
PolicyRulesWithSubjects|nonResourceRules []#449 latomic|resourceRules []#458 latomic|subjects! []#460 latomic w
PriorityLevelConfiguration@|apiVersion s|kind s|metadata #748 z w|spec #455 z w|status #456 z w
PriorityLevelConfigurationCondition|lastTransitionTime t w|message s o|reason s o|status s o|type s o
PriorityLevelConfigurationList@|apiVersion s|items! []#451 w|kind s|metadata #745 z w
PriorityLevelConfigurationReference|name! s z w
PriorityLevelConfigurationSpec|exempt #439|limited #448|type! s z w
PriorityLevelConfigurationStatus|conditions []#452 lmap ktype mtype smerge
QueuingConfiguration|handSize i w|queueLengthLimit i w|queues i w
ResourcePolicyRule|apiGroups! []s lset w|clusterScope b o|namespaces []s lset w|resources! []s lset w|verbs! []s lset w
ServiceAccountSubject|name! s z w|namespace! s z w
Subject|group #446|kind! s z w|serviceAccount #459|user #461
UserSubject|name! s z w
=io.k8s.api.networking.v1 networking.k8s.io v1
HTTPIngressPath|backend! #470 z w|path s o|pathType! s
HTTPIngressRuleValue|paths! []#463 latomic w
IPAddress@|apiVersion s|kind s|metadata #748 z w|spec #467 z w
IPAddressList@|apiVersion s|items! []#465 w|kind s|metadata #745 z w
IPAddressSpec|parentRef! #491
IPBlock|cidr! s z w|except []s latomic
Ingress@|apiVersion s|kind s|metadata #748 z w|spec #481 z w|status #482 z w
IngressBackend|resource #413|service #480
IngressClass@|apiVersion s|kind s|metadata #748 z w|spec #474 z w
IngressClassList@|apiVersion s|items! []#471 w|kind s|metadata #745 z w
IngressClassParametersReference|apiGroup s|kind! s z w|name! s z w|namespace s|scope s
IngressClassSpec|controller s o|parameters #473
IngressList@|apiVersion s|items! []#469 w|kind s|metadata #745 z w
IngressLoadBalancerIngress|hostname s o|ip s o|ports []#478 latomic
IngressLoadBalancerStatus|ingress []#476 latomic
IngressPortStatus|error s|port! i z w|protocol! s z w
IngressRule|host s o|http #464
IngressServiceBackend|name! s z w|port #492 z w
IngressSpec|defaultBackend #470|ingressClassName s|rules []#479 latomic|tls []#483 latomic
IngressStatus|loadBalancer #477 z w
IngressTLS|hosts []s latomic|secretName s o
NetworkPolicy@|apiVersion s|kind s|metadata #748 z w|spec #490 z w
NetworkPolicyEgressRule|ports []#489 latomic|to []#488 latomic
NetworkPolicyIngressRule|from []#488 latomic|ports []#489 latomic
NetworkPolicyList@|apiVersion s|items! []#484 w|kind s|metadata #745 z w
NetworkPolicyPeer|ipBlock #468|namespaceSelector #743|podSelector #743
NetworkPolicyPort|endPort i|port x|protocol s
NetworkPolicySpec|egress []#485 latomic|ingress []#486 latomic|podSelector #743 z w|policyTypes []s latomic
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceBackendPort aatomic|name s o|number i o
ServiceCIDR@|apiVersion s|kind s|metadata #748 z w|spec #495 z w|status #496 z w
ServiceCIDRList@|apiVersion s|items! []#493 w|kind s|metadata #745 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#738 lmap ktype mtype smerge
=io.k8s.api.networking.v1beta1 networking.k8s.io v1beta1
IPAddress@|apiVersion s|kind s|metadata #748 z w|spec #500 z w
IPAddressList@|apiVersion s|items! []#498 w|kind s|metadata #745 z w
IPAddressSpec|parentRef! #501
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceCIDR@|apiVersion s|kind s|metadata #748 z w|spec #504 z w|status #505 z w
ServiceCIDRList@|apiVersion s|items! []#502 w|kind s|metadata #745 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#738 lmap ktype mtype smerge
=io.k8s.api.node.v1 node.k8s.io v1
Overhead|podFixed {}q
RuntimeClass@|apiVersion s|handler! s z w|kind s|metadata #748 z w|overhead #507|scheduling #510
RuntimeClassList@|apiVersion s|items! []#508 w|kind s|metadata #745 z w
Scheduling|nodeSelector {}s aatomic|tolerations []#409 latomic
=io.k8s.api.policy.v1 policy v1
Eviction@|apiVersion s|deleteOptions #739|kind s|metadata #748 z w
PodDisruptionBudget@|apiVersion s|kind s|metadata #748 z w|spec #515 z w|status #516 z w
PodDisruptionBudgetList@|apiVersion s|items! []#513 w|kind s|metadata #745 z w
PodDisruptionBudgetSpec|maxUnavailable x|minAvailable x|selector #743 sreplace|unhealthyPodEvictionPolicy s
PodDisruptionBudgetStatus|conditions []#738 lmap ktype mtype smerge|currentHealthy! i z w|desiredHealthy! i z w|disruptedPods {}t|disruptionsAllowed! i z w|expectedPods! i z w|observedGeneration l o
=io.k8s.api.rbac.v1 rbac.authorization.k8s.io v1
AggregationRule|clusterRoleSelectors []#743 latomic
ClusterRole@|aggregationRule #518|apiVersion s|kind s|metadata #748 z w|rules []#523 latomic w
ClusterRoleBinding@|apiVersion s|kind s|metadata #748 z w|roleRef! #528 z w|subjects []#529 latomic
ClusterRoleBindingList@|apiVersion s|items! []#520 w|kind s|metadata #745 z w
ClusterRoleList@|apiVersion s|items! []#519 w|kind s|metadata #745 z w
PolicyRule|apiGroups []s latomic|nonResourceURLs []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
Role@|apiVersion s|kind s|metadata #748 z w|rules []#523 latomic w
RoleBinding@|apiVersion s|kind s|metadata #748 z w|roleRef! #528 z w|subjects []#529 latomic
RoleBindingList@|apiVersion s|items! []#525 w|kind s|metadata #745 z w
RoleList@|apiVersion s|items! []#524 w|kind s|metadata #745 z w
RoleRef aatomic|apiGroup! s z w|kind! s z w|name! s z w
Subject aatomic|apiGroup s o|kind! s z w|name! s z w|namespace s o
=io.k8s.api.resource.v1 resource.k8s.io v1
AllocatedDeviceStatus|conditions []#738 lmap ktype w|data o|device! s z w|driver! s z w|networkData #559|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #541 z w|nodeSelector #315
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q|validRange #535|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#537|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#542|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#543|consumesCounters []#551 latomic|name! s z w|nodeName s|nodeSelector #315|taints []#556 latomic
DeviceAllocationConfiguration|opaque #560|requests []s latomic|source! s z w
DeviceAllocationResult|config []#540 latomic|results []#553 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #534|value! q w
DeviceClaim|config []#545 latomic|constraints []#550 latomic|requests []#552 latomic w
DeviceClaimConfiguration|opaque #560|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #748 z w|spec! #549 z w
DeviceClassConfiguration|opaque #560
DeviceClassList@|apiVersion s|items! []#546 w|kind s|metadata #745 z w
DeviceClassSpec|config []#547 latomic|extendedResourceName s|selectors []#554 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#537
DeviceRequest|exactly #558|firstAvailable []#555 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#557 latomic
DeviceSelector|cel #533
DeviceSubRequest|allocationMode s o|capacity #536|count l o|deviceClassName! s z w|name! s z w|selectors []#554 latomic|tolerations []#557 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #536|count l o|deviceClassName! s z w|selectors []#554 latomic|tolerations []#557 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #748 z w|spec! #564 z w|status #565 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#561 w|kind s|metadata #745 z w
ResourceClaimSpec|devices #544 z w
ResourceClaimStatus|allocation #532|devices []#531 lmap kdriver,device,pool,shareID|reservedFor []#562 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #748 z w|spec! #568 z w
ResourceClaimTemplateList@|apiVersion s|items! []#566 w|kind s|metadata #745 z w
ResourceClaimTemplateSpec|metadata #748 z w|spec! #564 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #748 z w|spec! #572 z w
ResourceSliceList@|apiVersion s|items! []#570 w|kind s|metadata #745 z w
ResourceSliceSpec|allNodes b|devices []#539 latomic w|driver! s z w|nodeName s|nodeSelector #315|perDeviceNodeSelection b|pool! #569 z w|sharedCounters []#538 latomic
=io.k8s.api.resource.v1alpha3 resource.k8s.io v1alpha3
CELDeviceSelector|expression! s z w
DeviceSelector|cel #574
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceTaintRule@|apiVersion s|kind s|metadata #748 z w|spec! #579 z w
DeviceTaintRuleList@|apiVersion s|items! []#577 w|kind s|metadata #745 z w
DeviceTaintRuleSpec|deviceSelector #580|taint! #576 z w
DeviceTaintSelector|device s|deviceClassName s|driver s|pool s|selectors []#575 latomic
=io.k8s.api.resource.v1beta1 resource.k8s.io v1beta1
AllocatedDeviceStatus|conditions []#738 lmap ktype w|data o|device! s z w|driver! s z w|networkData #610|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #593 z w|nodeSelector #315
BasicDevice|allNodes b|allowMultipleAllocations b|attributes {}#594|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#595|consumesCounters []#603 latomic|nodeName s|nodeSelector #315|taints []#608 latomic
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q|validRange #587|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#589|name! s z w
Device|basic #584|name! s z w
DeviceAllocationConfiguration|opaque #611|requests []s latomic|source! s z w
DeviceAllocationResult|config []#592 latomic|results []#605 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #586|value! q w
DeviceClaim|config []#597 latomic|constraints []#602 latomic|requests []#604 latomic w
DeviceClaimConfiguration|opaque #611|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #748 z w|spec! #601 z w
DeviceClassConfiguration|opaque #611
DeviceClassList@|apiVersion s|items! []#598 w|kind s|metadata #745 z w
DeviceClassSpec|config []#599 latomic|extendedResourceName s|selectors []#606 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#589
DeviceRequest|adminAccess b|allocationMode s o|capacity #588|count l o|deviceClassName s w|firstAvailable []#607 latomic|name! s z w|selectors []#606 latomic|tolerations []#609 latomic
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#609 latomic
DeviceSelector|cel #585
DeviceSubRequest|allocationMode s o|capacity #588|count l o|deviceClassName! s z w|name! s z w|selectors []#606 latomic|tolerations []#609 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #748 z w|spec! #615 z w|status #616 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#612 w|kind s|metadata #745 z w
ResourceClaimSpec|devices #596 z w
ResourceClaimStatus|allocation #583|devices []#582 lmap kdriver,device,pool,shareID|reservedFor []#613 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #748 z w|spec! #619 z w
ResourceClaimTemplateList@|apiVersion s|items! []#617 w|kind s|metadata #745 z w
ResourceClaimTemplateSpec|metadata #748 z w|spec! #615 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #748 z w|spec! #623 z w
ResourceSliceList@|apiVersion s|items! []#621 w|kind s|metadata #745 z w
ResourceSliceSpec|allNodes b o|devices []#591 latomic w|driver! s z w|nodeName s o|nodeSelector #315|perDeviceNodeSelection b|pool! #620 z w|sharedCounters []#590 latomic
=io.k8s.api.resource.v1beta2 resource.k8s.io v1beta2
AllocatedDeviceStatus|conditions []#738 lmap ktype w|data o|device! s z w|driver! s z w|networkData #653|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #635 z w|nodeSelector #315
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q|validRange #629|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#631|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#636|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#637|consumesCounters []#645 latomic|name! s z w|nodeName s|nodeSelector #315|taints []#650 latomic
DeviceAllocationConfiguration|opaque #654|requests []s latomic|source! s z w
DeviceAllocationResult|config []#634 latomic|results []#647 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #628|value! q w
DeviceClaim|config []#639 latomic|constraints []#644 latomic|requests []#646 latomic w
DeviceClaimConfiguration|opaque #654|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #748 z w|spec! #643 z w
DeviceClassConfiguration|opaque #654
DeviceClassList@|apiVersion s|items! []#640 w|kind s|metadata #745 z w
DeviceClassSpec|config []#641 latomic|extendedResourceName s|selectors []#648 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#631
DeviceRequest|exactly #652|firstAvailable []#649 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#651 latomic
DeviceSelector|cel #627
DeviceSubRequest|allocationMode s o|capacity #630|count l o|deviceClassName! s z w|name! s z w|selectors []#648 latomic|tolerations []#651 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #630|count l o|deviceClassName! s z w|selectors []#648 latomic|tolerations []#651 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #748 z w|spec! #658 z w|status #659 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#655 w|kind s|metadata #745 z w
ResourceClaimSpec|devices #638 z w
ResourceClaimStatus|allocation #626|devices []#625 lmap kdriver,device,pool,shareID|reservedFor []#656 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #748 z w|spec! #662 z w
ResourceClaimTemplateList@|apiVersion s|items! []#660 w|kind s|metadata #745 z w
ResourceClaimTemplateSpec|metadata #748 z w|spec! #658 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #748 z w|spec! #666 z w
ResourceSliceList@|apiVersion s|items! []#664 w|kind s|metadata #745 z w
ResourceSliceSpec|allNodes b|devices []#633 latomic w|driver! s z w|nodeName s|nodeSelector #315|perDeviceNodeSelection b|pool! #663 z w|sharedCounters []#632 latomic
=io.k8s.api.scheduling.v1 scheduling.k8s.io v1
PriorityClass@|apiVersion s|description s o|globalDefault b o|kind s|metadata #748 z w|preemptionPolicy s|value! i z w
PriorityClassList@|apiVersion s|items! []#668 w|kind s|metadata #745 z w
=io.k8s.api.storage.v1 storage.k8s.io v1
CSIDriver@|apiVersion s|kind s|metadata #748 z w|spec! #673 z w
CSIDriverList@|apiVersion s|items! []#671 w|kind s|metadata #745 z w
CSIDriverSpec|attachRequired b|fsGroupPolicy s|nodeAllocatableUpdatePeriodSeconds l|podInfoOnMount b|requiresRepublish b|seLinuxMount b|serviceAccountTokenInSecrets b|storageCapacity b|tokenRequests []#682 latomic|volumeLifecycleModes []s lset
CSINode@|apiVersion s|kind s|metadata #748 z w|spec! #677 z w
CSINodeDriver|allocatable #691|name! s z w|nodeID! s z w|topologyKeys []s latomic w
CSINodeList@|apiVersion s|items! []#674 w|kind s|metadata #745 z w
CSINodeSpec|drivers! []#675 lmap kname mname smerge w
CSIStorageCapacity@|apiVersion s|capacity q|kind s|maximumVolumeSize q|metadata #748 z w|nodeTopology #743|storageClassName! s z w
CSIStorageCapacityList@|apiVersion s|items! []#678 w|kind s|metadata #745 z w
StorageClass@|allowVolumeExpansion b|allowedTopologies []#411 latomic|apiVersion s|kind s|metadata #748 z w|mountOptions []s latomic|parameters {}s|provisioner! s z w|reclaimPolicy s|volumeBindingMode s
StorageClassList@|apiVersion s|items! []#680 w|kind s|metadata #745 z w
TokenRequest|audience! s z w|expirationSeconds l
VolumeAttachment@|apiVersion s|kind s|metadata #748 z w|spec! #686 z w|status #687 z w
VolumeAttachmentList@|apiVersion s|items! []#683 w|kind s|metadata #745 z w
VolumeAttachmentSource|inlineVolumeSpec #333|persistentVolumeName s
VolumeAttachmentSpec|attacher! s z w|nodeName! s z w|source! #685 z w
VolumeAttachmentStatus|attachError #690|attached! b z w|attachmentMetadata {}s|detachError #690
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #748 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#688 w|kind s|metadata #745 z w
VolumeError|errorCode i|message s o|time t w
VolumeNodeResources|count i
=io.k8s.api.storage.v1alpha1 storage.k8s.io v1alpha1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #748 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#693 w|kind s|metadata #745 z w
=io.k8s.api.storage.v1beta1 storage.k8s.io v1beta1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #748 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#696 w|kind s|metadata #745 z w
=io.k8s.api.storagemigration.v1alpha1 storagemigration.k8s.io v1alpha1
GroupVersionResource|group s o|resource s o|version s o
MigrationCondition|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
StorageVersionMigration@|apiVersion s|kind s|metadata #748 z w|spec #703 z w|status #704 z w
StorageVersionMigrationList@|apiVersion s|items! []#701 lmap ktype mtype smerge w|kind s|metadata #745 z w
StorageVersionMigrationSpec|continueToken s o|resource! #699 z w
StorageVersionMigrationStatus|conditions []#700 lmap ktype mtype smerge|resourceVersion s o
=io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1 apiextensions.k8s.io v1
CustomResourceColumnDefinition|description s o|format s o|jsonPath! s z w|name! s z w|priority i o|type! s z w
CustomResourceConversion|strategy! s z w|webhook #729
CustomResourceDefinition@|apiVersion s|kind s|metadata #748 z w|spec! #712 z w|status #713 z w
CustomResourceDefinitionCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
CustomResourceDefinitionList@|apiVersion s|items! []#708 w|kind s|metadata #745 z w
CustomResourceDefinitionNames|categories []s latomic|kind! s z w|listKind s o|plural! s z w|shortNames []s latomic|singular s o
CustomResourceDefinitionSpec|conversion #707|group! s z w|names! #711 z w|preserveUnknownFields b o|scope! s z w|versions! []#714 latomic w
CustomResourceDefinitionStatus|acceptedNames #711 z w|conditions []#709 lmap ktype w|storedVersions []s latomic w
CustomResourceDefinitionVersion|additionalPrinterColumns []#706 latomic|deprecated b o|deprecationWarning s|name! s z w|schema #718|selectableFields []#725 latomic|served! b z w|storage! b z w|subresources #717
CustomResourceSubresourceScale|labelSelectorPath s|specReplicasPath! s z w|statusReplicasPath! s z w
CustomResourceSubresourceStatus
CustomResourceSubresources|scale #715|status #716
CustomResourceValidation|openAPIV3Schema #721
ExternalDocumentation|description s o|url s o
JSON~*
JSONSchemaProps|$ref s|$schema s o|additionalItems B|additionalProperties B|allOf []#721 latomic|anyOf []#721 latomic|default *|definitions {}#721|dependencies {}S|description s o|enum []* latomic|example *|exclusiveMaximum b o|exclusiveMinimum b o|externalDocs #719|format s o|id s o|items A|maxItems l|maxLength l|maxProperties l|maximum n|minItems l|minLength l|minProperties l|minimum n|multipleOf n|not #721|nullable b o|oneOf []#721 latomic|pattern s o|patternProperties {}#721|properties {}#721|required []s latomic|title s o|type s o|uniqueItems b o|x-kubernetes-embedded-resource b o|x-kubernetes-int-or-string b o|x-kubernetes-list-map-keys []s latomic|x-kubernetes-list-type s|x-kubernetes-map-type s|x-kubernetes-preserve-unknown-fields b|x-kubernetes-validations []#727 lmap krule mrule smerge
JSONSchemaPropsOrArray~A
JSONSchemaPropsOrBool~B
JSONSchemaPropsOrStringArray~S
SelectableField|jsonPath! s z w
ServiceReference|name! s z w|namespace! s z w|path s|port i
ValidationRule|fieldPath s o|message s o|messageExpression s o|optionalOldSelf b|reason s|rule! s z w
WebhookClientConfig|caBundle y o|service #726|url s
WebhookConversion|clientConfig #728|conversionReviewVersions! []s latomic w
=io.k8s.apimachinery.pkg.api.resource - -
Quantity~q
=io.k8s.apimachinery.pkg.apis.meta.v1 - v1
APIGroup@|apiVersion s|kind s|name! s z w|preferredVersion #742 z w|serverAddressByClientCIDRs []#752 latomic|versions! []#742 latomic w
APIGroupList@|apiVersion s|groups! []#733 latomic w|kind s
APIResource|categories []s latomic|group s o|kind! s z w|name! s z w|namespaced! b z w|shortNames []s latomic|singularName! s z w|storageVersionHash s o|verbs! []s w|version s o
APIResourceList@|apiVersion s|groupVersion! s z w|kind s|resources! []#735 latomic w
APIVersions@|apiVersion s|kind s|serverAddressByClientCIDRs! []#752 latomic w|versions! []s latomic w
Condition|lastTransitionTime! t w|message! s z w|observedGeneration l o|reason! s z w|status! s z w|type! s z w
DeleteOptions@*|apiVersion s|dryRun []s latomic|gracePeriodSeconds l|ignoreStoreReadErrorWithClusterBreakingPotential b|kind s|orphanDependents b|preconditions #751|propagationPolicy s
FieldSelectorRequirement|key! s z w|operator! s z w|values []s latomic
FieldsV1~f
GroupVersionForDiscovery|groupVersion! s z w|version! s z w
LabelSelector aatomic|matchExpressions []#744 latomic|matchLabels {}s
LabelSelectorRequirement|key! s z w|operator! s z w|values []s latomic
ListMeta|continue s o|remainingItemCount l|resourceVersion s o|selfLink s o
ManagedFieldsEntry|apiVersion s o|fieldsType s o|fieldsV1 f|manager s o|operation s o|subresource s o|time t
MicroTime~m
ObjectMeta|annotations {}s|creationTimestamp t|deletionGracePeriodSeconds l|deletionTimestamp t|finalizers []s lset smerge|generateName s o|generation l o|labels {}s|managedFields []#746 latomic|name s o|namespace s o|ownerReferences []#749 lmap kuid muid smerge|resourceVersion s o|selfLink s o|uid s o
OwnerReference aatomic|apiVersion! s z w|blockOwnerDeletion b|controller b|kind! s z w|name! s z w|uid! s z w
Patch~p
Preconditions|resourceVersion s|uid s
ServerAddressByClientCIDR|clientCIDR! s z w|serverAddress! s z w
Status@|apiVersion s|code i o|details #755|kind s|message s o|metadata #745 z w|reason s o|status s o
StatusCause|field s o|message s o|reason s o
StatusDetails|causes []#754 latomic|group s o|kind s o|name s o|retryAfterSeconds i o|uid s o
Time~t
WatchEvent@*|object! o w|type! s z w
=io.k8s.apimachinery.pkg.runtime - -
RawExtension~o
=io.k8s.apimachinery.pkg.util.intstr - -
IntOrString~x
=io.k8s.apimachinery.pkg.version - -
Info|buildDate! s z|compiler! s z|emulationMajor s|emulationMinor s|gitCommit! s z|gitTreeState! s z|gitVersion! s z|goVersion! s z|major! s z|minCompatibilityMajor s|minCompatibilityMinor s|minor! s z|platform! s z
=io.k8s.kube-aggregator.pkg.apis.apiregistration.v1 apiregistration.k8s.io v1
APIService@|apiVersion s|kind s|metadata #748 z w|spec #768 z w|status #769 z w
APIServiceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
APIServiceList@|apiVersion s|items! []#765 w|kind s|metadata #745 z w
APIServiceSpec|caBundle y latomic o|group s o|groupPriorityMinimum! i z w|insecureSkipTLSVerify b o|service #770|version s o|versionPriority! i z w
APIServiceStatus|conditions []#766 lmap ktype mtype smerge
ServiceReference|name s o|namespace s o|port i`;

/** The group versions that have DeleteOptions and WatchEvent, separated by spaces. */
export const everyGroupVersion = [
  '/v1',
  'admission.k8s.io/v1',
  'admission.k8s.io/v1beta1',
  'admissionregistration.k8s.io/v1',
  'admissionregistration.k8s.io/v1alpha1',
  'admissionregistration.k8s.io/v1beta1',
  'apiextensions.k8s.io/v1',
  'apiextensions.k8s.io/v1beta1',
  'apiregistration.k8s.io/v1',
  'apiregistration.k8s.io/v1beta1',
  'apps/v1',
  'apps/v1beta1',
  'apps/v1beta2',
  'authentication.k8s.io/v1',
  'authentication.k8s.io/v1alpha1',
  'authentication.k8s.io/v1beta1',
  'authorization.k8s.io/v1',
  'authorization.k8s.io/v1beta1',
  'autoscaling/v1',
  'autoscaling/v2',
  'autoscaling/v2beta1',
  'autoscaling/v2beta2',
  'batch/v1',
  'batch/v1beta1',
  'certificates.k8s.io/v1',
  'certificates.k8s.io/v1alpha1',
  'certificates.k8s.io/v1beta1',
  'coordination.k8s.io/v1',
  'coordination.k8s.io/v1alpha2',
  'coordination.k8s.io/v1beta1',
  'discovery.k8s.io/v1',
  'discovery.k8s.io/v1beta1',
  'events.k8s.io/v1',
  'events.k8s.io/v1beta1',
  'extensions/v1beta1',
  'flowcontrol.apiserver.k8s.io/v1',
  'flowcontrol.apiserver.k8s.io/v1beta1',
  'flowcontrol.apiserver.k8s.io/v1beta2',
  'flowcontrol.apiserver.k8s.io/v1beta3',
  'imagepolicy.k8s.io/v1alpha1',
  'internal.apiserver.k8s.io/v1alpha1',
  'networking.k8s.io/v1',
  'networking.k8s.io/v1beta1',
  'node.k8s.io/v1',
  'node.k8s.io/v1alpha1',
  'node.k8s.io/v1beta1',
  'policy/v1',
  'policy/v1beta1',
  'rbac.authorization.k8s.io/v1',
  'rbac.authorization.k8s.io/v1alpha1',
  'rbac.authorization.k8s.io/v1beta1',
  'resource.k8s.io/v1',
  'resource.k8s.io/v1alpha3',
  'resource.k8s.io/v1beta1',
  'resource.k8s.io/v1beta2',
  'scheduling.k8s.io/v1',
  'scheduling.k8s.io/v1alpha1',
  'scheduling.k8s.io/v1beta1',
  'storage.k8s.io/v1',
  'storage.k8s.io/v1alpha1',
  'storage.k8s.io/v1beta1',
  'storagemigration.k8s.io/v1alpha1',
].join(' ');
