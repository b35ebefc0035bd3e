// Generated from the source of Kubernetes v1.35.6 by `npm run generate`. Do not edit.

/** The format is described in packages/api/generate/facts.ts. */
export const factsText = `=io.k8s.api.admissionregistration.v1 admissionregistration.k8s.io v1
ApplyConfiguration|expression s o
AuditAnnotation|key! s z w|valueExpression! s z w
ExpressionWarning|fieldRef! s z w|warning! s z w
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#17 latomic|matchPolicy s|namespaceSelector #773|objectSelector #773|resourceRules []#17 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #778 z w|spec #12 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #778 z w|spec #10 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#8 w|kind s|metadata #775 z w
MutatingAdmissionPolicyBindingSpec|matchResources #6|paramRef #19|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#7 w|kind s|metadata #775 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchConstraints #6|mutations []#16 latomic|paramKind #18|reinvocationPolicy s o|variables []#34 latomic
MutatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #35 z w|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #773|objectSelector #773|reinvocationPolicy s|rules []#20 latomic|sideEffects! s n|timeoutSeconds i
MutatingWebhookConfiguration@|apiVersion s|kind s|metadata #778 z w|webhooks []#13 lmap kname mname smerge
MutatingWebhookConfigurationList@|apiVersion s|items! []#14 w|kind s|metadata #775 z w
Mutation|applyConfiguration #1|jsonPatch #4|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #773
RuleWithOperations|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resources []s latomic|scope s
ServiceReference|name! s z w|namespace! s z w|path s|port i
TypeChecking|expressionWarnings []#3 latomic
ValidatingAdmissionPolicy@|apiVersion s|kind s|metadata #778 z w|spec #28 z w|status #29 z w
ValidatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #778 z w|spec #26 z w
ValidatingAdmissionPolicyBindingList@|apiVersion s|items! []#24 w|kind s|metadata #775 z w
ValidatingAdmissionPolicyBindingSpec|matchResources #6|paramRef #19|policyName s o|validationActions []s lset
ValidatingAdmissionPolicyList@|apiVersion s|items! []#23 w|kind s|metadata #775 z w
ValidatingAdmissionPolicySpec|auditAnnotations []#2 latomic|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchConstraints #6|paramKind #18|validations []#33 latomic|variables []#34 lmap kname mname smerge
ValidatingAdmissionPolicyStatus|conditions []#767 lmap ktype|observedGeneration l o|typeChecking #22
ValidatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #35 z w|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #773|objectSelector #773|rules []#20 latomic|sideEffects! s n|timeoutSeconds i
ValidatingWebhookConfiguration@|apiVersion s|kind s|metadata #778 z w|webhooks []#30 lmap kname mname smerge
ValidatingWebhookConfigurationList@|apiVersion s|items! []#31 w|kind s|metadata #775 z w
Validation|expression! s z w|message s o|messageExpression s o|reason s
Variable aatomic|expression! s z w|name! s z w
WebhookClientConfig|caBundle y o|service #21|url s
=io.k8s.api.admissionregistration.v1alpha1 admissionregistration.k8s.io v1alpha1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#48 latomic|matchPolicy s|namespaceSelector #773|objectSelector #773|resourceRules []#48 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #778 z w|spec #46 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #778 z w|spec #44 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#42 w|kind s|metadata #775 z w
MutatingAdmissionPolicyBindingSpec|matchResources #40|paramRef #50|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#41 w|kind s|metadata #775 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#39 lmap kname mname smerge|matchConstraints #40|mutations []#47 latomic|paramKind #49|reinvocationPolicy s o|variables []#51 latomic
Mutation|applyConfiguration #37|jsonPatch #38|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #773
Variable|expression! s z w|name! s z w
=io.k8s.api.admissionregistration.v1beta1 admissionregistration.k8s.io v1beta1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#64 latomic|matchPolicy s|namespaceSelector #773|objectSelector #773|resourceRules []#64 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #778 z w|spec #62 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #778 z w|spec #60 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#58 w|kind s|metadata #775 z w
MutatingAdmissionPolicyBindingSpec|matchResources #56|paramRef #66|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#57 w|kind s|metadata #775 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#55 lmap kname mname smerge|matchConstraints #56|mutations []#63 latomic|paramKind #65|reinvocationPolicy s o|variables []#67 latomic
Mutation|applyConfiguration #53|jsonPatch #54|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #773
Variable aatomic|expression! s z w|name! s z w
=io.k8s.api.apiserverinternal.v1alpha1 internal.apiserver.k8s.io v1alpha1
ServerStorageVersion|apiServerID s o|decodableVersions []s lset|encodingVersion s o|servedVersions []s lset
StorageVersion@|apiVersion s|kind s|metadata #778 z w|spec! #73 z w|status! #74 z w
StorageVersionCondition|lastTransitionTime t w|message! s o|observedGeneration l o|reason! s z w|status! s z w|type! s z w
StorageVersionList@|apiVersion s|items! []#70 w|kind s|metadata #775 z w
StorageVersionSpec
StorageVersionStatus|commonEncodingVersion s|conditions []#71 lmap ktype|storageVersions []#69 lmap kapiServerID
=io.k8s.api.apps.v1 apps v1
ControllerRevision@|apiVersion s|data o w|kind s|metadata #778 z w|revision! l z w
ControllerRevisionList@|apiVersion s|items! []#76 w|kind s|metadata #775 z w
DaemonSet@|apiVersion s|kind s|metadata #778 z w|spec #81 z w|status #82 z w
DaemonSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
DaemonSetList@|apiVersion s|items! []#78 w|kind s|metadata #775 z w
DaemonSetSpec|minReadySeconds i o|revisionHistoryLimit i|selector! #773 n|template! #370 z w|updateStrategy #83 z w
DaemonSetStatus|collisionCount i|conditions []#79 lmap ktype mtype smerge|currentNumberScheduled! i z w|desiredNumberScheduled! i z w|numberAvailable i o|numberMisscheduled! i z w|numberReady! i z w|numberUnavailable i o|observedGeneration l o|updatedNumberScheduled i o
DaemonSetUpdateStrategy|rollingUpdate #95|type s o
Deployment@|apiVersion s|kind s|metadata #778 z w|spec #87 z w|status #88 z w
DeploymentCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
DeploymentList@|apiVersion s|items! []#84 w|kind s|metadata #775 z w
DeploymentSpec|minReadySeconds i o|paused b o|progressDeadlineSeconds i|replicas i|revisionHistoryLimit i|selector! #773 n|strategy #89 sretainKeys z w|template! #370 z w
DeploymentStatus|availableReplicas i o|collisionCount i|conditions []#85 lmap ktype mtype smerge|observedGeneration l o|readyReplicas i o|replicas i o|terminatingReplicas i|unavailableReplicas i o|updatedReplicas i o
DeploymentStrategy|rollingUpdate #96|type s o
ReplicaSet@|apiVersion s|kind s|metadata #778 z w|spec #93 z w|status #94 z w
ReplicaSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
ReplicaSetList@|apiVersion s|items! []#90 w|kind s|metadata #775 z w
ReplicaSetSpec|minReadySeconds i o|replicas i|selector! #773 n|template #370 z w
ReplicaSetStatus|availableReplicas i o|conditions []#91 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w|terminatingReplicas i
RollingUpdateDaemonSet|maxSurge x|maxUnavailable x
RollingUpdateDeployment|maxSurge x|maxUnavailable x
RollingUpdateStatefulSetStrategy|maxUnavailable x|partition i
StatefulSet@|apiVersion s|kind s|metadata #778 z w|spec #103 z w|status #104 z w
StatefulSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
StatefulSetList@|apiVersion s|items! []#98 w|kind s|metadata #775 z w
StatefulSetOrdinals|start i w
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted s o|whenScaled s o
StatefulSetSpec|minReadySeconds i o|ordinals #101|persistentVolumeClaimRetentionPolicy #102|podManagementPolicy s o|replicas i|revisionHistoryLimit i|selector! #773 n|serviceName s w|template! #370 z w|updateStrategy #105 z w|volumeClaimTemplates []#338 latomic
StatefulSetStatus|availableReplicas i w|collisionCount i|conditions []#99 lmap ktype mtype smerge|currentReplicas i o|currentRevision s o|observedGeneration l o|readyReplicas i o|replicas! i z w|updateRevision s o|updatedReplicas i o
StatefulSetUpdateStrategy|rollingUpdate #97|type s o
=io.k8s.api.authentication.v1 authentication.k8s.io v1
BoundObjectReference|apiVersion s o|kind s o|name s o|uid s o
SelfSubjectReview@|apiVersion s|kind s|metadata #778 z w|status #109 z w
SelfSubjectReviewStatus|userInfo #116 z w
TokenRequest@|apiVersion s|kind s|metadata #778 z w|spec! #111 z w|status #112 z w
TokenRequestSpec|audiences! []s latomic w|boundObjectRef #107 n|expirationSeconds l n
TokenRequestStatus|expirationTimestamp! t w|token! s z w
TokenReview@|apiVersion s|kind s|metadata #778 z w|spec! #114 z w|status #115 z w
TokenReviewSpec|audiences []s latomic|token s o
TokenReviewStatus|audiences []s latomic|authenticated b o|error s o|user #116 z w
UserInfo|extra {}[]s|groups []s latomic|uid s o|username s o
=io.k8s.api.authorization.v1 authorization.k8s.io v1
FieldSelectorAttributes|rawSelector s o|requirements []#769 latomic
LabelSelectorAttributes|rawSelector s o|requirements []#774 latomic
LocalSubjectAccessReview@|apiVersion s|kind s|metadata #778 z w|spec! #130 z w|status #131 z w
NonResourceAttributes|path s o|verb s o
NonResourceRule|nonResourceURLs []s latomic|verbs! []s latomic w
ResourceAttributes|fieldSelector #118|group s o|labelSelector #119|name s o|namespace s o|resource s o|subresource s o|verb s o|version s o
ResourceRule|apiGroups []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
SelfSubjectAccessReview@|apiVersion s|kind s|metadata #778 z w|spec! #126 z w|status #131 z w
SelfSubjectAccessReviewSpec|nonResourceAttributes #121|resourceAttributes #123
SelfSubjectRulesReview@|apiVersion s|kind s|metadata #778 z w|spec! #128 z w|status #132 z w
SelfSubjectRulesReviewSpec|namespace s o
SubjectAccessReview@|apiVersion s|kind s|metadata #778 z w|spec! #130 z w|status #131 z w
SubjectAccessReviewSpec|extra {}[]s|groups []s latomic|nonResourceAttributes #121|resourceAttributes #123|uid s o|user s o
SubjectAccessReviewStatus|allowed! b z w|denied b o|evaluationError s o|reason s o
SubjectRulesReviewStatus|evaluationError s o|incomplete! b z w|nonResourceRules! []#122 latomic w|resourceRules! []#124 latomic w
=io.k8s.api.autoscaling.v1 autoscaling v1
CrossVersionObjectReference aatomic|apiVersion s o|kind! s z w|name! s z w
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #778 z w|spec #137 z w|status #138 z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#135 w|kind s|metadata #775 z w
HorizontalPodAutoscalerSpec|maxReplicas! i z w|minReplicas i|scaleTargetRef! #134 z w|targetCPUUtilizationPercentage i
HorizontalPodAutoscalerStatus|currentCPUUtilizationPercentage i|currentReplicas! i z w|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
Scale@|apiVersion s|kind s|metadata #778 z w|spec #140 z w|status #141 z w
ScaleSpec|replicas i o
ScaleStatus|replicas! i z w|selector s o
=io.k8s.api.autoscaling.v2 autoscaling v2
ContainerResourceMetricSource|container! s z w|name! s z w|target! #159 z w
ContainerResourceMetricStatus|container! s z w|current! #160 z w|name! s z w
CrossVersionObjectReference|apiVersion s o|kind! s z w|name! s z w
ExternalMetricSource|metric! #156 z w|target! #159 z w
ExternalMetricStatus|current! #160 z w|metric! #156 z w
HPAScalingPolicy|periodSeconds! i z w|type! s z w|value! i z w
HPAScalingRules|policies []#148 latomic|selectPolicy s|stabilizationWindowSeconds i|tolerance q
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #778 z w|spec #154 z w|status #155 z w
HorizontalPodAutoscalerBehavior|scaleDown #149|scaleUp #149
HorizontalPodAutoscalerCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#150 w|kind s|metadata #775 z w
HorizontalPodAutoscalerSpec|behavior #151|maxReplicas! i z w|metrics []#157 latomic|minReplicas i|scaleTargetRef! #145 z w
HorizontalPodAutoscalerStatus|conditions []#152 lmap ktype mtype smerge|currentMetrics []#158 latomic w|currentReplicas i o|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
MetricIdentifier|name! s z w|selector #773
MetricSpec|containerResource #143|external #146|object #161|pods #163|resource #165|type! s z w
MetricStatus|containerResource #144|external #147|object #162|pods #164|resource #166|type! s z w
MetricTarget|averageUtilization i|averageValue q|type! s z w|value q
MetricValueStatus|averageUtilization i|averageValue q|value q
ObjectMetricSource|describedObject! #145 z w|metric! #156 z w|target! #159 z w
ObjectMetricStatus|current! #160 z w|describedObject! #145 z w|metric! #156 z w
PodsMetricSource|metric! #156 z w|target! #159 z w
PodsMetricStatus|current! #160 z w|metric! #156 z w
ResourceMetricSource|name! s z w|target! #159 z w
ResourceMetricStatus|current! #160 z w|name! s z w
=io.k8s.api.batch.v1 batch v1
CronJob@|apiVersion s|kind s|metadata #778 z w|spec #170 z w|status #171 z w
CronJobList@|apiVersion s|items! []#168 w|kind s|metadata #775 z w
CronJobSpec|concurrencyPolicy s o|failedJobsHistoryLimit i|jobTemplate! #177 z w|schedule! s z w|startingDeadlineSeconds l|successfulJobsHistoryLimit i|suspend b|timeZone s
CronJobStatus|active []#336 latomic|lastScheduleTime t|lastSuccessfulTime t
Job@|apiVersion s|kind s|metadata #778 z w|spec #175 z w|status #176 z w
JobCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
JobList@|apiVersion s|items! []#172 w|kind s|metadata #775 z w
JobSpec|activeDeadlineSeconds l|backoffLimit i|backoffLimitPerIndex i|completionMode s|completions i|managedBy s|manualSelector b|maxFailedIndexes i|parallelism i|podFailurePolicy #178|podReplacementPolicy s|selector #773|successPolicy #182|suspend b|template! #370 z w|ttlSecondsAfterFinished i
JobStatus|active i o|completedIndexes s o|completionTime t|conditions []#173 latomic mtype smerge|failed i o|failedIndexes s|ready i|startTime t|succeeded i o|terminating i|uncountedTerminatedPods #184
JobTemplateSpec|metadata #778 z w|spec #175 z w
PodFailurePolicy|rules! []#181 latomic w
PodFailurePolicyOnExitCodesRequirement|containerName s|operator! s z w|values! []i lset w
PodFailurePolicyOnPodConditionsPattern|status s w|type! s z w
PodFailurePolicyRule|action! s z w|onExitCodes #179|onPodConditions []#180 latomic
SuccessPolicy|rules! []#183 latomic w
SuccessPolicyRule|succeededCount i|succeededIndexes s
UncountedTerminatedPods|failed []s lset|succeeded []s lset
=io.k8s.api.certificates.v1 certificates.k8s.io v1
CertificateSigningRequest@|apiVersion s|kind s|metadata #778 z w|spec! #189 z w|status #190 z w
CertificateSigningRequestCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
CertificateSigningRequestList@|apiVersion s|items! []#186 w|kind s|metadata #775 z w
CertificateSigningRequestSpec|expirationSeconds i|extra {}[]s|groups []s latomic|request! y w|signerName! s z w|uid s o|usages []s latomic|username s o
CertificateSigningRequestStatus|certificate y o|conditions []#187 lmap ktype
=io.k8s.api.certificates.v1alpha1 certificates.k8s.io v1alpha1
ClusterTrustBundle@|apiVersion s|kind s|metadata #778 z w|spec! #194 z w
ClusterTrustBundleList@|apiVersion s|items! []#192 w|kind s|metadata #775 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
PodCertificateRequest@|apiVersion s|kind s|metadata #778 z w|spec! #197 z w|status #198 z w
PodCertificateRequestList@|apiVersion s|items! []#195 w|kind s|metadata #775 z w
PodCertificateRequestSpec|maxExpirationSeconds i d86400|nodeName! s z w|nodeUID! s z w|pkixPublicKey! y w|podName! s z w|podUID! s z w|proofOfPossession! y w|serviceAccountName! s z w|serviceAccountUID! s z w|signerName! s z w|unverifiedUserAnnotations {}s
PodCertificateRequestStatus|beginRefreshAt t|certificateChain s o|conditions []#767 lmap ktype mtype smerge|notAfter t|notBefore t
=io.k8s.api.certificates.v1beta1 certificates.k8s.io v1beta1
ClusterTrustBundle@|apiVersion s|kind s|metadata #778 z w|spec! #202 z w
ClusterTrustBundleList@|apiVersion s|items! []#200 w|kind s|metadata #775 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
PodCertificateRequest@|apiVersion s|kind s|metadata #778 z w|spec! #205 z w|status #206 z w
PodCertificateRequestList@|apiVersion s|items! []#203 w|kind s|metadata #775 z w
PodCertificateRequestSpec|maxExpirationSeconds i d86400|nodeName! s z w|nodeUID! s z w|pkixPublicKey! y w|podName! s z w|podUID! s z w|proofOfPossession! y w|serviceAccountName! s z w|serviceAccountUID! s z w|signerName! s z w|unverifiedUserAnnotations {}s
PodCertificateRequestStatus|beginRefreshAt t|certificateChain s o|conditions []#767 lmap ktype mtype smerge|notAfter t|notBefore t
=io.k8s.api.coordination.v1 coordination.k8s.io v1
Lease@|apiVersion s|kind s|metadata #778 z w|spec #210 z w
LeaseList@|apiVersion s|items! []#208 w|kind s|metadata #775 z w
LeaseSpec|acquireTime m|holderIdentity s|leaseDurationSeconds i|leaseTransitions i|preferredHolder s|renewTime m|strategy s
=io.k8s.api.coordination.v1alpha2 coordination.k8s.io v1alpha2
LeaseCandidate@|apiVersion s|kind s|metadata #778 z w|spec #214 z w
LeaseCandidateList@|apiVersion s|items! []#212 w|kind s|metadata #775 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.coordination.v1beta1 coordination.k8s.io v1beta1
LeaseCandidate@|apiVersion s|kind s|metadata #778 z w|spec #218 z w
LeaseCandidateList@|apiVersion s|items! []#216 w|kind s|metadata #775 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.core.v1 - v1
AWSElasticBlockStoreVolumeSource|fsType s o|partition i o|readOnly b o|volumeID! s z w
Affinity|nodeAffinity #319|podAffinity #350|podAntiAffinity #352
AppArmorProfile|localhostProfile s|type! s z w
AttachedVolume|devicePath! s z w|name! s z w
AzureDiskVolumeSource|cachingMode s dReadWrite|diskName! s z w|diskURI! s z w|fsType s dext4|kind s dShared|readOnly b
AzureFilePersistentVolumeSource|readOnly b o|secretName! s z w|secretNamespace s n|shareName! s z w
AzureFileVolumeSource|readOnly b o|secretName! s z w|shareName! s z w
Binding@|apiVersion s|kind s|metadata #778 z w|target! #336 z w
CSIPersistentVolumeSource|controllerExpandSecretRef #404|controllerPublishSecretRef #404|driver! s z w|fsType s o|nodeExpandSecretRef #404|nodePublishSecretRef #404|nodeStageSecretRef #404|readOnly b o|volumeAttributes {}s|volumeHandle! s z w
CSIVolumeSource|driver! s z w|fsType s|nodePublishSecretRef #308|readOnly b|volumeAttributes {}s
Capabilities|add []s latomic|drop []s latomic
CephFSPersistentVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #404|user s o
CephFSVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #308|user s o
CinderPersistentVolumeSource|fsType s o|readOnly b o|secretRef #404|volumeID! s z w
CinderVolumeSource|fsType s o|readOnly b o|secretRef #308|volumeID! s z w
ClientIPConfig|timeoutSeconds i
ClusterTrustBundleProjection|labelSelector #773|name s|optional b|path! s z w|signerName s
ComponentCondition|error s o|message s o|status! s z w|type! s z w
ComponentStatus@|apiVersion s|conditions []#237 lmap ktype mtype smerge|kind s|metadata #778 z w
ComponentStatusList@|apiVersion s|items! []#238 w|kind s|metadata #775 z w
ConfigMap@|apiVersion s|binaryData {}y|data {}s|immutable b|kind s|metadata #778 z w
ConfigMapEnvSource|name s o|optional b
ConfigMapKeySelector aatomic|key! s z w|name s o|optional b
ConfigMapList@|apiVersion s|items! []#240 w|kind s|metadata #775 z w
ConfigMapNodeConfigSource|kubeletConfigKey! s z w|name! s z w|namespace! s z w|resourceVersion s o|uid s o
ConfigMapProjection|items []#298 latomic|name s o|optional b
ConfigMapVolumeSource|defaultMode i|items []#298 latomic|name s o|optional b
Container|args []s latomic|command []s latomic|env []#271 lmap kname mname smerge|envFrom []#270 latomic|image s o|imagePullPolicy s o|lifecycle #299|livenessProbe #374|name! s z w|ports []#250 lmap kcontainerPort,protocol mcontainerPort smerge|readinessProbe #374|resizePolicy []#251 latomic|resources #391 z w|restartPolicy s|restartPolicyRules []#252 latomic|securityContext #406|startupProbe #374|stdin b o|stdinOnce b o|terminationMessagePath s o|terminationMessagePolicy s o|tty b o|volumeDevices []#429 lmap kdevicePath mdevicePath smerge|volumeMounts []#430 lmap kmountPath mmountPath smerge|workingDir s o
ContainerExtendedResourceRequest|containerName! s z w|requestName! s z w|resourceName! s z w
ContainerImage|names []s latomic w|sizeBytes l o
ContainerPort|containerPort! i z w|hostIP s o|hostPort i o|name s o|protocol s dTCP o
ContainerResizePolicy|resourceName! s z w|restartPolicy! s z w
ContainerRestartRule|action! s o|exitCodes #253
ContainerRestartRuleOnExitCodes|operator! s o|values []i lset
ContainerState|running #255|terminated #256|waiting #257
ContainerStateRunning|startedAt t w
ContainerStateTerminated|containerID s o|exitCode! i z w|finishedAt t w|message s o|reason s o|signal i o|startedAt t w
ContainerStateWaiting|message s o|reason s o
ContainerStatus|allocatedResources {}q|allocatedResourcesStatus []#392 lmap kname mname smerge|containerID s o|image! s z w|imageID! s z w|lastState #254 z w|name! s z w|ready! b z w|resources #391|restartCount! i z w|started b|state #254 z w|stopSignal s|user #259|volumeMounts []#431 lmap kmountPath mmountPath smerge
ContainerUser|linux #305
DaemonEndpoint|Port! i z w
DownwardAPIProjection|items []#262 latomic
DownwardAPIVolumeFile|fieldRef #335|mode i|path! s z w|resourceFieldRef #385
DownwardAPIVolumeSource|defaultMode i|items []#262 latomic
EmptyDirVolumeSource|medium s o|sizeLimit q
EndpointAddress aatomic|hostname s o|ip! s z w|nodeName s|targetRef #336
EndpointPort aatomic|appProtocol s|name s o|port! i z w|protocol s o
EndpointSubset|addresses []#265 latomic|notReadyAddresses []#265 latomic|ports []#266 latomic
Endpoints@|apiVersion s|kind s|metadata #778 z w|subsets []#267 latomic
EndpointsList@|apiVersion s|items! []#268 w|kind s|metadata #775 z w
EnvFromSource|configMapRef #241|prefix s o|secretRef #400
EnvVar|name! s z w|value s o|valueFrom #272
EnvVarSource|configMapKeyRef #242|fieldRef #335|fileKeyRef #281|resourceFieldRef #385|secretKeyRef #401
EphemeralContainer|args []s latomic|command []s latomic|env []#271 lmap kname mname smerge|envFrom []#270 latomic|image s o|imagePullPolicy s o|lifecycle #299|livenessProbe #374|name! s z w|ports []#250 lmap kcontainerPort,protocol mcontainerPort smerge|readinessProbe #374|resizePolicy []#251 latomic|resources #391 z w|restartPolicy s|restartPolicyRules []#252 latomic|securityContext #406|startupProbe #374|stdin b o|stdinOnce b o|targetContainerName s o|terminationMessagePath s o|terminationMessagePolicy s o|tty b o|volumeDevices []#429 lmap kdevicePath mdevicePath smerge|volumeMounts []#430 lmap kmountPath mmountPath smerge|workingDir s o
EphemeralVolumeSource|volumeClaimTemplate #343
Event@|action s o|apiVersion s|count i o|eventTime m w|firstTimestamp t w|involvedObject! #336 z w|kind s|lastTimestamp t w|message s o|metadata! #778 z w|reason s o|related #336|reportingComponent s w|reportingInstance s w|series #277|source #278 z w|type s o
EventList@|apiVersion s|items! []#275 w|kind s|metadata #775 z w
EventSeries|count i o|lastObservedTime m w
EventSource|component s o|host s o
ExecAction|command []s latomic
FCVolumeSource|fsType s o|lun i|readOnly b o|targetWWNs []s latomic|wwids []s latomic
FileKeySelector aatomic|key! s z w|optional b|path! s z w|volumeName! s z w
FlexPersistentVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #404
FlexVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #308
FlockerVolumeSource|datasetName s o|datasetUUID s o
GCEPersistentDiskVolumeSource|fsType s o|partition i o|pdName! s z w|readOnly b o
GRPCAction|port! i z w|service s n
GitRepoVolumeSource|directory s o|repository! s z w|revision s o
GlusterfsPersistentVolumeSource|endpoints! s z w|endpointsNamespace s|path! s z w|readOnly b o
GlusterfsVolumeSource|endpoints! s z w|path! s z w|readOnly b o
HTTPGetAction|host s o|httpHeaders []#291 latomic|path s o|port! x w|scheme s o
HTTPHeader|name! s z w|value! s z w
HostAlias|hostnames []s latomic|ip! s z w
HostIP|ip! s z w
HostPathVolumeSource|path! s z w|type s
ISCSIPersistentVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #404|targetPortal! s z w
ISCSIVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #308|targetPortal! s z w
ImageVolumeSource|pullPolicy s o|reference s o
KeyToPath|key! s z w|mode i|path! s z w
Lifecycle|postStart #300|preStop #300|stopSignal s
LifecycleHandler|exec #279|httpGet #290|sleep #416|tcpSocket #420
LimitRange@|apiVersion s|kind s|metadata #778 z w|spec #304 z w
LimitRangeItem|default {}q|defaultRequest {}q|max {}q|maxLimitRequestRatio {}q|min {}q|type! s z w
LimitRangeList@|apiVersion s|items! []#301 w|kind s|metadata #775 z w
LimitRangeSpec|limits! []#302 latomic w
LinuxContainerUser|gid! l z w|supplementalGroups []l latomic|uid! l z w
LoadBalancerIngress|hostname s o|ip s o|ipMode s|ports []#371 latomic
LoadBalancerStatus|ingress []#306 latomic
LocalObjectReference aatomic|name s o
LocalVolumeSource|fsType s|path! s z w
ModifyVolumeStatus|status! s z w|targetVolumeAttributesClassName s o
NFSVolumeSource|path! s z w|readOnly b o|server! s z w
Namespace@|apiVersion s|kind s|metadata #778 z w|spec #315 z w|status #316 z w
NamespaceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NamespaceList@|apiVersion s|items! []#312 w|kind s|metadata #775 z w
NamespaceSpec|finalizers []s latomic
NamespaceStatus|conditions []#313 lmap ktype mtype smerge|phase s o
Node@|apiVersion s|kind s|metadata #778 z w|spec #331 z w|status #332 z w
NodeAddress|address! s z w|type! s z w
NodeAffinity|preferredDuringSchedulingIgnoredDuringExecution []#373 latomic|requiredDuringSchedulingIgnoredDuringExecution #328
NodeCondition|lastHeartbeatTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NodeConfigSource|configMap #244
NodeConfigStatus|active #321|assigned #321|error s o|lastKnownGood #321
NodeDaemonEndpoints|kubeletEndpoint #260 z w
NodeFeatures|supplementalGroupsPolicy b
NodeList@|apiVersion s|items! []#317 w|kind s|metadata #775 z w
NodeRuntimeHandler|features #327|name s w
NodeRuntimeHandlerFeatures|recursiveReadOnlyMounts b|userNamespaces b
NodeSelector aatomic|nodeSelectorTerms! []#330 latomic w
NodeSelectorRequirement|key! s z w|operator! s z w|values []s latomic
NodeSelectorTerm aatomic|matchExpressions []#329 latomic|matchFields []#329 latomic
NodeSpec|configSource #321|externalID s o|podCIDR s o|podCIDRs []s lset smerge|providerID s o|taints []#421 latomic|unschedulable b o
NodeStatus|addresses []#318 lmap ktype mtype smerge|allocatable {}q|capacity {}q|conditions []#320 lmap ktype mtype smerge|config #322|daemonEndpoints #323 z w|declaredFeatures []s latomic|features #324|images []#249 latomic|nodeInfo #334 z w|phase s o|runtimeHandlers []#326 latomic|volumesAttached []#223 latomic|volumesInUse []s latomic
NodeSwapStatus|capacity l
NodeSystemInfo|architecture! s z w|bootID! s z w|containerRuntimeVersion! s z w|kernelVersion! s z w|kubeProxyVersion! s z w|kubeletVersion! s z w|machineID! s z w|operatingSystem! s z w|osImage! s z w|swap #333|systemUUID! s z w
ObjectFieldSelector aatomic|apiVersion s o|fieldPath! s z w
ObjectReference aatomic|apiVersion s o|fieldPath s o|kind s o|name s o|namespace s o|resourceVersion s o|uid s o
PersistentVolume@|apiVersion s|kind s|metadata #778 z w|spec #346 z w|status #347 z w
PersistentVolumeClaim@|apiVersion s|kind s|metadata #778 z w|spec #341 z w|status #342 z w
PersistentVolumeClaimCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
PersistentVolumeClaimList@|apiVersion s|items! []#338 w|kind s|metadata #775 z w
PersistentVolumeClaimSpec|accessModes []s latomic|dataSource #426|dataSourceRef #427|resources #434 z w|selector #773|storageClassName s|volumeAttributesClassName s|volumeMode s|volumeName s o
PersistentVolumeClaimStatus|accessModes []s latomic|allocatedResourceStatuses {}s agranular|allocatedResources {}q|capacity {}q|conditions []#339 lmap ktype mtype smerge|currentVolumeAttributesClassName s|modifyVolumeStatus #310|phase s o
PersistentVolumeClaimTemplate|metadata #778 z w|spec! #341 z w
PersistentVolumeClaimVolumeSource|claimName! s z w|readOnly b o
PersistentVolumeList@|apiVersion s|items! []#337 w|kind s|metadata #775 z w
PersistentVolumeSpec|accessModes []s latomic|awsElasticBlockStore #220|azureDisk #224|azureFile #225|capacity {}q|cephfs #231|cinder #233|claimRef #336 agranular|csi #228|fc #280|flexVolume #282|flocker #284|gcePersistentDisk #285|glusterfs #288|hostPath #294|iscsi #295|local #309|mountOptions []s latomic|nfs #311|nodeAffinity #432|persistentVolumeReclaimPolicy s o|photonPersistentDisk #348|portworxVolume #372|quobyte #376|rbd #377|scaleIO #394|storageClassName s o|storageos #417|volumeAttributesClassName s|volumeMode s|vsphereVolume #435
PersistentVolumeStatus|lastPhaseTransitionTime t|message s o|phase s o|reason s o
PhotonPersistentDiskVolumeSource|fsType s o|pdID! s z w
Pod@|apiVersion s|kind s|metadata #778 z w|spec #366 z w|status #367 z w
PodAffinity|preferredDuringSchedulingIgnoredDuringExecution []#436 latomic|requiredDuringSchedulingIgnoredDuringExecution []#351 latomic
PodAffinityTerm|labelSelector #773|matchLabelKeys []s latomic|mismatchLabelKeys []s latomic|namespaceSelector #773|namespaces []s latomic|topologyKey! s z w
PodAntiAffinity|preferredDuringSchedulingIgnoredDuringExecution []#436 latomic|requiredDuringSchedulingIgnoredDuringExecution []#351 latomic
PodCertificateProjection|certificateChainPath s o|credentialBundlePath s o|keyPath s o|keyType! s o|maxExpirationSeconds i|signerName! s o|userAnnotations {}s
PodCondition|lastProbeTime t w|lastTransitionTime t w|message s o|observedGeneration l o|reason s o|status! s z w|type! s z w
PodDNSConfig|nameservers []s latomic|options []#356 latomic|searches []s latomic
PodDNSConfigOption|name s o|value s
PodExtendedResourceClaimStatus|requestMappings! []#248 latomic w|resourceClaimName! s z w
PodIP|ip! s z w
PodList@|apiVersion s|items! []#349 w|kind s|metadata #775 z w
PodOS|name! s z w
PodReadinessGate|conditionType! s z w
PodResourceClaim|name! s z w|resourceClaimName s|resourceClaimTemplateName s
PodResourceClaimStatus|name! s z w|resourceClaimName s
PodSchedulingGate|name! s z w
PodSecurityContext|appArmorProfile #222|fsGroup l|fsGroupChangePolicy s|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxChangePolicy s|seLinuxOptions #393|seccompProfile #398|supplementalGroups []l latomic|supplementalGroupsPolicy s|sysctls []#419 latomic|windowsOptions #437
PodSpec|activeDeadlineSeconds l|affinity #221|automountServiceAccountToken b|containers! []#247 lmap kname mname smerge w|dnsConfig #355|dnsPolicy s o|enableServiceLinks b|ephemeralContainers []#273 lmap kname mname smerge|hostAliases []#292 lmap kip mip smerge|hostIPC b o|hostNetwork b o|hostPID b o|hostUsers b|hostname s o|hostnameOverride s|imagePullSecrets []#308 lmap kname mname smerge|initContainers []#247 lmap kname mname smerge|nodeName s o|nodeSelector {}s aatomic|os #360|overhead {}q|preemptionPolicy s|priority i|priorityClassName s o|readinessGates []#361 latomic|resourceClaims []#362 lmap kname mname smerge,retainKeys|resources #391|restartPolicy s o|runtimeClassName s|schedulerName s o|schedulingGates []#364 lmap kname mname smerge|securityContext #365|serviceAccount s o|serviceAccountName s o|setHostnameAsFQDN b|shareProcessNamespace b|subdomain s o|terminationGracePeriodSeconds l|tolerations []#422 latomic|topologySpreadConstraints []#425 lmap ktopologyKey,whenUnsatisfiable mtopologyKey smerge|volumes []#428 lmap kname mname smerge,retainKeys|workloadRef #438
PodStatus|allocatedResources {}q|conditions []#354 lmap ktype mtype smerge|containerStatuses []#258 latomic|ephemeralContainerStatuses []#258 latomic|extendedResourceClaimStatus #357|hostIP s o|hostIPs []#293 latomic mip smerge|initContainerStatuses []#258 latomic|message s o|nominatedNodeName s o|observedGeneration l o|phase s o|podIP s o|podIPs []#358 lmap kip mip smerge|qosClass s o|reason s o|resize s o|resourceClaimStatuses []#363 lmap kname mname smerge,retainKeys|resources #391|startTime t
PodTemplate@|apiVersion s|kind s|metadata #778 z w|template #370 z w
PodTemplateList@|apiVersion s|items! []#368 w|kind s|metadata #775 z w
PodTemplateSpec|metadata #778 z w|spec #366 z w
PortStatus|error s|port! i z w|protocol! s z w
PortworxVolumeSource|fsType s o|readOnly b o|volumeID! s z w
PreferredSchedulingTerm|preference! #330 z w|weight! i z w
Probe|exec #279|failureThreshold i o|grpc #286|httpGet #290|initialDelaySeconds i o|periodSeconds i o|successThreshold i o|tcpSocket #420|terminationGracePeriodSeconds l|timeoutSeconds i o
ProjectedVolumeSource|defaultMode i|sources []#433 latomic w
QuobyteVolumeSource|group s o|readOnly b o|registry! s z w|tenant s o|user s o|volume! s z w
RBDPersistentVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #404|user s dadmin o
RBDVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #308|user s dadmin o
ReplicationController@|apiVersion s|kind s|metadata #778 z w|spec #382 z w|status #383 z w
ReplicationControllerCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
ReplicationControllerList@|apiVersion s|items! []#379 w|kind s|metadata #775 z w
ReplicationControllerSpec|minReadySeconds i o|replicas i d1|selector {}s aatomic|template #370
ReplicationControllerStatus|availableReplicas i o|conditions []#380 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w
ResourceClaim|name! s z w|request s o
ResourceFieldSelector aatomic|containerName s o|divisor q w|resource! s z w
ResourceHealth|health s o|resourceID! s z w
ResourceQuota@|apiVersion s|kind s|metadata #778 z w|spec #389 z w|status #390 z w
ResourceQuotaList@|apiVersion s|items! []#387 w|kind s|metadata #775 z w
ResourceQuotaSpec|hard {}q|scopeSelector #396|scopes []s latomic
ResourceQuotaStatus|hard {}q|used {}q
ResourceRequirements|claims []#384 lmap kname|limits {}q|requests {}q
ResourceStatus|name! s z w|resources []#386 lmap kresourceID
SELinuxOptions|level s o|role s o|type s o|user s o
ScaleIOPersistentVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #404 n|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScaleIOVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #308 n|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScopeSelector aatomic|matchExpressions []#397 latomic
ScopedResourceSelectorRequirement|operator! s z w|scopeName! s z w|values []s latomic
SeccompProfile|localhostProfile s|type! s z w
Secret@|apiVersion s|data {}y|immutable b|kind s|metadata #778 z w|stringData {}s|type s o
SecretEnvSource|name s o|optional b
SecretKeySelector aatomic|key! s z w|name s o|optional b
SecretList@|apiVersion s|items! []#399 w|kind s|metadata #775 z w
SecretProjection|items []#298 latomic|name s o|optional b
SecretReference aatomic|name s o|namespace s o
SecretVolumeSource|defaultMode i|items []#298 latomic|optional b|secretName s o
SecurityContext|allowPrivilegeEscalation b|appArmorProfile #222|capabilities #230|privileged b|procMount s|readOnlyRootFilesystem b|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxOptions #393|seccompProfile #398|windowsOptions #437
Service@|apiVersion s|kind s|metadata #778 z w|spec #413 z w|status #414 z w
ServiceAccount@|apiVersion s|automountServiceAccountToken b|imagePullSecrets []#308 latomic|kind s|metadata #778 z w|secrets []#336 lmap kname mname smerge
ServiceAccountList@|apiVersion s|items! []#408 w|kind s|metadata #775 z w
ServiceAccountTokenProjection|audience s o|expirationSeconds l|path! s z w
ServiceList@|apiVersion s|items! []#407 w|kind s|metadata #775 z w
ServicePort|appProtocol s|name s o|nodePort i o|port! i z w|protocol s dTCP o|targetPort x w
ServiceSpec|allocateLoadBalancerNodePorts b|clusterIP s o|clusterIPs []s latomic|externalIPs []s latomic|externalName s o|externalTrafficPolicy s o|healthCheckNodePort i o|internalTrafficPolicy s|ipFamilies []s latomic|ipFamilyPolicy s|loadBalancerClass s|loadBalancerIP s o|loadBalancerSourceRanges []s latomic|ports []#412 lmap kport,protocol mport smerge|publishNotReadyAddresses b o|selector {}s aatomic|sessionAffinity s o|sessionAffinityConfig #415|trafficDistribution s|type s o
ServiceStatus|conditions []#767 lmap ktype mtype smerge|loadBalancer #307 z w
SessionAffinityConfig|clientIP #235
SleepAction|seconds! l z w
StorageOSPersistentVolumeSource|fsType s o|readOnly b o|secretRef #336|volumeName s o|volumeNamespace s o
StorageOSVolumeSource|fsType s o|readOnly b o|secretRef #308|volumeName s o|volumeNamespace s o
Sysctl|name! s z w|value! s z w
TCPSocketAction|host s o|port! x w
Taint|effect! s z w|key! s z w|timeAdded t|value s o
Toleration|effect s o|key s o|operator s o|tolerationSeconds l|value s o
TopologySelectorLabelRequirement|key! s z w|values! []s latomic w
TopologySelectorTerm aatomic|matchLabelExpressions []#423 latomic
TopologySpreadConstraint|labelSelector #773|matchLabelKeys []s latomic|maxSkew! i z w|minDomains i|nodeAffinityPolicy s|nodeTaintsPolicy s|topologyKey! s z w|whenUnsatisfiable! s z w
TypedLocalObjectReference aatomic|apiGroup s n|kind! s z w|name! s z w
TypedObjectReference|apiGroup s n|kind! s z w|name! s z w|namespace s
Volume|awsElasticBlockStore #220|azureDisk #224|azureFile #226|cephfs #232|cinder #234|configMap #246|csi #229|downwardAPI #263|emptyDir #264|ephemeral #274|fc #280|flexVolume #283|flocker #284|gcePersistentDisk #285|gitRepo #287|glusterfs #289|hostPath #294|image #297|iscsi #296|name! s z w|nfs #311|persistentVolumeClaim #344|photonPersistentDisk #348|portworxVolume #372|projected #375|quobyte #376|rbd #378|scaleIO #395|secret #405|storageos #418|vsphereVolume #435
VolumeDevice|devicePath! s z w|name! s z w
VolumeMount|mountPath! s z w|mountPropagation s|name! s z w|readOnly b o|recursiveReadOnly s|subPath s o|subPathExpr s o
VolumeMountStatus|mountPath! s z w|name! s z w|readOnly b o|recursiveReadOnly s
VolumeNodeAffinity|required #328
VolumeProjection|clusterTrustBundle #236|configMap #245|downwardAPI #261|podCertificate #353|secret #403|serviceAccountToken #410
VolumeResourceRequirements|limits {}q|requests {}q
VsphereVirtualDiskVolumeSource|fsType s o|storagePolicyID s o|storagePolicyName s o|volumePath! s z w
WeightedPodAffinityTerm|podAffinityTerm! #351 z w|weight! i z w
WindowsSecurityContextOptions|gmsaCredentialSpec s|gmsaCredentialSpecName s|hostProcess b|runAsUserName s
WorkloadReference|name! s z w|podGroup! s z w|podGroupReplicaKey s o
=io.k8s.api.discovery.v1 discovery.k8s.io v1
Endpoint|addresses! []s lset w|conditions #441 z w|deprecatedTopology {}s|hints #442|hostname s|nodeName s|targetRef #336|zone s
EndpointConditions|ready b|serving b|terminating b
EndpointHints|forNodes []#446 latomic|forZones []#447 latomic
EndpointPort aatomic|appProtocol s|name s|port i|protocol s
EndpointSlice@|addressType! s z w|apiVersion s|endpoints! []#440 latomic w|kind s|metadata #778 z w|ports []#443 latomic w
EndpointSliceList@|apiVersion s|items! []#444 w|kind s|metadata #775 z w
ForNode|name! s z w
ForZone|name! s z w
=io.k8s.api.events.v1 events.k8s.io v1
Event@|action s o|apiVersion s|deprecatedCount i o|deprecatedFirstTimestamp t w|deprecatedLastTimestamp t w|deprecatedSource #278 z w|eventTime! m w|kind s|metadata #778 z w|note s o|reason s o|regarding #336 z w|related #336|reportingController s o|reportingInstance s o|series #451|type s o
EventList@|apiVersion s|items! []#449 w|kind s|metadata #775 z w
EventSeries|count! i z w|lastObservedTime! m w
=io.k8s.api.flowcontrol.v1 flowcontrol.apiserver.k8s.io v1
ExemptPriorityLevelConfiguration|lendablePercent i|nominalConcurrencyShares i
FlowDistinguisherMethod|type! s z w
FlowSchema@|apiVersion s|kind s|metadata #778 z w|spec #458 z w|status #459 z w
FlowSchemaCondition|lastTransitionTime t w|message s o|reason s o|status s o|type s o
FlowSchemaList@|apiVersion s|items! []#455 w|kind s|metadata #775 z w
FlowSchemaSpec|distinguisherMethod #454|matchingPrecedence i w|priorityLevelConfiguration! #468 z w|rules []#464 latomic
FlowSchemaStatus|conditions []#456 lmap ktype mtype smerge
GroupSubject|name! s z w
LimitResponse|queuing #471|type! s z w
LimitedPriorityLevelConfiguration|borrowingLimitPercent i|lendablePercent i|limitResponse #461 z w|nominalConcurrencyShares i n
NonResourcePolicyRule|nonResourceURLs! []s lset w|verbs! []s lset w
PolicyRulesWithSubjects|nonResourceRules []#463 latomic|resourceRules []#472 latomic|subjects! []#474 latomic w
PriorityLevelConfiguration@|apiVersion s|kind s|metadata #778 z w|spec #469 z w|status #470 z w
PriorityLevelConfigurationCondition|lastTransitionTime t w|message s o|reason s o|status s o|type s o
PriorityLevelConfigurationList@|apiVersion s|items! []#465 w|kind s|metadata #775 z w
PriorityLevelConfigurationReference|name! s z w
PriorityLevelConfigurationSpec|exempt #453|limited #462|type! s z w
PriorityLevelConfigurationStatus|conditions []#466 lmap ktype mtype smerge
QueuingConfiguration|handSize i w|queueLengthLimit i w|queues i w
ResourcePolicyRule|apiGroups! []s lset w|clusterScope b o|namespaces []s lset w|resources! []s lset w|verbs! []s lset w
ServiceAccountSubject|name! s z w|namespace! s z w
Subject|group #460|kind! s z w|serviceAccount #473|user #475
UserSubject|name! s z w
=io.k8s.api.networking.v1 networking.k8s.io v1
HTTPIngressPath|backend! #484 z w|path s o|pathType! s n
HTTPIngressRuleValue|paths! []#477 latomic w
IPAddress@|apiVersion s|kind s|metadata #778 z w|spec #481 z w
IPAddressList@|apiVersion s|items! []#479 w|kind s|metadata #775 z w
IPAddressSpec|parentRef! #505
IPBlock|cidr! s z w|except []s latomic
Ingress@|apiVersion s|kind s|metadata #778 z w|spec #495 z w|status #496 z w
IngressBackend|resource #426|service #494
IngressClass@|apiVersion s|kind s|metadata #778 z w|spec #488 z w
IngressClassList@|apiVersion s|items! []#485 w|kind s|metadata #775 z w
IngressClassParametersReference|apiGroup s|kind! s z w|name! s z w|namespace s|scope s n
IngressClassSpec|controller s o|parameters #487
IngressList@|apiVersion s|items! []#483 w|kind s|metadata #775 z w
IngressLoadBalancerIngress|hostname s o|ip s o|ports []#492 latomic
IngressLoadBalancerStatus|ingress []#490 latomic
IngressPortStatus|error s|port! i z w|protocol! s z w
IngressRule|host s o|http #478
IngressServiceBackend|name! s z w|port #506 z w
IngressSpec|defaultBackend #484|ingressClassName s|rules []#493 latomic|tls []#497 latomic
IngressStatus|loadBalancer #491 z w
IngressTLS|hosts []s latomic|secretName s o
NetworkPolicy@|apiVersion s|kind s|metadata #778 z w|spec #504 z w
NetworkPolicyEgressRule|ports []#503 latomic|to []#502 latomic
NetworkPolicyIngressRule|from []#502 latomic|ports []#503 latomic
NetworkPolicyList@|apiVersion s|items! []#498 w|kind s|metadata #775 z w
NetworkPolicyPeer|ipBlock #482|namespaceSelector #773|podSelector #773
NetworkPolicyPort|endPort i|port x|protocol s
NetworkPolicySpec|egress []#499 latomic|ingress []#500 latomic|podSelector #773 z w|policyTypes []s latomic
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceBackendPort aatomic|name s o|number i o
ServiceCIDR@|apiVersion s|kind s|metadata #778 z w|spec #509 z w|status #510 z w
ServiceCIDRList@|apiVersion s|items! []#507 w|kind s|metadata #775 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#767 lmap ktype mtype smerge
=io.k8s.api.networking.v1beta1 networking.k8s.io v1beta1
IPAddress@|apiVersion s|kind s|metadata #778 z w|spec #514 z w
IPAddressList@|apiVersion s|items! []#512 w|kind s|metadata #775 z w
IPAddressSpec|parentRef! #515
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceCIDR@|apiVersion s|kind s|metadata #778 z w|spec #518 z w|status #519 z w
ServiceCIDRList@|apiVersion s|items! []#516 w|kind s|metadata #775 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#767 lmap ktype mtype smerge
=io.k8s.api.node.v1 node.k8s.io v1
Overhead|podFixed {}q
RuntimeClass@|apiVersion s|handler! s z w|kind s|metadata #778 z w|overhead #521|scheduling #524
RuntimeClassList@|apiVersion s|items! []#522 w|kind s|metadata #775 z w
Scheduling|nodeSelector {}s aatomic|tolerations []#422 latomic
=io.k8s.api.policy.v1 policy v1
Eviction@|apiVersion s|deleteOptions #768|kind s|metadata #778 z w
PodDisruptionBudget@|apiVersion s|kind s|metadata #778 z w|spec #529 z w|status #530 z w
PodDisruptionBudgetList@|apiVersion s|items! []#527 w|kind s|metadata #775 z w
PodDisruptionBudgetSpec|maxUnavailable x|minAvailable x|selector #773 sreplace|unhealthyPodEvictionPolicy s
PodDisruptionBudgetStatus|conditions []#767 lmap ktype mtype smerge|currentHealthy! i z w|desiredHealthy! i z w|disruptedPods {}t|disruptionsAllowed! i z w|expectedPods! i z w|observedGeneration l o
=io.k8s.api.rbac.v1 rbac.authorization.k8s.io v1
AggregationRule|clusterRoleSelectors []#773 latomic
ClusterRole@|aggregationRule #532|apiVersion s|kind s|metadata #778 z w|rules []#537 latomic w
ClusterRoleBinding@|apiVersion s|kind s|metadata #778 z w|roleRef! #542 z w|subjects []#543 latomic
ClusterRoleBindingList@|apiVersion s|items! []#534 w|kind s|metadata #775 z w
ClusterRoleList@|apiVersion s|items! []#533 w|kind s|metadata #775 z w
PolicyRule|apiGroups []s latomic|nonResourceURLs []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
Role@|apiVersion s|kind s|metadata #778 z w|rules []#537 latomic w
RoleBinding@|apiVersion s|kind s|metadata #778 z w|roleRef! #542 z w|subjects []#543 latomic
RoleBindingList@|apiVersion s|items! []#539 w|kind s|metadata #775 z w
RoleList@|apiVersion s|items! []#538 w|kind s|metadata #775 z w
RoleRef aatomic|apiGroup! s z w|kind! s z w|name! s z w
Subject aatomic|apiGroup s o|kind! s z w|name! s z w|namespace s o
=io.k8s.api.resource.v1 resource.k8s.io v1
AllocatedDeviceStatus|conditions []#767 lmap ktype w|data o|device! s z w|driver! s z w|networkData #573|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #555 z w|nodeSelector #328
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q n|validRange #549|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#551|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#556|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#557|consumesCounters []#565 latomic|name! s z w|nodeName s|nodeSelector #328|taints []#570 latomic
DeviceAllocationConfiguration|opaque #574|requests []s latomic|source! s z w
DeviceAllocationResult|config []#554 latomic|results []#567 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #548|value! q w
DeviceClaim|config []#559 latomic|constraints []#564 latomic|requests []#566 latomic w
DeviceClaimConfiguration|opaque #574|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #778 z w|spec! #563 z w
DeviceClassConfiguration|opaque #574
DeviceClassList@|apiVersion s|items! []#560 w|kind s|metadata #775 z w
DeviceClassSpec|config []#561 latomic|extendedResourceName s|selectors []#568 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#551
DeviceRequest|exactly #572|firstAvailable []#569 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#571 latomic
DeviceSelector|cel #547
DeviceSubRequest|allocationMode s o|capacity #550|count l o|deviceClassName! s z w|name! s z w|selectors []#568 latomic|tolerations []#571 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #550|count l o|deviceClassName! s z w|selectors []#568 latomic|tolerations []#571 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #778 z w|spec! #578 z w|status #579 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#575 w|kind s|metadata #775 z w
ResourceClaimSpec|devices #558 z w
ResourceClaimStatus|allocation #546|devices []#545 lmap kdriver,device,pool,shareID|reservedFor []#576 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #778 z w|spec! #582 z w
ResourceClaimTemplateList@|apiVersion s|items! []#580 w|kind s|metadata #775 z w
ResourceClaimTemplateSpec|metadata #778 z w|spec! #578 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #778 z w|spec! #586 z w
ResourceSliceList@|apiVersion s|items! []#584 w|kind s|metadata #775 z w
ResourceSliceSpec|allNodes b|devices []#553 latomic|driver! s z w|nodeName s|nodeSelector #328|perDeviceNodeSelection b|pool! #583 z w|sharedCounters []#552 latomic
=io.k8s.api.resource.v1alpha3 resource.k8s.io v1alpha3
CELDeviceSelector|expression! s w
DeviceSelector|cel #588
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceTaintRule@|apiVersion s|kind s|metadata #778 z w|spec! #593 z w|status #594 z w
DeviceTaintRuleList@|apiVersion s|items! []#591 w|kind s|metadata #775 z w
DeviceTaintRuleSpec|deviceSelector #595|taint! #590 z w
DeviceTaintRuleStatus|conditions []#767 lmap ktype mtype smerge
DeviceTaintSelector|device s|deviceClassName s|driver s|pool s|selectors []#589 latomic
=io.k8s.api.resource.v1beta1 resource.k8s.io v1beta1
AllocatedDeviceStatus|conditions []#767 lmap ktype w|data o|device! s z w|driver! s z w|networkData #625|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #608 z w|nodeSelector #328
BasicDevice|allNodes b|allowMultipleAllocations b|attributes {}#609|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#610|consumesCounters []#618 latomic|nodeName s|nodeSelector #328|taints []#623 latomic
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q n|validRange #602|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#604|name! s z w
Device|basic #599|name! s z w
DeviceAllocationConfiguration|opaque #626|requests []s latomic|source! s z w
DeviceAllocationResult|config []#607 latomic|results []#620 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #601|value! q w
DeviceClaim|config []#612 latomic|constraints []#617 latomic|requests []#619 latomic w
DeviceClaimConfiguration|opaque #626|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #778 z w|spec! #616 z w
DeviceClassConfiguration|opaque #626
DeviceClassList@|apiVersion s|items! []#613 w|kind s|metadata #775 z w
DeviceClassSpec|config []#614 latomic|extendedResourceName s|selectors []#621 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#604
DeviceRequest|adminAccess b|allocationMode s o|capacity #603|count l o|deviceClassName s w|firstAvailable []#622 latomic|name! s z w|selectors []#621 latomic|tolerations []#624 latomic
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#624 latomic
DeviceSelector|cel #600
DeviceSubRequest|allocationMode s o|capacity #603|count l o|deviceClassName! s z w|name! s z w|selectors []#621 latomic|tolerations []#624 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #778 z w|spec! #630 z w|status #631 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#627 w|kind s|metadata #775 z w
ResourceClaimSpec|devices #611 z w
ResourceClaimStatus|allocation #598|devices []#597 lmap kdriver,device,pool,shareID|reservedFor []#628 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #778 z w|spec! #634 z w
ResourceClaimTemplateList@|apiVersion s|items! []#632 w|kind s|metadata #775 z w
ResourceClaimTemplateSpec|metadata #778 z w|spec! #630 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #778 z w|spec! #638 z w
ResourceSliceList@|apiVersion s|items! []#636 w|kind s|metadata #775 z w
ResourceSliceSpec|allNodes b o|devices []#606 latomic|driver! s z w|nodeName s o|nodeSelector #328|perDeviceNodeSelection b|pool! #635 z w|sharedCounters []#605 latomic
=io.k8s.api.resource.v1beta2 resource.k8s.io v1beta2
AllocatedDeviceStatus|conditions []#767 lmap ktype w|data o|device! s z w|driver! s z w|networkData #668|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #650 z w|nodeSelector #328
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q n|validRange #644|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#646|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#651|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#652|consumesCounters []#660 latomic|name! s z w|nodeName s|nodeSelector #328|taints []#665 latomic
DeviceAllocationConfiguration|opaque #669|requests []s latomic|source! s z w
DeviceAllocationResult|config []#649 latomic|results []#662 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #643|value! q w
DeviceClaim|config []#654 latomic|constraints []#659 latomic|requests []#661 latomic w
DeviceClaimConfiguration|opaque #669|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #778 z w|spec! #658 z w
DeviceClassConfiguration|opaque #669
DeviceClassList@|apiVersion s|items! []#655 w|kind s|metadata #775 z w
DeviceClassSpec|config []#656 latomic|extendedResourceName s|selectors []#663 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#646
DeviceRequest|exactly #667|firstAvailable []#664 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#666 latomic
DeviceSelector|cel #642
DeviceSubRequest|allocationMode s o|capacity #645|count l o|deviceClassName! s z w|name! s z w|selectors []#663 latomic|tolerations []#666 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #645|count l o|deviceClassName! s z w|selectors []#663 latomic|tolerations []#666 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #778 z w|spec! #673 z w|status #674 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#670 w|kind s|metadata #775 z w
ResourceClaimSpec|devices #653 z w
ResourceClaimStatus|allocation #641|devices []#640 lmap kdriver,device,pool,shareID|reservedFor []#671 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #778 z w|spec! #677 z w
ResourceClaimTemplateList@|apiVersion s|items! []#675 w|kind s|metadata #775 z w
ResourceClaimTemplateSpec|metadata #778 z w|spec! #673 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #778 z w|spec! #681 z w
ResourceSliceList@|apiVersion s|items! []#679 w|kind s|metadata #775 z w
ResourceSliceSpec|allNodes b|devices []#648 latomic|driver! s z w|nodeName s|nodeSelector #328|perDeviceNodeSelection b|pool! #678 z w|sharedCounters []#647 latomic
=io.k8s.api.scheduling.v1 scheduling.k8s.io v1
PriorityClass@|apiVersion s|description s o|globalDefault b o|kind s|metadata #778 z w|preemptionPolicy s|value! i z w
PriorityClassList@|apiVersion s|items! []#683 w|kind s|metadata #775 z w
=io.k8s.api.scheduling.v1alpha1 scheduling.k8s.io v1alpha1
BasicSchedulingPolicy
GangSchedulingPolicy|minCount! i z w
PodGroup|name! s z w|policy! #689 z w
PodGroupPolicy|basic #686|gang #687
TypedLocalObjectReference|apiGroup s o|kind! s z w|name! s z w
Workload@|apiVersion s|kind s|metadata #778 z w|spec! #693 z w
WorkloadList@|apiVersion s|items! []#691 w|kind s|metadata #775 z w
WorkloadSpec|controllerRef #690|podGroups! []#688 lmap kname w
=io.k8s.api.storage.v1 storage.k8s.io v1
CSIDriver@|apiVersion s|kind s|metadata #778 z w|spec! #697 z w
CSIDriverList@|apiVersion s|items! []#695 w|kind s|metadata #775 z w
CSIDriverSpec|attachRequired b|fsGroupPolicy s|nodeAllocatableUpdatePeriodSeconds l|podInfoOnMount b|requiresRepublish b|seLinuxMount b|serviceAccountTokenInSecrets b|storageCapacity b|tokenRequests []#706 latomic|volumeLifecycleModes []s lset
CSINode@|apiVersion s|kind s|metadata #778 z w|spec! #701 z w
CSINodeDriver|allocatable #715|name! s z w|nodeID! s z w|topologyKeys []s latomic w
CSINodeList@|apiVersion s|items! []#698 w|kind s|metadata #775 z w
CSINodeSpec|drivers! []#699 lmap kname mname smerge w
CSIStorageCapacity@|apiVersion s|capacity q|kind s|maximumVolumeSize q|metadata #778 z w|nodeTopology #773|storageClassName! s z w
CSIStorageCapacityList@|apiVersion s|items! []#702 w|kind s|metadata #775 z w
StorageClass@|allowVolumeExpansion b|allowedTopologies []#424 latomic|apiVersion s|kind s|metadata #778 z w|mountOptions []s latomic|parameters {}s|provisioner! s z w|reclaimPolicy s|volumeBindingMode s
StorageClassList@|apiVersion s|items! []#704 w|kind s|metadata #775 z w
TokenRequest|audience! s z w|expirationSeconds l
VolumeAttachment@|apiVersion s|kind s|metadata #778 z w|spec! #710 z w|status #711 z w
VolumeAttachmentList@|apiVersion s|items! []#707 w|kind s|metadata #775 z w
VolumeAttachmentSource|inlineVolumeSpec #346|persistentVolumeName s
VolumeAttachmentSpec|attacher! s z w|nodeName! s z w|source! #709 z w
VolumeAttachmentStatus|attachError #714|attached! b z w|attachmentMetadata {}s|detachError #714
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #778 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#712 w|kind s|metadata #775 z w
VolumeError|errorCode i|message s o|time t w
VolumeNodeResources|count i
=io.k8s.api.storage.v1alpha1 storage.k8s.io v1alpha1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #778 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#717 w|kind s|metadata #775 z w
=io.k8s.api.storage.v1beta1 storage.k8s.io v1beta1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #778 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#720 w|kind s|metadata #775 z w
=io.k8s.api.storagemigration.v1alpha1 storagemigration.k8s.io v1alpha1
GroupVersionResource|group s o|resource s o|version s o
MigrationCondition|lastUpdateTime t w|message s o|observedGeneration l o|reason s o|status! s w|type! s w
StorageVersionMigration@|apiVersion s|kind s|metadata #778 z w|spec #727 z w|status #728 z w
StorageVersionMigrationList@|apiVersion s|items! []#725 w|kind s|metadata #775 z w
StorageVersionMigrationSpec|continueToken s o|resource! #723 z w
StorageVersionMigrationStatus|conditions []#724 lmap ktype mtype smerge|resourceVersion s o
=io.k8s.api.storagemigration.v1beta1 storagemigration.k8s.io v1beta1
StorageVersionMigration@|apiVersion s|kind s|metadata #778 z w|spec #732 z w|status #733 z w
StorageVersionMigrationList@|apiVersion s|items! []#730 w|kind s|metadata #775 z w
StorageVersionMigrationSpec|resource! #771 z w
StorageVersionMigrationStatus|conditions []#767 lmap ktype mtype smerge|resourceVersion s o
=io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1 apiextensions.k8s.io v1
CustomResourceColumnDefinition|description s o|format s o|jsonPath! s z w|name! s z w|priority i o|type! s z w
CustomResourceConversion|strategy! s z w|webhook #758
CustomResourceDefinition@|apiVersion s|kind s|metadata #778 z w|spec! #741 z w|status #742 z w
CustomResourceDefinitionCondition|lastTransitionTime t w|message s o|observedGeneration l o|reason s o|status! s z w|type! s z w
CustomResourceDefinitionList@|apiVersion s|items! []#737 w|kind s|metadata #775 z w
CustomResourceDefinitionNames|categories []s latomic|kind! s z w|listKind s o|plural! s z w|shortNames []s latomic|singular s o
CustomResourceDefinitionSpec|conversion #736|group! s z w|names! #740 z w|preserveUnknownFields b o|scope! s z w|versions! []#743 latomic w
CustomResourceDefinitionStatus|acceptedNames #740 z w|conditions []#738 lmap ktype w|observedGeneration l o|storedVersions []s latomic w
CustomResourceDefinitionVersion|additionalPrinterColumns []#735 latomic|deprecated b o|deprecationWarning s|name! s z w|schema #747|selectableFields []#754 latomic|served! b z w|storage! b z w|subresources #746
CustomResourceSubresourceScale|labelSelectorPath s|specReplicasPath! s z w|statusReplicasPath! s z w
CustomResourceSubresourceStatus
CustomResourceSubresources|scale #744|status #745
CustomResourceValidation|openAPIV3Schema #750
ExternalDocumentation|description s o|url s o
JSON~*
JSONSchemaProps|$ref s|$schema s o|additionalItems B|additionalProperties B|allOf []#750 latomic|anyOf []#750 latomic|default *|definitions {}#750|dependencies {}S|description s o|enum []* latomic|example *|exclusiveMaximum b o|exclusiveMinimum b o|externalDocs #748|format s o|id s o|items A|maxItems l|maxLength l|maxProperties l|maximum n|minItems l|minLength l|minProperties l|minimum n|multipleOf n|not #750|nullable b o|oneOf []#750 latomic|pattern s o|patternProperties {}#750|properties {}#750|required []s latomic|title s o|type s o|uniqueItems b o|x-kubernetes-embedded-resource b o|x-kubernetes-int-or-string b o|x-kubernetes-list-map-keys []s latomic|x-kubernetes-list-type s|x-kubernetes-map-type s|x-kubernetes-preserve-unknown-fields b|x-kubernetes-validations []#756 lmap krule mrule smerge
JSONSchemaPropsOrArray~A
JSONSchemaPropsOrBool~B
JSONSchemaPropsOrStringArray~S
SelectableField|jsonPath! s z w
ServiceReference|name! s z w|namespace! s z w|path s|port i
ValidationRule|fieldPath s o|message s o|messageExpression s o|optionalOldSelf b|reason s|rule! s z w
WebhookClientConfig|caBundle y o|service #755|url s
WebhookConversion|clientConfig #757|conversionReviewVersions! []s latomic w
=io.k8s.apimachinery.pkg.api.resource - -
Quantity~q
=io.k8s.apimachinery.pkg.apis.meta.v1 - v1
APIGroup@|apiVersion s|kind s|name! s z w|preferredVersion #772 z w|serverAddressByClientCIDRs []#782 latomic|versions! []#772 latomic w
APIGroupList@|apiVersion s|groups! []#762 latomic w|kind s
APIResource|categories []s latomic|group s o|kind! s z w|name! s z w|namespaced! b z w|shortNames []s latomic|singularName! s z w|storageVersionHash s o|verbs! []s w|version s o
APIResourceList@|apiVersion s|groupVersion! s z w|kind s|resources! []#764 latomic w
APIVersions@|apiVersion s|kind s|serverAddressByClientCIDRs! []#782 latomic w|versions! []s latomic w
Condition|lastTransitionTime! t w|message! s z w|observedGeneration l o|reason! s z w|status! s z w|type! s z w
DeleteOptions@*|apiVersion s|dryRun []s latomic|gracePeriodSeconds l|ignoreStoreReadErrorWithClusterBreakingPotential b|kind s|orphanDependents b|preconditions #781|propagationPolicy s
FieldSelectorRequirement|key! s z w|operator! s z w|values []s latomic
FieldsV1~f
GroupResource|group! s z w|resource! s z w
GroupVersionForDiscovery|groupVersion! s z w|version! s z w
LabelSelector aatomic|matchExpressions []#774 latomic|matchLabels {}s
LabelSelectorRequirement|key! s z w|operator! s z w|values []s latomic
ListMeta|continue s o|remainingItemCount l|resourceVersion s o|selfLink s o
ManagedFieldsEntry|apiVersion s o|fieldsType s o|fieldsV1 f|manager s o|operation s o|subresource s o|time t
MicroTime~m
ObjectMeta|annotations {}s|creationTimestamp t|deletionGracePeriodSeconds l|deletionTimestamp t|finalizers []s lset smerge|generateName s o|generation l o|labels {}s|managedFields []#776 latomic|name s o|namespace s o|ownerReferences []#779 lmap kuid muid smerge|resourceVersion s o|selfLink s o|uid s o
OwnerReference aatomic|apiVersion! s z w|blockOwnerDeletion b|controller b|kind! s z w|name! s z w|uid! s z w
Patch~p
Preconditions|resourceVersion s|uid s
ServerAddressByClientCIDR|clientCIDR! s z w|serverAddress! s z w
Status@|apiVersion s|code i o|details #785|kind s|message s o|metadata #775 z w|reason s o|status s o
StatusCause|field s o|message s o|reason s o
StatusDetails|causes []#784 latomic|group s o|kind s o|name s o|retryAfterSeconds i o|uid s o
Time~t
WatchEvent@*|object! o w|type! s z w
=io.k8s.apimachinery.pkg.runtime - -
RawExtension~o
=io.k8s.apimachinery.pkg.util.intstr - -
IntOrString~x
=io.k8s.apimachinery.pkg.version - -
Info|buildDate! s z|compiler! s z|emulationMajor s|emulationMinor s|gitCommit! s z|gitTreeState! s z|gitVersion! s z|goVersion! s z|major! s z|minCompatibilityMajor s|minCompatibilityMinor s|minor! s z|platform! s z
=io.k8s.kube-aggregator.pkg.apis.apiregistration.v1 apiregistration.k8s.io v1
APIService@|apiVersion s|kind s|metadata #778 z w|spec #798 z w|status #799 z w
APIServiceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
APIServiceList@|apiVersion s|items! []#795 w|kind s|metadata #775 z w
APIServiceSpec|caBundle y latomic o|group s o|groupPriorityMinimum! i z w|insecureSkipTLSVerify b o|service #800|version s o|versionPriority! i z w
APIServiceStatus|conditions []#796 lmap ktype mtype smerge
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
  'storagemigration.k8s.io/v1beta1',
].join(' ');
