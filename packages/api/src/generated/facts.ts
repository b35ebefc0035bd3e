// Generated from the source of Kubernetes v1.37.3 by `npm run generate`. Do not edit.

/** The format is described in packages/api/generate/facts.ts. */
export const factsText = `=io.k8s.api.admissionregistration.v1 admissionregistration.k8s.io v1
ApplyConfiguration|expression s o
AuditAnnotation|key! s z w|valueExpression! s z w
ExpressionWarning|fieldRef! s z w|warning! s z w
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#17 latomic|matchPolicy s|namespaceSelector #904|objectSelector #904|resourceRules []#17 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #909 z w|spec #12 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #909 z w|spec #10 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#8 w|kind s|metadata #906 z w
MutatingAdmissionPolicyBindingSpec|matchResources #6|paramRef #19|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#7 w|kind s|metadata #906 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchConstraints #6|mutations []#16 latomic|paramKind #18|reinvocationPolicy s o|variables []#34 latomic
MutatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #35 z w|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #904|objectSelector #904|reinvocationPolicy s|rules []#20 latomic|sideEffects! s n|timeoutSeconds i
MutatingWebhookConfiguration@|apiVersion s|kind s|metadata #909 z w|webhooks []#13 lmap kname mname smerge
MutatingWebhookConfigurationList@|apiVersion s|items! []#14 w|kind s|metadata #906 z w
Mutation|applyConfiguration #1|jsonPatch #4|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic gRuleWithOperations.Rule|apiVersions []s latomic gRuleWithOperations.Rule|operations []s latomic gRuleWithOperations|resourceNames []s latomic|resources []s latomic gRuleWithOperations.Rule|scope s gRuleWithOperations.Rule
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #904
RuleWithOperations|apiGroups []s latomic gRule|apiVersions []s latomic gRule|operations []s latomic|resources []s latomic gRule|scope s gRule
ServiceReference|name! s z w|namespace! s z w|path s|port i
TypeChecking|expressionWarnings []#3 latomic
ValidatingAdmissionPolicy@|apiVersion s|kind s|metadata #909 z w|spec #28 z w|status #29 z w
ValidatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #909 z w|spec! #26 z w
ValidatingAdmissionPolicyBindingList@|apiVersion s|items! []#24 w|kind s|metadata #906 z w
ValidatingAdmissionPolicyBindingSpec|matchResources #6|paramRef #19|policyName! s o|validationActions! []s lset
ValidatingAdmissionPolicyList@|apiVersion s|items! []#23 w|kind s|metadata #906 z w
ValidatingAdmissionPolicySpec|auditAnnotations []#2 latomic|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchConstraints #6|paramKind #18|validations []#33 latomic|variables []#34 lmap kname mname smerge
ValidatingAdmissionPolicyStatus|conditions []#898 lmap ktype|observedGeneration l o|typeChecking #22
ValidatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #35 z w|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #904|objectSelector #904|rules []#20 latomic|sideEffects! s n|timeoutSeconds i
ValidatingWebhookConfiguration@|apiVersion s|kind s|metadata #909 z w|webhooks []#30 lmap kname mname smerge
ValidatingWebhookConfigurationList@|apiVersion s|items! []#31 w|kind s|metadata #906 z w
Validation|expression! s z w|message s o|messageExpression s o|reason s
Variable aatomic|expression! s z w|name! s z w
WebhookClientConfig|caBundle y o|service #21|url s
=io.k8s.api.admissionregistration.v1alpha1 admissionregistration.k8s.io v1alpha1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#48 latomic|matchPolicy s|namespaceSelector #904|objectSelector #904|resourceRules []#48 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #909 z w|spec #46 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #909 z w|spec #44 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#42 w|kind s|metadata #906 z w
MutatingAdmissionPolicyBindingSpec|matchResources #40|paramRef #50|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#41 w|kind s|metadata #906 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#39 lmap kname mname smerge|matchConstraints #40|mutations []#47 latomic|paramKind #49|reinvocationPolicy s o|variables []#51 latomic
Mutation|applyConfiguration #37|jsonPatch #38|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic gRuleWithOperations.Rule|apiVersions []s latomic gRuleWithOperations.Rule|operations []s latomic gRuleWithOperations|resourceNames []s latomic|resources []s latomic gRuleWithOperations.Rule|scope s gRuleWithOperations.Rule
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #904
Variable|expression! s z w|name! s z w
=io.k8s.api.admissionregistration.v1beta1 admissionregistration.k8s.io v1beta1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#64 latomic|matchPolicy s|namespaceSelector #904|objectSelector #904|resourceRules []#64 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #909 z w|spec #62 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #909 z w|spec #60 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#58 w|kind s|metadata #906 z w
MutatingAdmissionPolicyBindingSpec|matchResources #56|paramRef #66|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#57 w|kind s|metadata #906 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#55 lmap kname mname smerge|matchConstraints #56|mutations []#63 latomic|paramKind #65|reinvocationPolicy s o|variables []#67 latomic
Mutation|applyConfiguration #53|jsonPatch #54|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic gRuleWithOperations.Rule|apiVersions []s latomic gRuleWithOperations.Rule|operations []s latomic gRuleWithOperations|resourceNames []s latomic|resources []s latomic gRuleWithOperations.Rule|scope s gRuleWithOperations.Rule
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #904
Variable aatomic|expression! s z w|name! s z w
=io.k8s.api.apiserverinternal.v1alpha1 internal.apiserver.k8s.io v1alpha1
ServerStorageVersion|apiServerID! s o|decodableVersions! []s lset|encodingVersion! s o|servedVersions []s lset
StorageVersion@|apiVersion s|kind s|metadata! #909 z w|spec #73 z w|status #74 z w
StorageVersionCondition|lastTransitionTime t w|message! s o|observedGeneration l o|reason! s z w|status! s z w|type! s z w
StorageVersionList@|apiVersion s|items! []#70 w|kind s|metadata #906 z w
StorageVersionSpec
StorageVersionStatus|commonEncodingVersion s|conditions []#71 lmap ktype|storageVersions []#69 lmap kapiServerID
=io.k8s.api.apps.v1 apps v1
ControllerRevision@|apiVersion s|data! o w|kind s|metadata #909 z w|revision l w
ControllerRevisionList@|apiVersion s|items! []#76 w|kind s|metadata #906 z w
DaemonSet@|apiVersion s|kind s|metadata #909 z w|spec! #81 z w|status #82 z w
DaemonSetCondition|lastTransitionTime t w|message s o|reason s o|status s w|type s w
DaemonSetList@|apiVersion s|items! []#78 w|kind s|metadata #906 z w
DaemonSetSpec|minReadySeconds i o|revisionHistoryLimit i|selector! #904 n|template! #385 z w|updateStrategy #83 z w
DaemonSetStatus|collisionCount i|conditions []#79 lmap ktype mtype smerge|currentNumberScheduled! i z w|desiredNumberScheduled! i z w|numberAvailable i o|numberMisscheduled! i z w|numberReady! i z w|numberUnavailable i o|observedGeneration l o|updatedNumberScheduled i o
DaemonSetUpdateStrategy|rollingUpdate #95|type s o
Deployment@|apiVersion s|kind s|metadata #909 z w|spec! #87 z w|status #88 z w
DeploymentCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status s w|type s w
DeploymentList@|apiVersion s|items! []#84 w|kind s|metadata #906 z w
DeploymentSpec|minReadySeconds i o|paused b o|progressDeadlineSeconds i|replicas i|revisionHistoryLimit i|selector! #904 n|strategy #89 sretainKeys z w|template! #385 z w
DeploymentStatus|availableReplicas i o|collisionCount i|conditions []#85 lmap ktype mtype smerge|observedGeneration l o|readyReplicas i o|replicas i o|terminatingReplicas i|unavailableReplicas i o|updatedReplicas i o
DeploymentStrategy|rollingUpdate #96|type s o
ReplicaSet@|apiVersion s|kind s|metadata #909 z w|spec! #93 z w|status #94 z w
ReplicaSetCondition|lastTransitionTime t w|message s o|reason s o|status s w|type s w
ReplicaSetList@|apiVersion s|items! []#90 w|kind s|metadata #906 z w
ReplicaSetSpec|minReadySeconds i o|replicas i|selector! #904 n|template #385 z w
ReplicaSetStatus|availableReplicas i o|conditions []#91 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w|terminatingReplicas i
RollingUpdateDaemonSet|maxSurge x|maxUnavailable x
RollingUpdateDeployment|maxSurge x|maxUnavailable x
RollingUpdateStatefulSetStrategy|maxUnavailable x|partition i
StatefulSet@|apiVersion s|kind s|metadata #909 z w|spec! #103 z w|status #104 z w
StatefulSetCondition|lastTransitionTime t w|message s o|reason s o|status s w|type s w
StatefulSetList@|apiVersion s|items! []#98 w|kind s|metadata #906 z w
StatefulSetOrdinals|start i w
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted s o|whenScaled s o
StatefulSetSpec|minReadySeconds i o|ordinals #101|persistentVolumeClaimRetentionPolicy #102|podManagementPolicy s o|replicas i|revisionHistoryLimit i|selector! #904 n|serviceName s w|template! #385 z w|updateStrategy #105 z w|volumeClaimTemplates []#352 latomic
StatefulSetStatus|availableReplicas i w|collisionCount i|conditions []#99 lmap ktype mtype smerge|currentReplicas i o|currentRevision s o|observedGeneration l o|readyReplicas i o|replicas! i z w|updateRevision s o|updatedReplicas i o
StatefulSetUpdateStrategy|rollingUpdate #97|type s o
=io.k8s.api.authentication.v1 authentication.k8s.io v1
BoundObjectReference|apiVersion s o|kind s o|name s o|uid s o
SelfSubjectReview@|apiVersion s|kind s|metadata #909 z w|status #109 z w
SelfSubjectReviewStatus|userInfo #116 z w
TokenRequest@|apiVersion s|kind s|metadata #909 z w|spec #111 z w|status #112 z w
TokenRequestSpec|attestations {}[]s|audiences []s latomic w|boundObjectRef #107 n|expirationSeconds l n
TokenRequestStatus|expirationTimestamp t w|token s w
TokenReview@|apiVersion s|kind s|metadata #909 z w|spec! #114 z w|status #115 z w
TokenReviewSpec|audiences []s latomic|token! s o
TokenReviewStatus|audiences []s latomic|authenticated b o|error s o|user #116 z w
UserInfo|extra {}[]s|groups []s latomic|uid s o|username s o
=io.k8s.api.authorization.v1 authorization.k8s.io v1
FieldSelectorAttributes|rawSelector s o|requirements []#900 latomic
LabelSelectorAttributes|rawSelector s o|requirements []#905 latomic
LocalSubjectAccessReview@|apiVersion s|kind s|metadata #909 z w|spec! #130 z w|status #131 z w
NonResourceAttributes|path s o|verb s o
NonResourceRule|nonResourceURLs []s latomic|verbs! []s latomic w
ResourceAttributes|fieldSelector #118|group s o|labelSelector #119|name s o|namespace s o|resource s o|subresource s o|verb s o|version s o
ResourceRule|apiGroups []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
SelfSubjectAccessReview@|apiVersion s|kind s|metadata #909 z w|spec! #126 z w|status #131 z w
SelfSubjectAccessReviewSpec|nonResourceAttributes #121|resourceAttributes #123
SelfSubjectRulesReview@|apiVersion s|kind s|metadata #909 z w|spec! #128 z w|status #132 z w
SelfSubjectRulesReviewSpec|namespace s o
SubjectAccessReview@|apiVersion s|kind s|metadata #909 z w|spec! #130 z w|status #131 z w
SubjectAccessReviewSpec|extra {}[]s|groups []s latomic|nonResourceAttributes #121|resourceAttributes #123|uid s o|user s o
SubjectAccessReviewStatus|allowed! b z w|denied b o|evaluationError s o|reason s o
SubjectRulesReviewStatus|evaluationError s o|incomplete! b z w|nonResourceRules! []#122 latomic w|resourceRules! []#124 latomic w
=io.k8s.api.autoscaling.v1 autoscaling v1
CrossVersionObjectReference aatomic|apiVersion s o|kind! s z w|name! s z w
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #909 z w|spec! #137 z w|status #138 z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#135 w|kind s|metadata #906 z w
HorizontalPodAutoscalerSpec|maxReplicas! i z w|minReplicas i|scaleTargetRef! #134 z w|targetCPUUtilizationPercentage i
HorizontalPodAutoscalerStatus|currentCPUUtilizationPercentage i|currentReplicas! i z w|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
Scale@|apiVersion s|kind s|metadata #909 z w|spec #140 z w|status #141 z w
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
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #909 z w|spec! #154 z w|status #155 z w
HorizontalPodAutoscalerBehavior|scaleDown #149|scaleUp #149
HorizontalPodAutoscalerCondition|lastTransitionTime t w|message s o|observedGeneration l|reason s o|status! s z w|type! s z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#150 w|kind s|metadata #906 z w
HorizontalPodAutoscalerSpec|behavior #151|maxReplicas! i z w|metrics []#157 latomic|minReplicas i|scaleTargetRef! #145 z w
HorizontalPodAutoscalerStatus|conditions []#152 lmap ktype mtype smerge|currentMetrics []#158 latomic w|currentReplicas i o|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
MetricIdentifier|name! s z w|selector #904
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
CronJob@|apiVersion s|kind s|metadata #909 z w|spec! #170 z w|status #171 z w
CronJobList@|apiVersion s|items! []#168 w|kind s|metadata #906 z w
CronJobSpec|concurrencyPolicy s o|failedJobsHistoryLimit i|jobTemplate! #178 z w|schedule! s z w|startingDeadlineSeconds l|successfulJobsHistoryLimit i|suspend b|timeZone s
CronJobStatus|active []#350 latomic|lastScheduleTime t|lastSuccessfulTime t
Job@|apiVersion s|kind s|metadata #909 z w|spec #176 z w|status #177 z w
JobCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
JobList@|apiVersion s|items! []#172 w|kind s|metadata #906 z w
JobSchedulingConfiguration|disruptionMode #780|resourceClaims []#782 lmap kname mname smerge|schedulingConstraints #783|schedulingPolicy #784
JobSpec|activeDeadlineSeconds l|backoffLimit i|backoffLimitPerIndex i|completionMode s|completions i|managedBy s|manualSelector b|maxFailedIndexes i|parallelism i|podFailurePolicy #179|podReplacementPolicy s|scheduling #175|selector #904|successPolicy #183|suspend b|template! #385 z w|ttlSecondsAfterFinished i
JobStatus|active i o|completedIndexes s o|completionTime t|conditions []#173 latomic mtype smerge|failed i o|failedIndexes s|ready i|startTime t|succeeded i o|terminating i|uncountedTerminatedPods #185
JobTemplateSpec|metadata #909 z w|spec #176 z w
PodFailurePolicy|rules! []#182 latomic w
PodFailurePolicyOnExitCodesRequirement|containerName s|operator! s z w|values! []i lset w
PodFailurePolicyOnPodConditionsPattern|status s w|type! s z w
PodFailurePolicyRule|action! s z w|onExitCodes #180|onPodConditions []#181 latomic
SuccessPolicy|rules! []#184 latomic w
SuccessPolicyRule|succeededCount i|succeededIndexes s
UncountedTerminatedPods|failed []s lset|succeeded []s lset
=io.k8s.api.certificates.v1 certificates.k8s.io v1
CertificateSigningRequest@|apiVersion s|kind s|metadata #909 z w|spec! #190 z w|status #191 z w
CertificateSigningRequestCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
CertificateSigningRequestList@|apiVersion s|items! []#187 w|kind s|metadata #906 z w
CertificateSigningRequestSpec|expirationSeconds i|extra {}[]s|groups []s latomic|request! y w|signerName! s z w|uid s o|usages []s latomic|username s o
CertificateSigningRequestStatus|certificate y o|conditions []#188 lmap ktype
ClusterTrustBundle@|apiVersion s|kind s|metadata #909 z w|spec! #194 z w
ClusterTrustBundleList@|apiVersion s|items! []#192 w|kind s|metadata #906 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
PodCertificateRequest@|apiVersion s|kind s|metadata #909 z w|spec! #197 z w|status #198 z w
PodCertificateRequestList@|apiVersion s|items! []#195 w|kind s|metadata #906 z w
PodCertificateRequestSpec|maxExpirationSeconds i d86400|nodeName! s z w|nodeUID! s z w|podName! s z w|podUID! s z w|serviceAccountName! s z w|serviceAccountUID! s z w|signerName! s z w|stubPKCS10Request! y w|unverifiedUserAnnotations {}s
PodCertificateRequestStatus|beginRefreshAt t|certificateChain s o|conditions []#898 lmap ktype mtype smerge|notAfter t|notBefore t
=io.k8s.api.certificates.v1alpha1 certificates.k8s.io v1alpha1
ClusterTrustBundle@|apiVersion s|kind s|metadata #909 z w|spec! #202 z w
ClusterTrustBundleList@|apiVersion s|items! []#200 w|kind s|metadata #906 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
PodCertificateRequest@|apiVersion s|kind s|metadata #909 z w|spec! #205 z w|status #206 z w
PodCertificateRequestList@|apiVersion s|items! []#203 w|kind s|metadata #906 z w
PodCertificateRequestSpec|maxExpirationSeconds i d86400|nodeName! s z w|nodeUID! s z w|pkixPublicKey y w|podName! s z w|podUID! s z w|proofOfPossession y w|serviceAccountName! s z w|serviceAccountUID! s z w|signerName! s z w|stubPKCS10Request! y w|unverifiedUserAnnotations {}s
PodCertificateRequestStatus|beginRefreshAt t|certificateChain s o|conditions []#898 lmap ktype mtype smerge|notAfter t|notBefore t
=io.k8s.api.certificates.v1beta1 certificates.k8s.io v1beta1
ClusterTrustBundle@|apiVersion s|kind s|metadata #909 z w|spec! #210 z w
ClusterTrustBundleList@|apiVersion s|items! []#208 w|kind s|metadata #906 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
PodCertificateRequest@|apiVersion s|kind s|metadata #909 z w|spec! #213 z w|status #214 z w
PodCertificateRequestList@|apiVersion s|items! []#211 w|kind s|metadata #906 z w
PodCertificateRequestSpec|maxExpirationSeconds i d86400|nodeName! s z w|nodeUID! s z w|pkixPublicKey y w|podName! s z w|podUID! s z w|proofOfPossession y w|serviceAccountName! s z w|serviceAccountUID! s z w|signerName! s z w|stubPKCS10Request! y w|unverifiedUserAnnotations {}s
PodCertificateRequestStatus|beginRefreshAt t|certificateChain s o|conditions []#898 lmap ktype mtype smerge|notAfter t|notBefore t
=io.k8s.api.coordination.v1 coordination.k8s.io v1
Lease@|apiVersion s|kind s|metadata #909 z w|spec #218 z w
LeaseList@|apiVersion s|items! []#216 w|kind s|metadata #906 z w
LeaseSpec|acquireTime m|holderIdentity s|leaseDurationSeconds i|leaseTransitions i|preferredHolder s|renewTime m|strategy s
=io.k8s.api.coordination.v1alpha2 coordination.k8s.io v1alpha2
LeaseCandidate@|apiVersion s|kind s|metadata #909 z w|spec! #222 z w
LeaseCandidateList@|apiVersion s|items! []#220 w|kind s|metadata #906 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.coordination.v1beta1 coordination.k8s.io v1beta1
LeaseCandidate@|apiVersion s|kind s|metadata #909 z w|spec! #226 z w
LeaseCandidateList@|apiVersion s|items! []#224 w|kind s|metadata #906 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.core.v1 - v1
AWSElasticBlockStoreVolumeSource|fsType s o|partition i o|readOnly b o|volumeID! s z w
Affinity|nodeAffinity #329|podAffinity #364|podAntiAffinity #366
AppArmorProfile|localhostProfile s|type! s z w
AttachedVolume|devicePath! s z w|name! s z w
AzureDiskVolumeSource|cachingMode s dReadWrite|diskName! s z w|diskURI! s z w|fsType s dext4|kind s dShared|readOnly b
AzureFilePersistentVolumeSource|readOnly b o|secretName! s z w|secretNamespace s n|shareName! s z w
AzureFileVolumeSource|readOnly b o|secretName! s z w|shareName! s z w
Binding@|apiVersion s|kind s|metadata #909 z w|target! #350 z w
CSIPersistentVolumeSource|controllerExpandSecretRef #420|controllerPublishSecretRef #420|driver! s z w|fsType s o|nodeExpandSecretRef #420|nodePublishSecretRef #420|nodeStageSecretRef #420|readOnly b o|volumeAttributes {}s|volumeHandle! s z w
CSIVolumeSource|driver! s z w|fsType s|nodePublishSecretRef #318|readOnly b|volumeAttributes {}s
Capabilities|add []s latomic|drop []s latomic
CephFSPersistentVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #420|user s o
CephFSVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #318|user s o
CinderPersistentVolumeSource|fsType s o|readOnly b o|secretRef #420|volumeID! s z w
CinderVolumeSource|fsType s o|readOnly b o|secretRef #318|volumeID! s z w
ClientIPConfig|timeoutSeconds i
ClusterTrustBundleProjection|labelSelector #904|name s|optional b|path! s z w|signerName s|user l
ComponentCondition|error s o|message s o|status! s z w|type! s z w
ComponentStatus@|apiVersion s|conditions []#245 lmap ktype mtype smerge|kind s|metadata #909 z w
ComponentStatusList@|apiVersion s|items! []#246 w|kind s|metadata #906 z w
ConfigMap@|apiVersion s|binaryData {}y|data {}s|immutable b|kind s|metadata #909 z w
ConfigMapEnvSource|name s o gLocalObjectReference|optional b
ConfigMapKeySelector aatomic|key! s z w|name s o gLocalObjectReference|optional b
ConfigMapList@|apiVersion s|items! []#248 w|kind s|metadata #906 z w
ConfigMapNodeConfigSource|kubeletConfigKey! s z w|name! s z w|namespace! s z w|resourceVersion s o|uid s o
ConfigMapProjection|items []#308 latomic|name s o gLocalObjectReference|optional b
ConfigMapVolumeSource|defaultMode i|defaultUser l|items []#308 latomic|name s o gLocalObjectReference|optional b
Container|args []s latomic|command []s latomic|env []#279 lmap kname mname smerge|envFrom []#278 latomic|image s o|imagePullPolicy s o|lifecycle #309|livenessProbe #390|name! s z w|ports []#258 lmap kcontainerPort,protocol mcontainerPort smerge|readinessProbe #390|resizePolicy []#259 latomic|resources #407 z w|restartPolicy s|restartPolicyRules []#260 latomic|securityContext #422|startupProbe #390|stdin b o|stdinOnce b o|terminationMessagePath s o|terminationMessagePolicy s o|tty b o|volumeDevices []#445 lmap kdevicePath mdevicePath smerge|volumeMounts []#448 lmap kmountPath mmountPath smerge|workingDir s o
ContainerExtendedResourceRequest|containerName! s z w|requestName! s z w|resourceName! s z w
ContainerImage|names []s latomic w|sizeBytes l o
ContainerPort|containerPort! i z w|hostIP s o|hostPort i o|name s o|protocol s dTCP o
ContainerResizePolicy|resourceName! s z w|restartPolicy! s z w
ContainerRestartRule|action! s o|exitCodes #261
ContainerRestartRuleOnExitCodes|operator! s o|values []i lset
ContainerState|running #263|terminated #264|waiting #265
ContainerStateRunning|startedAt t w
ContainerStateTerminated|containerID s o|exitCode! i z w|finishedAt t w|message s o|reason s o|signal i o|startedAt t w
ContainerStateWaiting|message s o|reason s o
ContainerStatus|allocatedResources {}q|allocatedResourcesStatus []#408 lmap kname mname smerge|containerID s o|image! s z w|imageID! s z w|lastState #262 z w|name! s z w|ready! b z w|resources #407|restartCount! i z w|started b|state #262 z w|stopSignal s|user #267|volumeMounts []#449 lmap kmountPath mmountPath smerge
ContainerUser|linux #315
DaemonEndpoint|Port! i z w
DownwardAPIProjection|items []#270 latomic
DownwardAPIVolumeFile|fieldRef #349|mode i|path! s z w|resourceFieldRef #401|user l
DownwardAPIVolumeSource|defaultMode i|defaultUser l|items []#270 latomic
EmptyDirVolumeSource|medium s o|mode i|sizeLimit q
EndpointAddress aatomic|hostname s o|ip! s z w|nodeName s|targetRef #350
EndpointPort aatomic|appProtocol s|name s o|port! i z w|protocol s o
EndpointSubset|addresses []#273 latomic|notReadyAddresses []#273 latomic|ports []#274 latomic
Endpoints@|apiVersion s|kind s|metadata #909 z w|subsets []#275 latomic
EndpointsList@|apiVersion s|items! []#276 w|kind s|metadata #906 z w
EnvFromSource|configMapRef #249|prefix s o|secretRef #416
EnvVar|name! s z w|value s o|valueFrom #280
EnvVarSource|configMapKeyRef #250|fieldRef #349|fileKeyRef #290|resourceFieldRef #401|secretKeyRef #417
EphemeralContainer|args []s latomic gEphemeralContainerCommon|command []s latomic gEphemeralContainerCommon|env []#279 lmap kname mname smerge gEphemeralContainerCommon|envFrom []#278 latomic gEphemeralContainerCommon|image s o gEphemeralContainerCommon|imagePullPolicy s o gEphemeralContainerCommon|lifecycle #309 gEphemeralContainerCommon|livenessProbe #390 gEphemeralContainerCommon|name! s z w gEphemeralContainerCommon|ports []#258 lmap kcontainerPort,protocol mcontainerPort smerge gEphemeralContainerCommon|readinessProbe #390 gEphemeralContainerCommon|resizePolicy []#259 latomic gEphemeralContainerCommon|resources #407 z w gEphemeralContainerCommon|restartPolicy s gEphemeralContainerCommon|restartPolicyRules []#260 latomic gEphemeralContainerCommon|securityContext #422 gEphemeralContainerCommon|startupProbe #390 gEphemeralContainerCommon|stdin b o gEphemeralContainerCommon|stdinOnce b o gEphemeralContainerCommon|targetContainerName s o|terminationMessagePath s o gEphemeralContainerCommon|terminationMessagePolicy s o gEphemeralContainerCommon|tty b o gEphemeralContainerCommon|volumeDevices []#445 lmap kdevicePath mdevicePath smerge gEphemeralContainerCommon|volumeMounts []#448 lmap kmountPath mmountPath smerge gEphemeralContainerCommon|workingDir s o gEphemeralContainerCommon
EphemeralVolumeSource|volumeClaimTemplate #357
Event@|action s o|apiVersion s|count i o|eventTime m w|firstTimestamp t w|involvedObject! #350 z w|kind s|lastTimestamp t w|message s o|metadata! #909 z w|reason s o|related #350|reportingComponent s w|reportingInstance s w|series #285|source #286 z w|type s o
EventList@|apiVersion s|items! []#283 w|kind s|metadata #906 z w
EventSeries|count i o|lastObservedTime m w
EventSource|component s o|host s o
EvictionResponder aatomic|name! s z w|priority! i n
ExecAction|command []s latomic
FCVolumeSource|fsType s o|lun i|readOnly b o|targetWWNs []s latomic|wwids []s latomic
FileKeySelector aatomic|key! s z w|optional b|path! s z w|volumeName! s z w
FlexPersistentVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #420
FlexVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #318
FlockerVolumeSource|datasetName s o|datasetUUID s o
GCEPersistentDiskVolumeSource|fsType s o|partition i o|pdName! s z w|readOnly b o
GRPCAction|mode s|port! i z w|service s n
GitRepoVolumeSource|directory s o|repository! s z w|revision s o
GlusterfsPersistentVolumeSource|endpoints! s z w|endpointsNamespace s|path! s z w|readOnly b o
GlusterfsVolumeSource|endpoints! s z w|path! s z w|readOnly b o
HTTPGetAction|host s o|httpHeaders []#300 latomic|path s o|port! x w|protocol s|scheme s o
HTTPHeader|name! s z w|value! s z w
HostAlias|hostnames []s latomic|ip! s z w
HostIP|ip! s z w
HostPathVolumeSource|path! s z w|type s
ISCSIPersistentVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #420|targetPortal! s z w
ISCSIVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #318|targetPortal! s z w
ImageVolumeSource|pullPolicy s o|reference s o
ImageVolumeStatus|imageRef! s o
KeyToPath|key! s z w|mode i|path! s z w|user l
Lifecycle|postStart #310|preStop #310|stopSignal s
LifecycleHandler|exec #288|httpGet #299|sleep #432|tcpSocket #436
LimitRange@|apiVersion s|kind s|metadata #909 z w|spec #314 z w
LimitRangeItem|default {}q|defaultRequest {}q|max {}q|maxLimitRequestRatio {}q|min {}q|type! s z w
LimitRangeList@|apiVersion s|items! []#311 w|kind s|metadata #906 z w
LimitRangeSpec|limits! []#312 latomic w
LinuxContainerUser|gid! l z w|supplementalGroups []l latomic|uid! l z w
LoadBalancerIngress|hostname s o|ip s o|ipMode s|ports []#387 latomic
LoadBalancerStatus|ingress []#316 latomic
LocalObjectReference aatomic|name s o
LocalVolumeSource|fsType s|path! s z w
ModifyVolumeStatus|status! s z w|targetVolumeAttributesClassName s o
NFSVolumeSource|path! s z w|readOnly b o|server! s z w
Namespace@|apiVersion s|kind s|metadata #909 z w|spec #325 z w|status #326 z w
NamespaceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NamespaceList@|apiVersion s|items! []#322 w|kind s|metadata #906 z w
NamespaceSpec|finalizers []s latomic
NamespaceStatus|conditions []#323 lmap ktype mtype smerge|phase s o
Node@|apiVersion s|kind s|metadata #909 z w|spec #345 z w|status #346 z w
NodeAddress|address! s z w|type! s z w
NodeAffinity|preferredDuringSchedulingIgnoredDuringExecution []#389 latomic|requiredDuringSchedulingIgnoredDuringExecution #342
NodeAllocatableMappedResources|name! s z w|quantity! q n
NodeAllocatableOverheadResources|name! s z w|perContainer q|perPod q
NodeAllocatableResourceClaimStatus|containers []s lset|mapping []#330 lmap kname mname smerge|overhead []#331 lmap kname mname smerge|resourceClaimName! s z w
NodeCondition|lastHeartbeatTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NodeConfigSource|configMap #252
NodeConfigStatus|active #334|assigned #334|error s o|lastKnownGood #334
NodeDaemonEndpoints|kubeletEndpoint #268 z w
NodeFeatures|supplementalGroupsPolicy b
NodeList@|apiVersion s|items! []#327 w|kind s|metadata #906 z w
NodePodPreemptionPolicy|disableResizePreemption []s lset
NodeRuntimeHandler|features #341|name s w
NodeRuntimeHandlerFeatures|recursiveReadOnlyMounts b|userNamespaces b
NodeSelector aatomic|nodeSelectorTerms! []#344 latomic w
NodeSelectorRequirement|key! s z w|operator! s z w|values []s latomic
NodeSelectorTerm aatomic|matchExpressions []#343 latomic|matchFields []#343 latomic
NodeSpec|configSource #334|externalID s o|podCIDR s o|podCIDRs []s lset smerge|podPreemptionPolicy #339|providerID s o|taints []#437 latomic|unschedulable b o
NodeStatus|addresses []#328 lmap ktype mtype smerge|allocatable {}q|capacity {}q|conditions []#333 lmap ktype mtype smerge|config #335|daemonEndpoints #336 z w|declaredFeatures []s latomic|features #337|images []#257 latomic|nodeInfo #348 z w|phase s o|runtimeHandlers []#340 latomic|volumesAttached []#231 latomic|volumesInUse []s latomic
NodeSwapStatus|capacity l
NodeSystemInfo|architecture! s z w|bootID! s z w|containerRuntimeVersion! s z w|kernelVersion! s z w|kubeProxyVersion! s z w|kubeletVersion! s z w|machineID! s z w|operatingSystem! s z w|osImage! s z w|runningInUserNamespace b|swap #347|systemUUID! s z w
ObjectFieldSelector aatomic|apiVersion s o|fieldPath! s z w
ObjectReference aatomic|apiVersion s o|fieldPath s o|kind s o|name s o|namespace s o|resourceVersion s o|uid s o
PersistentVolume@|apiVersion s|kind s|metadata #909 z w|spec #360 z w|status #361 z w
PersistentVolumeClaim@|apiVersion s|kind s|metadata #909 z w|spec #355 z w|status #356 z w
PersistentVolumeClaimCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
PersistentVolumeClaimList@|apiVersion s|items! []#352 w|kind s|metadata #906 z w
PersistentVolumeClaimSpec|accessModes []s latomic|dataSource #442|dataSourceRef #443|resources #452 z w|selector #904|storageClassName s|volumeAttributesClassName s|volumeMode s|volumeName s o
PersistentVolumeClaimStatus|accessModes []s latomic|allocatedResourceStatuses {}s agranular|allocatedResources {}q|capacity {}q|conditions []#353 lmap ktype mtype smerge|currentVolumeAttributesClassName s|healthStatus #447|modifyVolumeStatus #320|phase s o
PersistentVolumeClaimTemplate|metadata #909 z w|spec! #355 z w
PersistentVolumeClaimVolumeSource|claimName! s z w|readOnly b o
PersistentVolumeList@|apiVersion s|items! []#351 w|kind s|metadata #906 z w
PersistentVolumeSpec|accessModes []s latomic|awsElasticBlockStore #228 gPersistentVolumeSource|azureDisk #232 gPersistentVolumeSource|azureFile #233 gPersistentVolumeSource|capacity {}q|cephfs #239 gPersistentVolumeSource|cinder #241 gPersistentVolumeSource|claimRef #350 agranular|csi #236 gPersistentVolumeSource|fc #289 gPersistentVolumeSource|flexVolume #291 gPersistentVolumeSource|flocker #293 gPersistentVolumeSource|gcePersistentDisk #294 gPersistentVolumeSource|glusterfs #297 gPersistentVolumeSource|hostPath #303 gPersistentVolumeSource|iscsi #304 gPersistentVolumeSource|local #319 gPersistentVolumeSource|mountOptions []s latomic|nfs #321 gPersistentVolumeSource|nodeAffinity #450|persistentVolumeReclaimPolicy s o|photonPersistentDisk #362 gPersistentVolumeSource|portworxVolume #388 gPersistentVolumeSource|quobyte #392 gPersistentVolumeSource|rbd #393 gPersistentVolumeSource|scaleIO #410 gPersistentVolumeSource|storageClassName s o|storageos #433 gPersistentVolumeSource|volumeAttributesClassName s|volumeMode s|vsphereVolume #454 gPersistentVolumeSource
PersistentVolumeStatus|lastPhaseTransitionTime t|message s o|phase s o|reason s o
PhotonPersistentDiskVolumeSource|fsType s o|pdID! s z w
Pod@|apiVersion s|kind s|metadata #909 z w|spec #381 z w|status #382 z w
PodAffinity|preferredDuringSchedulingIgnoredDuringExecution []#455 latomic|requiredDuringSchedulingIgnoredDuringExecution []#365 latomic
PodAffinityTerm|labelSelector #904|matchLabelKeys []s latomic|mismatchLabelKeys []s latomic|namespaceSelector #904|namespaces []s latomic|topologyKey! s z w
PodAntiAffinity|preferredDuringSchedulingIgnoredDuringExecution []#455 latomic|requiredDuringSchedulingIgnoredDuringExecution []#365 latomic
PodCertificateProjection|certificateChainPath s o|credentialBundlePath s o|keyPath s o|keyType! s o|maxExpirationSeconds i|signerName! s o|user l|userAnnotations {}s
PodCondition|lastProbeTime t w|lastTransitionTime t w|message s o|observedGeneration l o|reason s o|status! s z w|type! s z w
PodDNSConfig|nameservers []s latomic|options []#370 latomic|searches []s latomic
PodDNSConfigOption|name s o|value s
PodExtendedResourceClaimStatus|requestMappings! []#256 latomic w|resourceClaimName! s z w
PodIP|ip! s z w
PodList@|apiVersion s|items! []#363 w|kind s|metadata #906 z w
PodOS|name! s z w
PodReadinessGate|conditionType! s z w
PodResourceClaim|name! s z w|resourceClaimName s|resourceClaimTemplateName s
PodResourceClaimStatus|name! s z w|resourceClaimName s
PodSchedulingGate|name! s z w
PodSchedulingGroup|podGroupName s
PodSecurityContext|appArmorProfile #230|fsGroup l|fsGroupChangePolicy s|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxChangePolicy s|seLinuxOptions #409|seccompProfile #414|supplementalGroups []l latomic|supplementalGroupsPolicy s|sysctls []#435 latomic|windowsOptions #456
PodSpec|activeDeadlineSeconds l|affinity #229|automountServiceAccountToken b|containers! []#255 lmap kname mname smerge w|dnsConfig #369|dnsPolicy s o|enableServiceLinks b|ephemeralContainers []#281 lmap kname mname smerge|evictionResponders []#287 lmap kname mname smerge|hostAliases []#301 lmap kip mip smerge|hostIPC b o|hostNetwork b o|hostPID b o|hostUsers b|hostname s o|hostnameOverride s|imagePullSecrets []#318 lmap kname mname smerge|initContainers []#255 lmap kname mname smerge|nodeName s o|nodeSelector {}s aatomic|os #374|overhead {}q|preemptionPolicy s|priority i|priorityClassName s o|readinessGates []#375 latomic|resourceClaims []#376 lmap kname mname smerge,retainKeys|resources #407|restartPolicy s o|runtimeClassName s|schedulerName s o|schedulingGates []#378 lmap kname mname smerge|schedulingGroup #379|securityContext #380|serviceAccount s o|serviceAccountName s o|setHostnameAsFQDN b|shareProcessNamespace b|subdomain s o|terminationGracePeriodSeconds l|tolerations []#438 latomic|topologySpreadConstraints []#441 lmap ktopologyKey,whenUnsatisfiable mtopologyKey smerge|volumes []#444 lmap kname mname smerge,retainKeys
PodStatus|allocatedResources {}q|conditions []#368 lmap ktype mtype smerge|containerStatuses []#266 latomic|ephemeralContainerStatuses []#266 latomic|extendedResourceClaimStatus #371|hostIP s o|hostIPs []#302 latomic mip smerge|initContainerStatuses []#266 latomic|message s o|nodeAllocatableResourceClaimStatuses []#332 lmap kresourceClaimName mresourceClaimName smerge|nominatedNodeName s o|observedGeneration l o|phase s o|podIP s o|podIPs []#372 lmap kip mip smerge|qosClass s o|reason s o|resize s o|resourceClaimStatuses []#377 lmap kname mname smerge,retainKeys|resources #407|startTime t|volumeHealth []#386 lmap kname
PodTemplate@|apiVersion s|kind s|metadata #909 z w|template #385 z w
PodTemplateList@|apiVersion s|items! []#383 w|kind s|metadata #906 z w
PodTemplateSpec|metadata #909 z w|spec #381 z w
PodVolumeHealth|healthConditions []#446 lmap kstatus,reason mstatus smerge|lastTransitionTime t w|name! s z w
PortStatus|error s|port! i z w|protocol! s z w
PortworxVolumeSource|fsType s o|readOnly b o|volumeID! s z w
PreferredSchedulingTerm|preference! #344 z w|weight! i z w
Probe|exec #288 gProbeHandler|failureThreshold i o|grpc #295 gProbeHandler|httpGet #299 gProbeHandler|initialDelaySeconds i o|periodSeconds i o|successThreshold i o|tcpSocket #436 gProbeHandler|terminationGracePeriodSeconds l|timeoutSeconds i o
ProjectedVolumeSource|defaultMode i|defaultUser l|sources []#451 latomic w
QuobyteVolumeSource|group s o|readOnly b o|registry! s z w|tenant s o|user s o|volume! s z w
RBDPersistentVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #420|user s dadmin o
RBDVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #318|user s dadmin o
ReplicationController@|apiVersion s|kind s|metadata #909 z w|spec #398 z w|status #399 z w
ReplicationControllerCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
ReplicationControllerList@|apiVersion s|items! []#395 w|kind s|metadata #906 z w
ReplicationControllerSpec|minReadySeconds i o|replicas i d1|selector {}s aatomic|template #385
ReplicationControllerStatus|availableReplicas i o|conditions []#396 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w
ResourceClaim|name! s z w|request s o
ResourceFieldSelector aatomic|containerName s o|divisor q w|resource! s z w
ResourceHealth|health s o|message s|resourceID! s z w
ResourceQuota@|apiVersion s|kind s|metadata #909 z w|spec #405 z w|status #406 z w
ResourceQuotaList@|apiVersion s|items! []#403 w|kind s|metadata #906 z w
ResourceQuotaSpec|hard {}q|scopeSelector #412|scopes []s latomic
ResourceQuotaStatus|hard {}q|used {}q
ResourceRequirements|claims []#400 lmap kname|limits {}q|requests {}q
ResourceStatus|name! s z w|resources []#402 lmap kresourceID
SELinuxOptions|level s o|role s o|type s o|user s o
ScaleIOPersistentVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #420 n|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScaleIOVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #318 n|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScopeSelector aatomic|matchExpressions []#413 latomic
ScopedResourceSelectorRequirement|operator! s z w|scopeName! s z w|values []s latomic
SeccompProfile|localhostProfile s|type! s z w
Secret@|apiVersion s|data {}y|immutable b|kind s|metadata #909 z w|stringData {}s|type s o
SecretEnvSource|name s o gLocalObjectReference|optional b
SecretKeySelector aatomic|key! s z w|name s o gLocalObjectReference|optional b
SecretList@|apiVersion s|items! []#415 w|kind s|metadata #906 z w
SecretProjection|items []#308 latomic|name s o gLocalObjectReference|optional b
SecretReference aatomic|name s o|namespace s o
SecretVolumeSource|defaultMode i|defaultUser l|items []#308 latomic|optional b|secretName s o
SecurityContext|allowPrivilegeEscalation b|appArmorProfile #230|capabilities #238|privileged b|procMount s|readOnlyRootFilesystem b|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxOptions #409|seccompProfile #414|windowsOptions #456
Service@|apiVersion s|kind s|metadata #909 z w|spec #429 z w|status #430 z w
ServiceAccount@|apiVersion s|automountServiceAccountToken b|imagePullSecrets []#318 latomic|kind s|metadata #909 z w|secrets []#350 lmap kname mname smerge
ServiceAccountList@|apiVersion s|items! []#424 w|kind s|metadata #906 z w
ServiceAccountTokenProjection|audience s o|expirationSeconds l|path! s z w|user l
ServiceList@|apiVersion s|items! []#423 w|kind s|metadata #906 z w
ServicePort|appProtocol s|name s o|nodePort i o|port! i z w|protocol s dTCP o|targetPort x w
ServiceSpec|allocateLoadBalancerNodePorts b|clusterIP s o|clusterIPs []s latomic|externalIPs []s latomic|externalName s o|externalTrafficPolicy s o|healthCheckNodePort i o|internalTrafficPolicy s|ipFamilies []s latomic|ipFamilyPolicy s|loadBalancerClass s|loadBalancerIP s o|loadBalancerSourceRanges []s latomic|ports []#428 lmap kport,protocol mport smerge|publishNotReadyAddresses b o|selector {}s aatomic|sessionAffinity s o|sessionAffinityConfig #431|trafficDistribution s|type s o
ServiceStatus|conditions []#898 lmap ktype mtype smerge|loadBalancer #317 z w
SessionAffinityConfig|clientIP #243
SleepAction|seconds! l z w
StorageOSPersistentVolumeSource|fsType s o|readOnly b o|secretRef #350|volumeName s o|volumeNamespace s o
StorageOSVolumeSource|fsType s o|readOnly b o|secretRef #318|volumeName s o|volumeNamespace s o
Sysctl|name! s z w|value! s z w
TCPSocketAction|host s o|port! x w
Taint|effect! s z w|key! s z w|timeAdded t|value s o
Toleration|effect s o|key s o|operator s o|tolerationSeconds l|value s o
TopologySelectorLabelRequirement|key! s z w|values! []s latomic w
TopologySelectorTerm aatomic|matchLabelExpressions []#439 latomic
TopologySpreadConstraint|labelSelector #904|matchLabelKeys []s latomic|maxSkew! i z w|minDomains i|nodeAffinityPolicy s|nodeTaintsPolicy s|topologyKey! s z w|whenUnsatisfiable! s z w
TypedLocalObjectReference aatomic|apiGroup s n|kind! s z w|name! s z w
TypedObjectReference|apiGroup s n|kind! s z w|name! s z w|namespace s
Volume|awsElasticBlockStore #228 gVolumeSource|azureDisk #232 gVolumeSource|azureFile #234 gVolumeSource|cephfs #240 gVolumeSource|cinder #242 gVolumeSource|configMap #254 gVolumeSource|csi #237 gVolumeSource|downwardAPI #271 gVolumeSource|emptyDir #272 gVolumeSource|ephemeral #282 gVolumeSource|fc #289 gVolumeSource|flexVolume #292 gVolumeSource|flocker #293 gVolumeSource|gcePersistentDisk #294 gVolumeSource|gitRepo #296 gVolumeSource|glusterfs #298 gVolumeSource|hostPath #303 gVolumeSource|image #306 gVolumeSource|iscsi #305 gVolumeSource|name! s z w|nfs #321 gVolumeSource|persistentVolumeClaim #358 gVolumeSource|photonPersistentDisk #362 gVolumeSource|portworxVolume #388 gVolumeSource|projected #391 gVolumeSource|quobyte #392 gVolumeSource|rbd #394 gVolumeSource|scaleIO #411 gVolumeSource|secret #421 gVolumeSource|storageos #434 gVolumeSource|vsphereVolume #454 gVolumeSource
VolumeDevice|devicePath! s z w|name! s z w
VolumeHealthCondition|message s o|reason! s z w|status! s z w
VolumeHealthStatus|healthConditions []#446 lmap kstatus,reason mstatus smerge|lastTransitionTime t w
VolumeMount|bindMountOptions []s lset|mountPath! s z w|mountPropagation s|name! s z w|readOnly b o|recursiveReadOnly s|subPath s o|subPathExpr s o
VolumeMountStatus|mountPath! s z w|name! s z w|readOnly b o|recursiveReadOnly s|volumeStatus #453
VolumeNodeAffinity|required #342
VolumeProjection|clusterTrustBundle #244|configMap #253|downwardAPI #269|podCertificate #367|secret #419|serviceAccountToken #426
VolumeResourceRequirements|limits {}q|requests {}q
VolumeStatus|image #307
VsphereVirtualDiskVolumeSource|fsType s o|storagePolicyID s o|storagePolicyName s o|volumePath! s z w
WeightedPodAffinityTerm|podAffinityTerm! #365 z w|weight! i z w
WindowsSecurityContextOptions|gmsaCredentialSpec s|gmsaCredentialSpecName s|hostProcess b|runAsUserName s
=io.k8s.api.discovery.v1 discovery.k8s.io v1
Endpoint|addresses! []s lset w|conditions #459 z w|deprecatedTopology {}s|hints #460|hostname s|nodeName s|targetRef #350|zone s
EndpointConditions|ready b|serving b|terminating b
EndpointHints|forNodes []#464 latomic|forZones []#465 latomic
EndpointPort aatomic|appProtocol s|name s|port i|protocol s
EndpointSlice@|addressType! s z w|apiVersion s|endpoints []#458 latomic w|kind s|metadata #909 z w|ports []#461 latomic w
EndpointSliceList@|apiVersion s|items! []#462 w|kind s|metadata #906 z w
ForNode|name! s z w
ForZone|name! s z w
=io.k8s.api.events.v1 events.k8s.io v1
Event@|action s o|apiVersion s|deprecatedCount i o|deprecatedFirstTimestamp t w|deprecatedLastTimestamp t w|deprecatedSource #286 z w|eventTime! m w|kind s|metadata #909 z w|note s o|reason s o|regarding #350 z w|related #350|reportingController s o|reportingInstance s o|series #469|type s o
EventList@|apiVersion s|items! []#467 w|kind s|metadata #906 z w
EventSeries|count! i z w|lastObservedTime! m w
=io.k8s.api.flowcontrol.v1 flowcontrol.apiserver.k8s.io v1
ExemptPriorityLevelConfiguration|lendablePercent i|nominalConcurrencyShares i
FlowDistinguisherMethod|type! s z w
FlowSchema@|apiVersion s|kind s|metadata #909 z w|spec! #476 z w|status #477 z w
FlowSchemaCondition|lastTransitionTime t w|message s o|reason s o|status s o|type! s o
FlowSchemaList@|apiVersion s|items! []#473 w|kind s|metadata #906 z w
FlowSchemaSpec|distinguisherMethod #472|matchingPrecedence i w|priorityLevelConfiguration! #486 z w|rules []#482 latomic
FlowSchemaStatus|conditions []#474 lmap ktype mtype smerge
GroupSubject|name! s z w
LimitResponse|queuing #489|type! s z w
LimitedPriorityLevelConfiguration|borrowingLimitPercent i|lendablePercent i|limitResponse! #479 z w|nominalConcurrencyShares i n
NonResourcePolicyRule|nonResourceURLs! []s lset w|verbs! []s lset w
PolicyRulesWithSubjects|nonResourceRules []#481 latomic|resourceRules []#490 latomic|subjects! []#492 latomic w
PriorityLevelConfiguration@|apiVersion s|kind s|metadata #909 z w|spec! #487 z w|status #488 z w
PriorityLevelConfigurationCondition|lastTransitionTime t w|message s o|reason s o|status s o|type! s o
PriorityLevelConfigurationList@|apiVersion s|items! []#483 w|kind s|metadata #906 z w
PriorityLevelConfigurationReference|name! s z w
PriorityLevelConfigurationSpec|exempt #471|limited #480|type! s z w
PriorityLevelConfigurationStatus|conditions []#484 lmap ktype mtype smerge
QueuingConfiguration|handSize i w|queueLengthLimit i w|queues i w
ResourcePolicyRule|apiGroups! []s lset w|clusterScope b o|namespaces []s lset w|resources! []s lset w|verbs! []s lset w
ServiceAccountSubject|name! s z w|namespace! s z w
Subject|group #478|kind! s z w|serviceAccount #491|user #493
UserSubject|name! s z w
=io.k8s.api.lifecycle.v1alpha1 lifecycle.k8s.io v1alpha1
Eviction@|apiVersion s|kind s|metadata #909 z w|spec! #504 z w|status #505 z w
EvictionList@|apiVersion s|items! []#495 w|kind s|metadata #906 z w
EvictionPodReference|name! s z w|uid! s z w
EvictionRequest@|apiVersion s|kind s|metadata #909 z w|spec! #501 z w|status #502 z w
EvictionRequestList@|apiVersion s|items! []#498 w|kind s|metadata #906 z w
EvictionRequestPodReference|name! s z w|uid! s z w
EvictionRequestSpec|intent! s z w|requester! s z w|target! #503 z w
EvictionRequestStatus|conditions []#898 lmap ktype mtype smerge|observedGeneration l
EvictionRequestTarget|pod #500
EvictionSpec|target! #506 z w
EvictionStatus|conditions []#898 lmap ktype mtype smerge|observedGeneration l|requesters []#507 lmap kname mname smerge|responders []#508 lmap kname mname smerge|targetResponders []#509 lmap kname mname smerge
EvictionTarget|pod #497
Requester aatomic|intent! s z w|name! s z w
ResponderStatus agranular|completionTime t|expectedCompletionTime t|heartbeatTime t|message s|name! s z w|startTime t
TargetResponder aatomic|name! s z w|priority! i n|state! s z w
=io.k8s.api.networking.v1 networking.k8s.io v1
HTTPIngressPath|backend! #518 z w|path s o|pathType! s n
HTTPIngressRuleValue|paths! []#511 latomic w
IPAddress@|apiVersion s|kind s|metadata #909 z w|spec! #515 z w
IPAddressList@|apiVersion s|items! []#513 w|kind s|metadata #906 z w
IPAddressSpec|parentRef! #539
IPBlock|cidr! s z w|except []s latomic
Ingress@|apiVersion s|kind s|metadata #909 z w|spec #529 z w|status #530 z w
IngressBackend|resource #442|service #528
IngressClass@|apiVersion s|kind s|metadata #909 z w|spec #522 z w
IngressClassList@|apiVersion s|items! []#519 w|kind s|metadata #906 z w
IngressClassParametersReference|apiGroup s|kind! s z w|name! s z w|namespace s|scope s n
IngressClassSpec|controller s o|parameters #521
IngressList@|apiVersion s|items! []#517 w|kind s|metadata #906 z w
IngressLoadBalancerIngress|hostname s o|ip s o|ports []#526 latomic
IngressLoadBalancerStatus|ingress []#524 latomic
IngressPortStatus|error s|port! i z w|protocol! s z w
IngressRule|host s o|http #512 gIngressRuleValue
IngressServiceBackend|name! s z w|port #540 z w
IngressSpec|defaultBackend #518|ingressClassName s|rules []#527 latomic|tls []#531 latomic
IngressStatus|loadBalancer #525 z w
IngressTLS|hosts []s latomic|secretName s o
NetworkPolicy@|apiVersion s|kind s|metadata #909 z w|spec #538 z w
NetworkPolicyEgressRule|ports []#537 latomic|to []#536 latomic
NetworkPolicyIngressRule|from []#536 latomic|ports []#537 latomic
NetworkPolicyList@|apiVersion s|items! []#532 w|kind s|metadata #906 z w
NetworkPolicyPeer|ipBlock #516|namespaceSelector #904|podSelector #904
NetworkPolicyPort|endPort i|port x|protocol s
NetworkPolicySpec|egress []#533 latomic|ingress []#534 latomic|podSelector #904 z w|policyTypes []s latomic
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceBackendPort aatomic|name s o|number i o
ServiceCIDR@|apiVersion s|kind s|metadata #909 z w|spec #543 z w|status #544 z w
ServiceCIDRList@|apiVersion s|items! []#541 w|kind s|metadata #906 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#898 lmap ktype mtype smerge
=io.k8s.api.networking.v1beta1 networking.k8s.io v1beta1
IPAddress@|apiVersion s|kind s|metadata #909 z w|spec! #548 z w
IPAddressList@|apiVersion s|items! []#546 w|kind s|metadata #906 z w
IPAddressSpec|parentRef! #549
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceCIDR@|apiVersion s|kind s|metadata #909 z w|spec #552 z w|status #553 z w
ServiceCIDRList@|apiVersion s|items! []#550 w|kind s|metadata #906 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#898 lmap ktype mtype smerge
=io.k8s.api.node.v1 node.k8s.io v1
Overhead|podFixed {}q
RuntimeClass@|apiVersion s|handler! s z w|kind s|metadata #909 z w|overhead #555|scheduling #558
RuntimeClassList@|apiVersion s|items! []#556 w|kind s|metadata #906 z w
Scheduling|nodeSelector {}s aatomic|tolerations []#438 latomic
=io.k8s.api.policy.v1 policy v1
Eviction@|apiVersion s|deleteOptions #899|kind s|metadata #909 z w
PodDisruptionBudget@|apiVersion s|kind s|metadata #909 z w|spec #563 z w|status #564 z w
PodDisruptionBudgetList@|apiVersion s|items! []#561 w|kind s|metadata #906 z w
PodDisruptionBudgetSpec|maxUnavailable x|minAvailable x|selector #904 sreplace|unhealthyPodEvictionPolicy s
PodDisruptionBudgetStatus|conditions []#898 lmap ktype mtype smerge|currentHealthy i w|desiredHealthy i w|disruptedPods {}t|disruptionsAllowed i w|expectedPods i w|observedGeneration l o
=io.k8s.api.rbac.v1 rbac.authorization.k8s.io v1
AggregationRule|clusterRoleSelectors []#904 latomic
ClusterRole@|aggregationRule #566|apiVersion s|kind s|metadata #909 z w|rules []#571 latomic w
ClusterRoleBinding@|apiVersion s|kind s|metadata #909 z w|roleRef! #576 z w|subjects []#577 latomic
ClusterRoleBindingList@|apiVersion s|items! []#568 w|kind s|metadata #906 z w
ClusterRoleList@|apiVersion s|items! []#567 w|kind s|metadata #906 z w
PolicyRule|apiGroups []s latomic|nonResourceURLs []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
Role@|apiVersion s|kind s|metadata #909 z w|rules []#571 latomic w
RoleBinding@|apiVersion s|kind s|metadata #909 z w|roleRef! #576 z w|subjects []#577 latomic
RoleBindingList@|apiVersion s|items! []#573 w|kind s|metadata #906 z w
RoleList@|apiVersion s|items! []#572 w|kind s|metadata #906 z w
RoleRef aatomic|apiGroup s w|kind! s z w|name! s z w
Subject aatomic|apiGroup s o|kind! s z w|name! s z w|namespace s o
=io.k8s.api.resource.v1 resource.k8s.io v1
AllocatedDeviceStatus|conditions []#898 lmap ktype w|data o|device! s z w|driver! s z w|networkData #613|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #589 z w|nodeSelector #342
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q n|validRange #583|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#585|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#590|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#591|consumesCounters []#599 latomic|name! s z w|nodeAllocatableResources {}#616|nodeName s|nodeSelector #342|taints []#605 latomic
DeviceAllocationConfiguration|opaque #617 gDeviceConfiguration|requests []s latomic|source! s z w
DeviceAllocationResult|config []#588 latomic|results []#602 latomic
DeviceAttribute|bool b|bools []b latomic|int l|ints []l latomic|string s|strings []s latomic|version s|versions []s latomic
DeviceCapacity|requestPolicy #582|value! q w
DeviceClaim|config []#593 latomic|constraints []#598 latomic|requests []#601 latomic w
DeviceClaimConfiguration|opaque #617 gDeviceConfiguration|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #909 z w|spec #597 z w
DeviceClassConfiguration|opaque #617 gDeviceConfiguration
DeviceClassList@|apiVersion s|items! []#594 w|kind s|metadata #906 z w
DeviceClassSpec|config []#595 latomic|extendedResourceName s|selectors []#603 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|compatibilityGroups []s latomic|counterSet! s z w|counters! {}#585
DeviceDerivedAttribute|expression! s z w|name! s z w
DeviceRequest|exactly #612|firstAvailable []#604 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|skipNodeOperations []s lset|tolerations []#611 latomic
DeviceSelector|cel #581
DeviceSubRequest|allocationMode s o|capacity #584|count l o|derivedAttributes []#600 latomic|deviceClassName! s z w|name! s z w|selectors []#603 latomic|tolerations []#611 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceTaintRule@|apiVersion s|kind s|metadata #909 z w|spec! #608 z w|status #609 z w
DeviceTaintRuleList@|apiVersion s|items! []#606 w|kind s|metadata #906 z w
DeviceTaintRuleSpec|deviceSelector #610|taint! #605 z w
DeviceTaintRuleStatus|conditions []#898 lmap ktype mtype smerge
DeviceTaintSelector|device s|driver s|pool s
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #584|count l o|derivedAttributes []#600 latomic|deviceClassName! s z w|selectors []#603 latomic|tolerations []#611 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
NodeAllocatableMapping|capacityKey s|capacityMultiplier q|deviceMultiplier q
NodeAllocatableOverhead|perContainer q|perPod q
NodeAllocatableResource|mapping #614|overhead #615
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #909 z w|spec #621 z w|status #622 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#618 w|kind s|metadata #906 z w
ResourceClaimSpec|devices #592 z w
ResourceClaimStatus|allocation #580|devices []#579 lmap kdriver,device,pool,shareID|reservedFor []#619 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #909 z w|spec #625 z w
ResourceClaimTemplateList@|apiVersion s|items! []#623 w|kind s|metadata #906 z w
ResourceClaimTemplateSpec|metadata #909 z w|spec #621 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #909 z w|spec! #629 z w
ResourceSliceList@|apiVersion s|items! []#627 w|kind s|metadata #906 z w
ResourceSliceSpec|allNodes b|devices []#587 latomic|driver! s z w|nodeName s|nodeSelector #342|partitionTypeAttribute s|perDeviceNodeSelection b|pool! #626 z w|sharedCounters []#586 latomic|skipNodeOperations []s lset
=io.k8s.api.resource.v1alpha3 resource.k8s.io v1alpha3
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceTaintRule@|apiVersion s|kind s|metadata #909 z w|spec! #634 z w|status #635 z w
DeviceTaintRuleList@|apiVersion s|items! []#632 w|kind s|metadata #906 z w
DeviceTaintRuleSpec|deviceSelector #636|taint! #631 z w
DeviceTaintRuleStatus|conditions []#898 lmap ktype mtype smerge
DeviceTaintSelector|device s|driver s|pool s
PartitionTypeStatus|allocatable! i|attribute! s o|total! i|type! s o
PoolStatus|allocatedDevices i|availableDevices i|driver! s o|generation! l z w|nodeName s|partitionSummary []#637 latomic|poolName! s o|resourceSliceCount i|shareableSummary #644|totalDevices i|unavailableDevices i|validationError s
ResourcePoolStatusRequest@|apiVersion s|kind s|metadata! #909 z w|spec! #641 z w|status #642
ResourcePoolStatusRequestList@|apiVersion s|items! []#639 w|kind s|metadata #906 z w
ResourcePoolStatusRequestSpec|defaultPartitionTypeAttribute s|driver! s z w|limit i d100|poolName s
ResourcePoolStatusRequestStatus|conditions []#898 lmap ktype mtype smerge|poolCount! i|pools []#638 latomic
ShareableCapacityStatus|available! q|consumed! q|name! s o|total! q
ShareableSummaryStatus|capacity []#643 latomic|fullyAvailableDevices! i|partiallyAvailableDevices! i
=io.k8s.api.resource.v1beta1 resource.k8s.io v1beta1
AllocatedDeviceStatus|conditions []#898 lmap ktype w|data o|device! s z w|driver! s z w|networkData #675|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #657 z w|nodeSelector #342
BasicDevice|allNodes b|allowMultipleAllocations b|attributes {}#658|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#659|consumesCounters []#667 latomic|nodeAllocatableResources {}#678|nodeName s|nodeSelector #342|taints []#673 latomic
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q n|validRange #651|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#653|name! s z w
Device|basic #648|name! s z w
DeviceAllocationConfiguration|opaque #679 gDeviceConfiguration|requests []s latomic|source! s z w
DeviceAllocationResult|config []#656 latomic|results []#670 latomic
DeviceAttribute|bool b|bools []b latomic|int l|ints []l latomic|string s|strings []s latomic|version s|versions []s latomic
DeviceCapacity|requestPolicy #650|value! q w
DeviceClaim|config []#661 latomic|constraints []#666 latomic|requests []#669 latomic w
DeviceClaimConfiguration|opaque #679 gDeviceConfiguration|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #909 z w|spec #665 z w
DeviceClassConfiguration|opaque #679 gDeviceConfiguration
DeviceClassList@|apiVersion s|items! []#662 w|kind s|metadata #906 z w
DeviceClassSpec|config []#663 latomic|extendedResourceName s|selectors []#671 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|compatibilityGroups []s latomic|counterSet! s z w|counters! {}#653
DeviceDerivedAttribute|expression! s z w|name! s z w
DeviceRequest|adminAccess b|allocationMode s o|capacity #652|count l o|derivedAttributes []#668 latomic|deviceClassName s w|firstAvailable []#672 latomic|name! s z w|selectors []#671 latomic|tolerations []#674 latomic
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|skipNodeOperations []s lset|tolerations []#674 latomic
DeviceSelector|cel #649
DeviceSubRequest|allocationMode s o|capacity #652|count l o|derivedAttributes []#668 latomic|deviceClassName! s z w|name! s z w|selectors []#671 latomic|tolerations []#674 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
NodeAllocatableMapping|capacityKey s|capacityMultiplier q|deviceMultiplier q
NodeAllocatableOverhead|perContainer q|perPod q
NodeAllocatableResource|mapping #676|overhead #677
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #909 z w|spec #683 z w|status #684 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#680 w|kind s|metadata #906 z w
ResourceClaimSpec|devices #660 z w
ResourceClaimStatus|allocation #647|devices []#646 lmap kdriver,device,pool,shareID|reservedFor []#681 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #909 z w|spec #687 z w
ResourceClaimTemplateList@|apiVersion s|items! []#685 w|kind s|metadata #906 z w
ResourceClaimTemplateSpec|metadata #909 z w|spec #683 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #909 z w|spec! #691 z w
ResourceSliceList@|apiVersion s|items! []#689 w|kind s|metadata #906 z w
ResourceSliceSpec|allNodes b o|devices []#655 latomic|driver! s z w|nodeName s o|nodeSelector #342|partitionTypeAttribute s|perDeviceNodeSelection b|pool! #688 z w|sharedCounters []#654 latomic|skipNodeOperations []s lset
=io.k8s.api.resource.v1beta2 resource.k8s.io v1beta2
AllocatedDeviceStatus|conditions []#898 lmap ktype w|data o|device! s z w|driver! s z w|networkData #727|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #703 z w|nodeSelector #342
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q n|validRange #697|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#699|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#704|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#705|consumesCounters []#713 latomic|name! s z w|nodeAllocatableResources {}#730|nodeName s|nodeSelector #342|taints []#719 latomic
DeviceAllocationConfiguration|opaque #731 gDeviceConfiguration|requests []s latomic|source! s z w
DeviceAllocationResult|config []#702 latomic|results []#716 latomic
DeviceAttribute|bool b|bools []b latomic|int l|ints []l latomic|string s|strings []s latomic|version s|versions []s latomic
DeviceCapacity|requestPolicy #696|value! q w
DeviceClaim|config []#707 latomic|constraints []#712 latomic|requests []#715 latomic w
DeviceClaimConfiguration|opaque #731 gDeviceConfiguration|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #909 z w|spec #711 z w
DeviceClassConfiguration|opaque #731 gDeviceConfiguration
DeviceClassList@|apiVersion s|items! []#708 w|kind s|metadata #906 z w
DeviceClassSpec|config []#709 latomic|extendedResourceName s|selectors []#717 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|compatibilityGroups []s latomic|counterSet! s z w|counters! {}#699
DeviceDerivedAttribute|expression! s z w|name! s z w
DeviceRequest|exactly #726|firstAvailable []#718 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|skipNodeOperations []s lset|tolerations []#725 latomic
DeviceSelector|cel #695
DeviceSubRequest|allocationMode s o|capacity #698|count l o|derivedAttributes []#714 latomic|deviceClassName! s z w|name! s z w|selectors []#717 latomic|tolerations []#725 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceTaintRule@|apiVersion s|kind s|metadata #909 z w|spec! #722 z w|status #723 z w
DeviceTaintRuleList@|apiVersion s|items! []#720 w|kind s|metadata #906 z w
DeviceTaintRuleSpec|deviceSelector #724|taint! #719 z w
DeviceTaintRuleStatus|conditions []#898 lmap ktype mtype smerge
DeviceTaintSelector|device s|driver s|pool s
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #698|count l o|derivedAttributes []#714 latomic|deviceClassName! s z w|selectors []#717 latomic|tolerations []#725 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
NodeAllocatableMapping|capacityKey s|capacityMultiplier q|deviceMultiplier q
NodeAllocatableOverhead|perContainer q|perPod q
NodeAllocatableResource|mapping #728|overhead #729
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #909 z w|spec #735 z w|status #736 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#732 w|kind s|metadata #906 z w
ResourceClaimSpec|devices #706 z w
ResourceClaimStatus|allocation #694|devices []#693 lmap kdriver,device,pool,shareID|reservedFor []#733 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #909 z w|spec #739 z w
ResourceClaimTemplateList@|apiVersion s|items! []#737 w|kind s|metadata #906 z w
ResourceClaimTemplateSpec|metadata #909 z w|spec #735 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #909 z w|spec! #743 z w
ResourceSliceList@|apiVersion s|items! []#741 w|kind s|metadata #906 z w
ResourceSliceSpec|allNodes b|devices []#701 latomic|driver! s z w|nodeName s|nodeSelector #342|partitionTypeAttribute s|perDeviceNodeSelection b|pool! #740 z w|sharedCounters []#700 latomic|skipNodeOperations []s lset
=io.k8s.api.scheduling.v1 scheduling.k8s.io v1
PriorityClass@|apiVersion s|description s o|globalDefault b o|kind s|metadata #909 z w|preemptionPolicy s|value i w
PriorityClassList@|apiVersion s|items! []#745 w|kind s|metadata #906 z w
=io.k8s.api.scheduling.v1alpha3 scheduling.k8s.io v1alpha3
AllCompositeDisruptionMode
AllDisruptionMode
BasicSchedulingPolicy
CompositeBasicSchedulingPolicy
CompositeDisruptionMode|all #748|single #772
CompositeGangSchedulingPolicy|minGroupCount! i z w
CompositePodGroup@|apiVersion s|kind s|metadata #909 z w|spec! #758 z w|status #759 z w
CompositePodGroupList@|apiVersion s|items! []#754 w|kind s|metadata #906 z w
CompositePodGroupSchedulingConstraints|topology []#774 latomic
CompositePodGroupSchedulingPolicy|basic #751|gang #753
CompositePodGroupSpec|disruptionMode #752 z|parentCompositePodGroupName s|preemptionPolicy s|priority i|priorityClassName s o|schedulingConstraints #756|schedulingPolicy! #757 z w|workloadRef! #786 n
CompositePodGroupStatus|conditions []#898 lmap ktype mtype smerge
CompositePodGroupTemplate|compositePodGroupTemplates []#760 lmap kname|disruptionMode #752|name! s z w|podGroupTemplates []#771 lmap kname|preemptionPolicy s|priority i|priorityClassName s o|schedulingConstraints #756|schedulingPolicy! #757 z w
DisruptionMode|all #749|single #773
GangSchedulingPolicy|minCount! i z w
PodGroup@|apiVersion s|kind s|metadata #909 z w|spec! #769 z w|status #770 z w
PodGroupList@|apiVersion s|items! []#763 w|kind s|metadata #906 z w
PodGroupResourceClaim|name! s z w|resourceClaimName s|resourceClaimTemplateName s
PodGroupResourceClaimStatus|name! s z w|resourceClaimName s
PodGroupSchedulingConstraints|topology []#774 latomic
PodGroupSchedulingPolicy|basic #750|gang #762
PodGroupSpec|disruptionMode #761 z|parentCompositePodGroupName s|preemptionPolicy s|priority i|priorityClassName s o|resourceClaims []#765 lmap kname mname smerge,retainKeys|schedulingConstraints #767|schedulingPolicy! #768 z w|workloadRef #786
PodGroupStatus|conditions []#898 lmap ktype mtype smerge|resourceClaimStatuses []#766 lmap kname mname smerge,retainKeys
PodGroupTemplate|disruptionMode #761|name! s z w|preemptionPolicy s|priority i|priorityClassName s o|resourceClaims []#765 lmap kname mname smerge,retainKeys|schedulingConstraints #767 n|schedulingPolicy! #768 z w
SingleCompositeDisruptionMode
SingleDisruptionMode
TopologyConstraint|key! s z w
TypedLocalObjectReference|apiGroup s o|kind! s z w|name! s z w
Workload@|apiVersion s|kind s|metadata #909 z w|spec! #787 z w
WorkloadList@|apiVersion s|items! []#776 w|kind s|metadata #906 z w
WorkloadPodGroupAllDisruptionMode
WorkloadPodGroupBasicSchedulingPolicy
WorkloadPodGroupDisruptionMode|all #778|single #785
WorkloadPodGroupGangSchedulingPolicy|minCount i
WorkloadPodGroupResourceClaim|name! s z w|resourceClaimName s|resourceClaimTemplateName s
WorkloadPodGroupSchedulingConstraints|topology []#774 latomic
WorkloadPodGroupSchedulingPolicy|basic #779|gang #781
WorkloadPodGroupSingleDisruptionMode
WorkloadReference|templateName! s z w|workloadName! s z w
WorkloadSpec|compositePodGroupTemplates []#760 lmap kname|controllerRef #775|podGroupTemplates []#771 lmap kname w
=io.k8s.api.scheduling.v1beta1 scheduling.k8s.io v1beta1
AllCompositeDisruptionMode
AllDisruptionMode
BasicSchedulingPolicy
CompositeBasicSchedulingPolicy
CompositeDisruptionMode|all #789|single #809
CompositeGangSchedulingPolicy|minGroupCount! i z w
CompositePodGroupSchedulingConstraints|topology []#811 latomic
CompositePodGroupSchedulingPolicy|basic #792|gang #794
CompositePodGroupTemplate|compositePodGroupTemplates []#797 lmap kname|disruptionMode #793|name! s z w|podGroupTemplates []#808 lmap kname|preemptionPolicy s|priority i|priorityClassName s o|schedulingConstraints #795|schedulingPolicy! #796 z w
DisruptionMode|all #790|single #810
GangSchedulingPolicy|minCount! i z w
PodGroup@|apiVersion s|kind s|metadata #909 z w|spec! #806 z w|status #807 z w
PodGroupList@|apiVersion s|items! []#800 w|kind s|metadata #906 z w
PodGroupResourceClaim|name! s z w|resourceClaimName s|resourceClaimTemplateName s
PodGroupResourceClaimStatus|name! s z w|resourceClaimName s
PodGroupSchedulingConstraints|topology []#811 latomic
PodGroupSchedulingPolicy|basic #791|gang #799
PodGroupSpec|disruptionMode #798 z|parentCompositePodGroupName s|preemptionPolicy s|priority i|priorityClassName s o|resourceClaims []#802 lmap kname mname smerge,retainKeys|schedulingConstraints #804|schedulingPolicy! #805 z w|workloadRef #815
PodGroupStatus|conditions []#898 lmap ktype mtype smerge|resourceClaimStatuses []#803 lmap kname mname smerge,retainKeys
PodGroupTemplate|disruptionMode #798|name! s z w|preemptionPolicy s|priority i|priorityClassName s o|resourceClaims []#802 lmap kname mname smerge,retainKeys|schedulingConstraints #804 n|schedulingPolicy! #805 z w
SingleCompositeDisruptionMode
SingleDisruptionMode
TopologyConstraint|key! s z w
TypedLocalObjectReference|apiGroup s o|kind! s z w|name! s z w
Workload@|apiVersion s|kind s|metadata #909 z w|spec! #816 z w
WorkloadList@|apiVersion s|items! []#813 w|kind s|metadata #906 z w
WorkloadReference|templateName! s z w|workloadName! s z w
WorkloadSpec|compositePodGroupTemplates []#797 lmap kname|controllerRef #812|podGroupTemplates []#808 lmap kname w
=io.k8s.api.storage.v1 storage.k8s.io v1
CSIDriver@|apiVersion s|kind s|metadata #909 z w|spec! #820 z w
CSIDriverList@|apiVersion s|items! []#818 w|kind s|metadata #906 z w
CSIDriverSpec|attachRequired b|fsGroupPolicy s|nodeAllocatableUpdatePeriodSeconds l|podInfoOnMount b|preventPodSchedulingIfMissing b|requiresRepublish b|seLinuxMount b|serviceAccountTokenInSecrets b|storageCapacity b|tokenRequests []#832 latomic|volumeLifecycleModes []s lset
CSINode@|apiVersion s|kind s|metadata #909 z w|spec! #824 z w|status #825 z w
CSINodeDriver|allocatable #841|name! s z w|nodeID! s z w|topologyKeys []s latomic w
CSINodeList@|apiVersion s|items! []#821 w|kind s|metadata #906 z w
CSINodeSpec|drivers! []#822 lmap kname mname smerge w
CSINodeStatus|storageHealth []#830 lmap kname mname smerge
CSIStorageCapacity@|apiVersion s|capacity q|kind s|maximumVolumeSize q|metadata #909 z w|nodeTopology #904|storageClassName! s z w
CSIStorageCapacityList@|apiVersion s|items! []#826 w|kind s|metadata #906 z w
StorageClass@|allowVolumeExpansion b|allowedTopologies []#440 latomic|apiVersion s|kind s|metadata #909 z w|mountOptions []s latomic|parameters {}s|provisioner! s z w|reclaimPolicy s|volumeBindingMode s
StorageClassList@|apiVersion s|items! []#828 w|kind s|metadata #906 z w
StorageHealth|healthConditions []#831 latomic|name! s z w
StorageHealthCondition|accessMode s|lastTransitionTime t w|message s o|reason! s z w|status! s z w|volumeMode s
TokenRequest|audience! s z w|expirationSeconds l
VolumeAttachment@|apiVersion s|kind s|metadata #909 z w|spec! #836 z w|status #837 z w
VolumeAttachmentList@|apiVersion s|items! []#833 w|kind s|metadata #906 z w
VolumeAttachmentSource|inlineVolumeSpec #360|persistentVolumeName s
VolumeAttachmentSpec|attacher! s z w|nodeName! s z w|source! #835 z w
VolumeAttachmentStatus|attachError #840|attached! b z w|attachmentMetadata {}s|detachError #840
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #909 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#838 w|kind s|metadata #906 z w
VolumeError|errorCode i|message s o|time t w
VolumeNodeResources|count i
=io.k8s.api.storage.v1alpha1 storage.k8s.io v1alpha1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #909 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#843 w|kind s|metadata #906 z w
=io.k8s.api.storage.v1beta1 storage.k8s.io v1beta1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #909 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#846 w|kind s|metadata #906 z w
=io.k8s.api.storagemigration.v1 storagemigration.k8s.io v1
StorageVersionMigration@|apiVersion s|kind s|metadata #909 z w|spec #851 z w|status #852 z w
StorageVersionMigrationList@|apiVersion s|items! []#849 w|kind s|metadata #906 z w
StorageVersionMigrationSpec|resource! #902 z w
StorageVersionMigrationStatus|conditions []#898 lmap ktype mtype smerge|resourceVersion s o
=io.k8s.api.storagemigration.v1alpha1 storagemigration.k8s.io v1alpha1
GroupVersionResource|group s o|resource s o|version s o
MigrationCondition|lastUpdateTime t w|message s o|observedGeneration l o|reason s o|status! s w|type! s w
StorageVersionMigration@|apiVersion s|kind s|metadata #909 z w|spec #858 z w|status #859 z w
StorageVersionMigrationList@|apiVersion s|items! []#856 w|kind s|metadata #906 z w
StorageVersionMigrationSpec|continueToken s o|resource! #854 z w
StorageVersionMigrationStatus|conditions []#855 lmap ktype mtype smerge|resourceVersion s o
=io.k8s.api.storagemigration.v1beta1 storagemigration.k8s.io v1beta1
StorageVersionMigration@|apiVersion s|kind s|metadata #909 z w|spec #863 z w|status #864 z w
StorageVersionMigrationList@|apiVersion s|items! []#861 w|kind s|metadata #906 z w
StorageVersionMigrationSpec|resource! #902 z w
StorageVersionMigrationStatus|conditions []#898 lmap ktype mtype smerge|resourceVersion s o
=io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1 apiextensions.k8s.io v1
CustomResourceColumnDefinition|description s o|format s o|jsonPath! s z w|name! s z w|priority i o|type! s z w
CustomResourceConversion|strategy! s z w|webhook #889
CustomResourceDefinition@|apiVersion s|kind s|metadata #909 z w|spec! #872 z w|status #873 z w
CustomResourceDefinitionCondition|lastTransitionTime t w|message s o|observedGeneration l o|reason s o|status! s z w|type! s z w
CustomResourceDefinitionList@|apiVersion s|items! []#868 w|kind s|metadata #906 z w
CustomResourceDefinitionNames|categories []s latomic|kind! s z w|listKind s o|plural! s z w|shortNames []s latomic|singular s o
CustomResourceDefinitionSpec|conversion #867|group! s z w|names! #871 z w|preserveUnknownFields b o|scope! s z w|versions! []#874 latomic w
CustomResourceDefinitionStatus|acceptedNames #871 z w|conditions []#869 lmap ktype w|observedGeneration l o|storedVersions []s latomic w
CustomResourceDefinitionVersion|additionalPrinterColumns []#866 latomic|deprecated b o|deprecationWarning s|name! s z w|schema #878|selectableFields []#885 latomic|served! b z w|storage! b z w|subresources #877
CustomResourceSubresourceScale|labelSelectorPath s|specReplicasPath! s z w|statusReplicasPath! s z w
CustomResourceSubresourceStatus
CustomResourceSubresources|scale #875|status #876
CustomResourceValidation|openAPIV3Schema #881
ExternalDocumentation|description s o|url s o
JSON~*
JSONSchemaProps|$ref s|$schema s o|additionalItems B|additionalProperties B|allOf []#881 latomic|anyOf []#881 latomic|default *|definitions {}#881|dependencies {}S|description s o|enum []* latomic|example *|exclusiveMaximum b o|exclusiveMinimum b o|externalDocs #879|format s o|id s o|items A|maxItems l|maxLength l|maxProperties l|maximum n|minItems l|minLength l|minProperties l|minimum n|multipleOf n|not #881|nullable b o|oneOf []#881 latomic|pattern s o|patternProperties {}#881|properties {}#881|required []s latomic|title s o|type s o|uniqueItems b o|x-kubernetes-embedded-resource b o|x-kubernetes-int-or-string b o|x-kubernetes-list-map-keys []s latomic|x-kubernetes-list-type s|x-kubernetes-map-type s|x-kubernetes-preserve-unknown-fields b|x-kubernetes-validations []#887 lmap krule mrule smerge
JSONSchemaPropsOrArray~A
JSONSchemaPropsOrBool~B
JSONSchemaPropsOrStringArray~S
SelectableField|jsonPath! s z w
ServiceReference|name! s z w|namespace! s z w|path s|port i
ValidationRule|fieldPath s o|message s o|messageExpression s o|optionalOldSelf b|reason s|rule! s z w
WebhookClientConfig|caBundle y o|service #886|url s
WebhookConversion|clientConfig #888|conversionReviewVersions! []s latomic w
=io.k8s.apimachinery.pkg.api.resource - -
Quantity~q
=io.k8s.apimachinery.pkg.apis.meta.v1 - v1
APIGroup@|apiVersion s|kind s|name! s z w|preferredVersion #903 z w|serverAddressByClientCIDRs []#913 latomic|versions! []#903 latomic w
APIGroupList@|apiVersion s|groups! []#893 latomic w|kind s
APIResource|categories []s latomic|group s o|kind! s z w|name! s z w|namespaced! b z w|shortNames []s latomic|singularName! s z w|storageVersionHash s o|verbs! []s w|version s o
APIResourceList@|apiVersion s|groupVersion! s z w|kind s|resources! []#895 latomic w
APIVersions@|apiVersion s|kind s|serverAddressByClientCIDRs! []#913 latomic w|versions! []s latomic w
Condition|lastTransitionTime! t w|message! s z w|observedGeneration l o|reason! s z w|status! s z w|type! s z w
DeleteOptions@*|apiVersion s|dryRun []s latomic|gracePeriodSeconds l|ignoreStoreReadErrorWithClusterBreakingPotential b|kind s|orphanDependents b|preconditions #912|propagationPolicy s
FieldSelectorRequirement|key! s z w|operator! s z w|values []s latomic
FieldsV1~f
GroupResource|group! s z w|resource! s z w
GroupVersionForDiscovery|groupVersion! s z w|version! s z w
LabelSelector aatomic|matchExpressions []#905 latomic|matchLabels {}s
LabelSelectorRequirement|key! s z w|operator! s z w|values []s latomic
ListMeta|continue s o|remainingItemCount l|resourceVersion s o|selfLink s o|shardInfo #914
ManagedFieldsEntry|apiVersion s o|fieldsType s o|fieldsV1 f|manager s o|operation s o|subresource s o|time t
MicroTime~m
ObjectMeta|annotations {}s|creationTimestamp t|deletionGracePeriodSeconds l|deletionTimestamp t|finalizers []s lset smerge|generateName s o|generation l o|labels {}s|managedFields []#907 latomic|name s o|namespace s o|ownerReferences []#910 lmap kuid muid smerge|resourceVersion s o|selfLink s o|uid s o
OwnerReference aatomic|apiVersion! s z w|blockOwnerDeletion b|controller b|kind! s z w|name! s z w|uid! s z w
Patch~p
Preconditions|resourceVersion s|uid s
ServerAddressByClientCIDR|clientCIDR! s z w|serverAddress! s z w
ShardInfo|selector! s z w
Status@|apiVersion s|code i o|details #917|kind s|message s o|metadata #906 z w|reason s o|status s o
StatusCause|field s o|message s o|reason s o
StatusDetails|causes []#916 latomic|group s o|kind s o|name s o|retryAfterSeconds i o|uid s o
Time~t
WatchEvent@*|object! o w|type! s z w
=io.k8s.apimachinery.pkg.runtime - -
RawExtension~o
=io.k8s.apimachinery.pkg.util.intstr - -
IntOrString~x
=io.k8s.apimachinery.pkg.version - -
Info|buildDate! s z|compiler! s z|emulationMajor s|emulationMinor s|gitCommit! s z|gitTreeState! s z|gitVersion! s z|goVersion! s z|major! s z|minCompatibilityMajor s|minCompatibilityMinor s|minor! s z|platform! s z
=io.k8s.kube-aggregator.pkg.apis.apiregistration.v1 apiregistration.k8s.io v1
APIService@|apiVersion s|kind s|metadata #909 z w|spec #930 z w|status #931 z w
APIServiceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
APIServiceList@|apiVersion s|items! []#927 w|kind s|metadata #906 z w
APIServiceSpec|caBundle y latomic o|group s o|groupPriorityMinimum! i z w|insecureSkipTLSVerify b o|service #932|version s o|versionPriority! i z w
APIServiceStatus|conditions []#928 lmap ktype mtype smerge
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
  'lifecycle.k8s.io/v1alpha1',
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
  'scheduling.k8s.io/v1alpha3',
  'scheduling.k8s.io/v1beta1',
  'storage.k8s.io/v1',
  'storage.k8s.io/v1alpha1',
  'storage.k8s.io/v1beta1',
  'storagemigration.k8s.io/v1',
  'storagemigration.k8s.io/v1beta1',
].join(' ');
