// Generated from the official OpenAPI document by `npm run generate`. Do not edit.

/** The format is described in packages/api/generate/facts.ts. */
export const factsText = `=io.k8s.api.admissionregistration.v1 admissionregistration.k8s.io v1
ApplyConfiguration|expression s o
AuditAnnotation|key! s z w|valueExpression! s z w
ExpressionWarning|fieldRef! s z w|warning! s z w
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#17 latomic|matchPolicy s|namespaceSelector #752|objectSelector #752|resourceRules []#17 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #757 z w|spec #12 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #757 z w|spec #10 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#8 w|kind s|metadata #754 z w
MutatingAdmissionPolicyBindingSpec|matchResources #6|paramRef #19|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#7 w|kind s|metadata #754 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchConstraints #6|mutations []#16 latomic|paramKind #18|reinvocationPolicy s o|variables []#34 latomic
MutatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #35 z w|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #752|objectSelector #752|reinvocationPolicy s|rules []#20 latomic|sideEffects! s|timeoutSeconds i
MutatingWebhookConfiguration@|apiVersion s|kind s|metadata #757 z w|webhooks []#13 lmap kname mname smerge
MutatingWebhookConfigurationList@|apiVersion s|items! []#14 w|kind s|metadata #754 z w
Mutation|applyConfiguration #1|jsonPatch #4|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #752
RuleWithOperations|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resources []s latomic|scope s
ServiceReference|name! s z w|namespace! s z w|path s|port i
TypeChecking|expressionWarnings []#3 latomic
ValidatingAdmissionPolicy@|apiVersion s|kind s|metadata #757 z w|spec #28 z w|status #29 z w
ValidatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #757 z w|spec #26 z w
ValidatingAdmissionPolicyBindingList@|apiVersion s|items! []#24 w|kind s|metadata #754 z w
ValidatingAdmissionPolicyBindingSpec|matchResources #6|paramRef #19|policyName s o|validationActions []s lset
ValidatingAdmissionPolicyList@|apiVersion s|items! []#23 w|kind s|metadata #754 z w
ValidatingAdmissionPolicySpec|auditAnnotations []#2 latomic|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchConstraints #6|paramKind #18|validations []#33 latomic|variables []#34 lmap kname mname smerge
ValidatingAdmissionPolicyStatus|conditions []#747 lmap ktype|observedGeneration l o|typeChecking #22
ValidatingWebhook|admissionReviewVersions! []s latomic w|clientConfig! #35 z w|failurePolicy s|matchConditions []#5 lmap kname mname smerge|matchPolicy s|name! s z w|namespaceSelector #752|objectSelector #752|rules []#20 latomic|sideEffects! s|timeoutSeconds i
ValidatingWebhookConfiguration@|apiVersion s|kind s|metadata #757 z w|webhooks []#30 lmap kname mname smerge
ValidatingWebhookConfigurationList@|apiVersion s|items! []#31 w|kind s|metadata #754 z w
Validation|expression! s z w|message s o|messageExpression s o|reason s
Variable aatomic|expression! s z w|name! s z w
WebhookClientConfig|caBundle y o|service #21|url s
=io.k8s.api.admissionregistration.v1alpha1 admissionregistration.k8s.io v1alpha1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#48 latomic|matchPolicy s|namespaceSelector #752|objectSelector #752|resourceRules []#48 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #757 z w|spec #46 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #757 z w|spec #44 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#42 w|kind s|metadata #754 z w
MutatingAdmissionPolicyBindingSpec|matchResources #40|paramRef #50|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#41 w|kind s|metadata #754 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#39 lmap kname mname smerge|matchConstraints #40|mutations []#47 latomic|paramKind #49|reinvocationPolicy s o|variables []#51 latomic
Mutation|applyConfiguration #37|jsonPatch #38|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #752
Variable|expression! s z w|name! s z w
=io.k8s.api.admissionregistration.v1beta1 admissionregistration.k8s.io v1beta1
ApplyConfiguration|expression s o
JSONPatch|expression s o
MatchCondition|expression! s z w|name! s z w
MatchResources aatomic|excludeResourceRules []#64 latomic|matchPolicy s|namespaceSelector #752|objectSelector #752|resourceRules []#64 latomic
MutatingAdmissionPolicy@|apiVersion s|kind s|metadata #757 z w|spec #62 z w
MutatingAdmissionPolicyBinding@|apiVersion s|kind s|metadata #757 z w|spec #60 z w
MutatingAdmissionPolicyBindingList@|apiVersion s|items! []#58 w|kind s|metadata #754 z w
MutatingAdmissionPolicyBindingSpec|matchResources #56|paramRef #66|policyName s o
MutatingAdmissionPolicyList@|apiVersion s|items! []#57 w|kind s|metadata #754 z w
MutatingAdmissionPolicySpec|failurePolicy s|matchConditions []#55 lmap kname mname smerge|matchConstraints #56|mutations []#63 latomic|paramKind #65|reinvocationPolicy s o|variables []#67 latomic
Mutation|applyConfiguration #53|jsonPatch #54|patchType! s z w
NamedRuleWithOperations aatomic|apiGroups []s latomic|apiVersions []s latomic|operations []s latomic|resourceNames []s latomic|resources []s latomic|scope s
ParamKind aatomic|apiVersion s o|kind s o
ParamRef aatomic|name s o|namespace s o|parameterNotFoundAction s|selector #752
Variable aatomic|expression! s z w|name! s z w
=io.k8s.api.apiserverinternal.v1alpha1 internal.apiserver.k8s.io v1alpha1
ServerStorageVersion|apiServerID s o|decodableVersions []s lset|encodingVersion s o|servedVersions []s lset
StorageVersion@|apiVersion s|kind s|metadata #757 z w|spec! #73 z w|status! #74 z w
StorageVersionCondition|lastTransitionTime t w|message! s o|observedGeneration l o|reason! s z w|status! s z w|type! s z w
StorageVersionList@|apiVersion s|items! []#70 w|kind s|metadata #754 z w
StorageVersionSpec
StorageVersionStatus|commonEncodingVersion s|conditions []#71 lmap ktype|storageVersions []#69 lmap kapiServerID
=io.k8s.api.apps.v1 apps v1
ControllerRevision@|apiVersion s|data o w|kind s|metadata #757 z w|revision! l z w
ControllerRevisionList@|apiVersion s|items! []#76 w|kind s|metadata #754 z w
DaemonSet@|apiVersion s|kind s|metadata #757 z w|spec #81 z w|status #82 z w
DaemonSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
DaemonSetList@|apiVersion s|items! []#78 w|kind s|metadata #754 z w
DaemonSetSpec|minReadySeconds i o|revisionHistoryLimit i|selector! #752|template! #366 z w|updateStrategy #83 z w
DaemonSetStatus|collisionCount i|conditions []#79 lmap ktype mtype smerge|currentNumberScheduled! i z w|desiredNumberScheduled! i z w|numberAvailable i o|numberMisscheduled! i z w|numberReady! i z w|numberUnavailable i o|observedGeneration l o|updatedNumberScheduled i o
DaemonSetUpdateStrategy|rollingUpdate #95|type s o
Deployment@|apiVersion s|kind s|metadata #757 z w|spec #87 z w|status #88 z w
DeploymentCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
DeploymentList@|apiVersion s|items! []#84 w|kind s|metadata #754 z w
DeploymentSpec|minReadySeconds i o|paused b o|progressDeadlineSeconds i|replicas i|revisionHistoryLimit i|selector! #752|strategy #89 sretainKeys z w|template! #366 z w
DeploymentStatus|availableReplicas i o|collisionCount i|conditions []#85 lmap ktype mtype smerge|observedGeneration l o|readyReplicas i o|replicas i o|terminatingReplicas i|unavailableReplicas i o|updatedReplicas i o
DeploymentStrategy|rollingUpdate #96|type s o
ReplicaSet@|apiVersion s|kind s|metadata #757 z w|spec #93 z w|status #94 z w
ReplicaSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
ReplicaSetList@|apiVersion s|items! []#90 w|kind s|metadata #754 z w
ReplicaSetSpec|minReadySeconds i o|replicas i|selector! #752|template #366 z w
ReplicaSetStatus|availableReplicas i o|conditions []#91 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w|terminatingReplicas i
RollingUpdateDaemonSet|maxSurge x|maxUnavailable x
RollingUpdateDeployment|maxSurge x|maxUnavailable x
RollingUpdateStatefulSetStrategy|maxUnavailable x|partition i
StatefulSet@|apiVersion s|kind s|metadata #757 z w|spec #103 z w|status #104 z w
StatefulSetCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
StatefulSetList@|apiVersion s|items! []#98 w|kind s|metadata #754 z w
StatefulSetOrdinals|start i w
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted s o|whenScaled s o
StatefulSetSpec|minReadySeconds i o|ordinals #101|persistentVolumeClaimRetentionPolicy #102|podManagementPolicy s o|replicas i|revisionHistoryLimit i|selector! #752|serviceName s w|template! #366 z w|updateStrategy #105 z w|volumeClaimTemplates []#334 latomic
StatefulSetStatus|availableReplicas i w|collisionCount i|conditions []#99 lmap ktype mtype smerge|currentReplicas i o|currentRevision s o|observedGeneration l o|readyReplicas i o|replicas! i z w|updateRevision s o|updatedReplicas i o
StatefulSetUpdateStrategy|rollingUpdate #97|type s o
=io.k8s.api.authentication.v1 authentication.k8s.io v1
BoundObjectReference|apiVersion s o|kind s o|name s o|uid s o
SelfSubjectReview@|apiVersion s|kind s|metadata #757 z w|status #109 z w
SelfSubjectReviewStatus|userInfo #116 z w
TokenRequest@|apiVersion s|kind s|metadata #757 z w|spec! #111 z w|status #112 z w
TokenRequestSpec|audiences! []s latomic w|boundObjectRef #107|expirationSeconds l
TokenRequestStatus|expirationTimestamp! t w|token! s z w
TokenReview@|apiVersion s|kind s|metadata #757 z w|spec! #114 z w|status #115 z w
TokenReviewSpec|audiences []s latomic|token s o
TokenReviewStatus|audiences []s latomic|authenticated b o|error s o|user #116 z w
UserInfo|extra {}[]s|groups []s latomic|uid s o|username s o
=io.k8s.api.authorization.v1 authorization.k8s.io v1
FieldSelectorAttributes|rawSelector s o|requirements []#749 latomic
LabelSelectorAttributes|rawSelector s o|requirements []#753 latomic
LocalSubjectAccessReview@|apiVersion s|kind s|metadata #757 z w|spec! #130 z w|status #131 z w
NonResourceAttributes|path s o|verb s o
NonResourceRule|nonResourceURLs []s latomic|verbs! []s latomic w
ResourceAttributes|fieldSelector #118|group s o|labelSelector #119|name s o|namespace s o|resource s o|subresource s o|verb s o|version s o
ResourceRule|apiGroups []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
SelfSubjectAccessReview@|apiVersion s|kind s|metadata #757 z w|spec! #126 z w|status #131 z w
SelfSubjectAccessReviewSpec|nonResourceAttributes #121|resourceAttributes #123
SelfSubjectRulesReview@|apiVersion s|kind s|metadata #757 z w|spec! #128 z w|status #132 z w
SelfSubjectRulesReviewSpec|namespace s o
SubjectAccessReview@|apiVersion s|kind s|metadata #757 z w|spec! #130 z w|status #131 z w
SubjectAccessReviewSpec|extra {}[]s|groups []s latomic|nonResourceAttributes #121|resourceAttributes #123|uid s o|user s o
SubjectAccessReviewStatus|allowed! b z w|denied b o|evaluationError s o|reason s o
SubjectRulesReviewStatus|evaluationError s o|incomplete! b z w|nonResourceRules! []#122 latomic w|resourceRules! []#124 latomic w
=io.k8s.api.autoscaling.v1 autoscaling v1
CrossVersionObjectReference aatomic|apiVersion s o|kind! s z w|name! s z w
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #757 z w|spec #137 z w|status #138 z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#135 w|kind s|metadata #754 z w
HorizontalPodAutoscalerSpec|maxReplicas! i z w|minReplicas i|scaleTargetRef! #134 z w|targetCPUUtilizationPercentage i
HorizontalPodAutoscalerStatus|currentCPUUtilizationPercentage i|currentReplicas! i z w|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
Scale@|apiVersion s|kind s|metadata #757 z w|spec #140 z w|status #141 z w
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
HorizontalPodAutoscaler@|apiVersion s|kind s|metadata #757 z w|spec #154 z w|status #155 z w
HorizontalPodAutoscalerBehavior|scaleDown #149|scaleUp #149
HorizontalPodAutoscalerCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
HorizontalPodAutoscalerList@|apiVersion s|items! []#150 w|kind s|metadata #754 z w
HorizontalPodAutoscalerSpec|behavior #151|maxReplicas! i z w|metrics []#157 latomic|minReplicas i|scaleTargetRef! #145 z w
HorizontalPodAutoscalerStatus|conditions []#152 lmap ktype mtype smerge|currentMetrics []#158 latomic w|currentReplicas i o|desiredReplicas! i z w|lastScaleTime t|observedGeneration l
MetricIdentifier|name! s z w|selector #752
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
CronJob@|apiVersion s|kind s|metadata #757 z w|spec #170 z w|status #171 z w
CronJobList@|apiVersion s|items! []#168 w|kind s|metadata #754 z w
CronJobSpec|concurrencyPolicy s o|failedJobsHistoryLimit i|jobTemplate! #177 z w|schedule! s z w|startingDeadlineSeconds l|successfulJobsHistoryLimit i|suspend b|timeZone s
CronJobStatus|active []#332 latomic|lastScheduleTime t|lastSuccessfulTime t
Job@|apiVersion s|kind s|metadata #757 z w|spec #175 z w|status #176 z w
JobCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
JobList@|apiVersion s|items! []#172 w|kind s|metadata #754 z w
JobSpec|activeDeadlineSeconds l|backoffLimit i|backoffLimitPerIndex i|completionMode s|completions i|managedBy s|manualSelector b|maxFailedIndexes i|parallelism i|podFailurePolicy #178|podReplacementPolicy s|selector #752|successPolicy #182|suspend b|template! #366 z w|ttlSecondsAfterFinished i
JobStatus|active i o|completedIndexes s o|completionTime t|conditions []#173 latomic mtype smerge|failed i o|failedIndexes s|ready i|startTime t|succeeded i o|terminating i|uncountedTerminatedPods #184
JobTemplateSpec|metadata #757 z w|spec #175 z w
PodFailurePolicy|rules! []#181 latomic w
PodFailurePolicyOnExitCodesRequirement|containerName s|operator! s z w|values! []i lset w
PodFailurePolicyOnPodConditionsPattern|status s w|type! s z w
PodFailurePolicyRule|action! s z w|onExitCodes #179|onPodConditions []#180 latomic
SuccessPolicy|rules! []#183 latomic w
SuccessPolicyRule|succeededCount i|succeededIndexes s
UncountedTerminatedPods|failed []s lset|succeeded []s lset
=io.k8s.api.certificates.v1 certificates.k8s.io v1
CertificateSigningRequest@|apiVersion s|kind s|metadata #757 z w|spec! #189 z w|status #190 z w
CertificateSigningRequestCondition|lastTransitionTime t w|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
CertificateSigningRequestList@|apiVersion s|items! []#186 w|kind s|metadata #754 z w
CertificateSigningRequestSpec|expirationSeconds i|extra {}[]s|groups []s latomic|request! y w|signerName! s z w|uid s o|usages []s latomic|username s o
CertificateSigningRequestStatus|certificate y o|conditions []#187 lmap ktype
=io.k8s.api.certificates.v1alpha1 certificates.k8s.io v1alpha1
ClusterTrustBundle@|apiVersion s|kind s|metadata #757 z w|spec! #194 z w
ClusterTrustBundleList@|apiVersion s|items! []#192 w|kind s|metadata #754 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
PodCertificateRequest@|apiVersion s|kind s|metadata #757 z w|spec! #197 z w|status #198 z w
PodCertificateRequestList@|apiVersion s|items! []#195 w|kind s|metadata #754 z w
PodCertificateRequestSpec|maxExpirationSeconds i d86400|nodeName! s z w|nodeUID! s z w|pkixPublicKey! y w|podName! s z w|podUID! s z w|proofOfPossession! y w|serviceAccountName! s z w|serviceAccountUID! s z w|signerName! s z w
PodCertificateRequestStatus|beginRefreshAt t|certificateChain s o|conditions []#747 lmap ktype mtype smerge|notAfter t|notBefore t
=io.k8s.api.certificates.v1beta1 certificates.k8s.io v1beta1
ClusterTrustBundle@|apiVersion s|kind s|metadata #757 z w|spec! #202 z w
ClusterTrustBundleList@|apiVersion s|items! []#200 w|kind s|metadata #754 z w
ClusterTrustBundleSpec|signerName s o|trustBundle! s z w
=io.k8s.api.coordination.v1 coordination.k8s.io v1
Lease@|apiVersion s|kind s|metadata #757 z w|spec #206 z w
LeaseList@|apiVersion s|items! []#204 w|kind s|metadata #754 z w
LeaseSpec|acquireTime m|holderIdentity s|leaseDurationSeconds i|leaseTransitions i|preferredHolder s|renewTime m|strategy s
=io.k8s.api.coordination.v1alpha2 coordination.k8s.io v1alpha2
LeaseCandidate@|apiVersion s|kind s|metadata #757 z w|spec #210 z w
LeaseCandidateList@|apiVersion s|items! []#208 w|kind s|metadata #754 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.coordination.v1beta1 coordination.k8s.io v1beta1
LeaseCandidate@|apiVersion s|kind s|metadata #757 z w|spec #214 z w
LeaseCandidateList@|apiVersion s|items! []#212 w|kind s|metadata #754 z w
LeaseCandidateSpec|binaryVersion! s z w|emulationVersion s o|leaseName! s z w|pingTime m|renewTime m|strategy! s o
=io.k8s.api.core.v1 - v1
AWSElasticBlockStoreVolumeSource|fsType s o|partition i o|readOnly b o|volumeID! s z w
Affinity|nodeAffinity #315|podAffinity #346|podAntiAffinity #348
AppArmorProfile|localhostProfile s|type! s z w
AttachedVolume|devicePath! s z w|name! s z w
AzureDiskVolumeSource|cachingMode s dReadWrite|diskName! s z w|diskURI! s z w|fsType s dext4|kind s dShared|readOnly b
AzureFilePersistentVolumeSource|readOnly b o|secretName! s z w|secretNamespace s|shareName! s z w
AzureFileVolumeSource|readOnly b o|secretName! s z w|shareName! s z w
Binding@|apiVersion s|kind s|metadata #757 z w|target! #332 z w
CSIPersistentVolumeSource|controllerExpandSecretRef #400|controllerPublishSecretRef #400|driver! s z w|fsType s o|nodeExpandSecretRef #400|nodePublishSecretRef #400|nodeStageSecretRef #400|readOnly b o|volumeAttributes {}s|volumeHandle! s z w
CSIVolumeSource|driver! s z w|fsType s|nodePublishSecretRef #304|readOnly b|volumeAttributes {}s
Capabilities|add []s latomic|drop []s latomic
CephFSPersistentVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #400|user s o
CephFSVolumeSource|monitors! []s latomic w|path s o|readOnly b o|secretFile s o|secretRef #304|user s o
CinderPersistentVolumeSource|fsType s o|readOnly b o|secretRef #400|volumeID! s z w
CinderVolumeSource|fsType s o|readOnly b o|secretRef #304|volumeID! s z w
ClientIPConfig|timeoutSeconds i
ClusterTrustBundleProjection|labelSelector #752|name s|optional b|path! s z w|signerName s
ComponentCondition|error s o|message s o|status! s z w|type! s z w
ComponentStatus@|apiVersion s|conditions []#233 lmap ktype mtype smerge|kind s|metadata #757 z w
ComponentStatusList@|apiVersion s|items! []#234 w|kind s|metadata #754 z w
ConfigMap@|apiVersion s|binaryData {}y|data {}s|immutable b|kind s|metadata #757 z w
ConfigMapEnvSource|name s o|optional b
ConfigMapKeySelector aatomic|key! s z w|name s o|optional b
ConfigMapList@|apiVersion s|items! []#236 w|kind s|metadata #754 z w
ConfigMapNodeConfigSource|kubeletConfigKey! s z w|name! s z w|namespace! s z w|resourceVersion s o|uid s o
ConfigMapProjection|items []#294 latomic|name s o|optional b
ConfigMapVolumeSource|defaultMode i|items []#294 latomic|name s o|optional b
Container|args []s latomic|command []s latomic|env []#267 lmap kname mname smerge|envFrom []#266 latomic|image s o|imagePullPolicy s o|lifecycle #295|livenessProbe #370|name! s z w|ports []#246 lmap kcontainerPort,protocol mcontainerPort smerge|readinessProbe #370|resizePolicy []#247 latomic|resources #387 z w|restartPolicy s|restartPolicyRules []#248 latomic|securityContext #402|startupProbe #370|stdin b o|stdinOnce b o|terminationMessagePath s o|terminationMessagePolicy s o|tty b o|volumeDevices []#425 lmap kdevicePath mdevicePath smerge|volumeMounts []#426 lmap kmountPath mmountPath smerge|workingDir s o
ContainerExtendedResourceRequest|containerName! s z w|requestName! s z w|resourceName! s z w
ContainerImage|names []s latomic w|sizeBytes l o
ContainerPort|containerPort! i z w|hostIP s o|hostPort i o|name s o|protocol s dTCP o
ContainerResizePolicy|resourceName! s z w|restartPolicy! s z w
ContainerRestartRule|action! s o|exitCodes #249
ContainerRestartRuleOnExitCodes|operator! s o|values []i lset
ContainerState|running #251|terminated #252|waiting #253
ContainerStateRunning|startedAt t w
ContainerStateTerminated|containerID s o|exitCode! i z w|finishedAt t w|message s o|reason s o|signal i o|startedAt t w
ContainerStateWaiting|message s o|reason s o
ContainerStatus|allocatedResources {}q|allocatedResourcesStatus []#388 lmap kname mname smerge|containerID s o|image! s z w|imageID! s z w|lastState #250 z w|name! s z w|ready! b z w|resources #387|restartCount! i z w|started b|state #250 z w|stopSignal s|user #255|volumeMounts []#427 lmap kmountPath mmountPath smerge
ContainerUser|linux #301
DaemonEndpoint|Port! i z w
DownwardAPIProjection|items []#258 latomic
DownwardAPIVolumeFile|fieldRef #331|mode i|path! s z w|resourceFieldRef #381
DownwardAPIVolumeSource|defaultMode i|items []#258 latomic
EmptyDirVolumeSource|medium s o|sizeLimit q
EndpointAddress aatomic|hostname s o|ip! s z w|nodeName s|targetRef #332
EndpointPort aatomic|appProtocol s|name s o|port! i z w|protocol s o
EndpointSubset|addresses []#261 latomic|notReadyAddresses []#261 latomic|ports []#262 latomic
Endpoints@|apiVersion s|kind s|metadata #757 z w|subsets []#263 latomic
EndpointsList@|apiVersion s|items! []#264 w|kind s|metadata #754 z w
EnvFromSource|configMapRef #237|prefix s o|secretRef #396
EnvVar|name! s z w|value s o|valueFrom #268
EnvVarSource|configMapKeyRef #238|fieldRef #331|fileKeyRef #277|resourceFieldRef #381|secretKeyRef #397
EphemeralContainer|args []s latomic|command []s latomic|env []#267 lmap kname mname smerge|envFrom []#266 latomic|image s o|imagePullPolicy s o|lifecycle #295|livenessProbe #370|name! s z w|ports []#246 lmap kcontainerPort,protocol mcontainerPort smerge|readinessProbe #370|resizePolicy []#247 latomic|resources #387 z w|restartPolicy s|restartPolicyRules []#248 latomic|securityContext #402|startupProbe #370|stdin b o|stdinOnce b o|targetContainerName s o|terminationMessagePath s o|terminationMessagePolicy s o|tty b o|volumeDevices []#425 lmap kdevicePath mdevicePath smerge|volumeMounts []#426 lmap kmountPath mmountPath smerge|workingDir s o
EphemeralVolumeSource|volumeClaimTemplate #339
Event@|action s o|apiVersion s|count i o|eventTime m w|firstTimestamp t w|involvedObject! #332 z w|kind s|lastTimestamp t w|message s o|metadata! #757 z w|reason s o|related #332|reportingComponent s w|reportingInstance s w|series #273|source #274 z w|type s o
EventList@|apiVersion s|items! []#271 w|kind s|metadata #754 z w
EventSeries|count i o|lastObservedTime m w
EventSource|component s o|host s o
ExecAction|command []s latomic
FCVolumeSource|fsType s o|lun i|readOnly b o|targetWWNs []s latomic|wwids []s latomic
FileKeySelector aatomic|key! s z w|optional b|path! s z w|volumeName! s z w
FlexPersistentVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #400
FlexVolumeSource|driver! s z w|fsType s o|options {}s|readOnly b o|secretRef #304
FlockerVolumeSource|datasetName s o|datasetUUID s o
GCEPersistentDiskVolumeSource|fsType s o|partition i o|pdName! s z w|readOnly b o
GRPCAction|port! i z w|service s
GitRepoVolumeSource|directory s o|repository! s z w|revision s o
GlusterfsPersistentVolumeSource|endpoints! s z w|endpointsNamespace s|path! s z w|readOnly b o
GlusterfsVolumeSource|endpoints! s z w|path! s z w|readOnly b o
HTTPGetAction|host s o|httpHeaders []#287 latomic|path s o|port! x w|scheme s o
HTTPHeader|name! s z w|value! s z w
HostAlias|hostnames []s latomic|ip! s z w
HostIP|ip! s z w
HostPathVolumeSource|path! s z w|type s
ISCSIPersistentVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #400|targetPortal! s z w
ISCSIVolumeSource|chapAuthDiscovery b o|chapAuthSession b o|fsType s o|initiatorName s|iqn! s z w|iscsiInterface s ddefault o|lun! i z w|portals []s latomic|readOnly b o|secretRef #304|targetPortal! s z w
ImageVolumeSource|pullPolicy s o|reference s o
KeyToPath|key! s z w|mode i|path! s z w
Lifecycle|postStart #296|preStop #296|stopSignal s
LifecycleHandler|exec #275|httpGet #286|sleep #412|tcpSocket #416
LimitRange@|apiVersion s|kind s|metadata #757 z w|spec #300 z w
LimitRangeItem|default {}q|defaultRequest {}q|max {}q|maxLimitRequestRatio {}q|min {}q|type! s z w
LimitRangeList@|apiVersion s|items! []#297 w|kind s|metadata #754 z w
LimitRangeSpec|limits! []#298 latomic w
LinuxContainerUser|gid! l z w|supplementalGroups []l latomic|uid! l z w
LoadBalancerIngress|hostname s o|ip s o|ipMode s|ports []#367 latomic
LoadBalancerStatus|ingress []#302 latomic
LocalObjectReference aatomic|name s o
LocalVolumeSource|fsType s|path! s z w
ModifyVolumeStatus|status! s z w|targetVolumeAttributesClassName s o
NFSVolumeSource|path! s z w|readOnly b o|server! s z w
Namespace@|apiVersion s|kind s|metadata #757 z w|spec #311 z w|status #312 z w
NamespaceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NamespaceList@|apiVersion s|items! []#308 w|kind s|metadata #754 z w
NamespaceSpec|finalizers []s latomic
NamespaceStatus|conditions []#309 lmap ktype mtype smerge|phase s o
Node@|apiVersion s|kind s|metadata #757 z w|spec #327 z w|status #328 z w
NodeAddress|address! s z w|type! s z w
NodeAffinity|preferredDuringSchedulingIgnoredDuringExecution []#369 latomic|requiredDuringSchedulingIgnoredDuringExecution #324
NodeCondition|lastHeartbeatTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
NodeConfigSource|configMap #240
NodeConfigStatus|active #317|assigned #317|error s o|lastKnownGood #317
NodeDaemonEndpoints|kubeletEndpoint #256 z w
NodeFeatures|supplementalGroupsPolicy b
NodeList@|apiVersion s|items! []#313 w|kind s|metadata #754 z w
NodeRuntimeHandler|features #323|name s w
NodeRuntimeHandlerFeatures|recursiveReadOnlyMounts b|userNamespaces b
NodeSelector aatomic|nodeSelectorTerms! []#326 latomic w
NodeSelectorRequirement|key! s z w|operator! s z w|values []s latomic
NodeSelectorTerm aatomic|matchExpressions []#325 latomic|matchFields []#325 latomic
NodeSpec|configSource #317|externalID s o|podCIDR s o|podCIDRs []s lset smerge|providerID s o|taints []#417 latomic|unschedulable b o
NodeStatus|addresses []#314 lmap ktype mtype smerge|allocatable {}q|capacity {}q|conditions []#316 lmap ktype mtype smerge|config #318|daemonEndpoints #319 z w|features #320|images []#245 latomic|nodeInfo #330 z w|phase s o|runtimeHandlers []#322 latomic|volumesAttached []#219 latomic|volumesInUse []s latomic
NodeSwapStatus|capacity l
NodeSystemInfo|architecture! s z w|bootID! s z w|containerRuntimeVersion! s z w|kernelVersion! s z w|kubeProxyVersion! s z w|kubeletVersion! s z w|machineID! s z w|operatingSystem! s z w|osImage! s z w|swap #329|systemUUID! s z w
ObjectFieldSelector aatomic|apiVersion s o|fieldPath! s z w
ObjectReference aatomic|apiVersion s o|fieldPath s o|kind s o|name s o|namespace s o|resourceVersion s o|uid s o
PersistentVolume@|apiVersion s|kind s|metadata #757 z w|spec #342 z w|status #343 z w
PersistentVolumeClaim@|apiVersion s|kind s|metadata #757 z w|spec #337 z w|status #338 z w
PersistentVolumeClaimCondition|lastProbeTime t w|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
PersistentVolumeClaimList@|apiVersion s|items! []#334 w|kind s|metadata #754 z w
PersistentVolumeClaimSpec|accessModes []s latomic|dataSource #422|dataSourceRef #423|resources #430 z w|selector #752|storageClassName s|volumeAttributesClassName s|volumeMode s|volumeName s o
PersistentVolumeClaimStatus|accessModes []s latomic|allocatedResourceStatuses {}s agranular|allocatedResources {}q|capacity {}q|conditions []#335 lmap ktype mtype smerge|currentVolumeAttributesClassName s|modifyVolumeStatus #306|phase s o
PersistentVolumeClaimTemplate|metadata #757 z w|spec! #337 z w
PersistentVolumeClaimVolumeSource|claimName! s z w|readOnly b o
PersistentVolumeList@|apiVersion s|items! []#333 w|kind s|metadata #754 z w
PersistentVolumeSpec|accessModes []s latomic|awsElasticBlockStore #216|azureDisk #220|azureFile #221|capacity {}q|cephfs #227|cinder #229|claimRef #332 agranular|csi #224|fc #276|flexVolume #278|flocker #280|gcePersistentDisk #281|glusterfs #284|hostPath #290|iscsi #291|local #305|mountOptions []s latomic|nfs #307|nodeAffinity #428|persistentVolumeReclaimPolicy s o|photonPersistentDisk #344|portworxVolume #368|quobyte #372|rbd #373|scaleIO #390|storageClassName s o|storageos #413|volumeAttributesClassName s|volumeMode s|vsphereVolume #431
PersistentVolumeStatus|lastPhaseTransitionTime t|message s o|phase s o|reason s o
PhotonPersistentDiskVolumeSource|fsType s o|pdID! s z w
Pod@|apiVersion s|kind s|metadata #757 z w|spec #362 z w|status #363 z w
PodAffinity|preferredDuringSchedulingIgnoredDuringExecution []#432 latomic|requiredDuringSchedulingIgnoredDuringExecution []#347 latomic
PodAffinityTerm|labelSelector #752|matchLabelKeys []s latomic|mismatchLabelKeys []s latomic|namespaceSelector #752|namespaces []s latomic|topologyKey! s z w
PodAntiAffinity|preferredDuringSchedulingIgnoredDuringExecution []#432 latomic|requiredDuringSchedulingIgnoredDuringExecution []#347 latomic
PodCertificateProjection|certificateChainPath s o|credentialBundlePath s o|keyPath s o|keyType! s o|maxExpirationSeconds i|signerName! s o
PodCondition|lastProbeTime t w|lastTransitionTime t w|message s o|observedGeneration l o|reason s o|status! s z w|type! s z w
PodDNSConfig|nameservers []s latomic|options []#352 latomic|searches []s latomic
PodDNSConfigOption|name s o|value s
PodExtendedResourceClaimStatus|requestMappings! []#244 latomic w|resourceClaimName! s z w
PodIP|ip! s z w
PodList@|apiVersion s|items! []#345 w|kind s|metadata #754 z w
PodOS|name! s z w
PodReadinessGate|conditionType! s z w
PodResourceClaim|name! s z w|resourceClaimName s|resourceClaimTemplateName s
PodResourceClaimStatus|name! s z w|resourceClaimName s
PodSchedulingGate|name! s z w
PodSecurityContext|appArmorProfile #218|fsGroup l|fsGroupChangePolicy s|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxChangePolicy s|seLinuxOptions #389|seccompProfile #394|supplementalGroups []l latomic|supplementalGroupsPolicy s|sysctls []#415 latomic|windowsOptions #433
PodSpec|activeDeadlineSeconds l|affinity #217|automountServiceAccountToken b|containers! []#243 lmap kname mname smerge w|dnsConfig #351|dnsPolicy s o|enableServiceLinks b|ephemeralContainers []#269 lmap kname mname smerge|hostAliases []#288 lmap kip mip smerge|hostIPC b o|hostNetwork b o|hostPID b o|hostUsers b|hostname s o|hostnameOverride s|imagePullSecrets []#304 lmap kname mname smerge|initContainers []#243 lmap kname mname smerge|nodeName s o|nodeSelector {}s aatomic|os #356|overhead {}q|preemptionPolicy s|priority i|priorityClassName s o|readinessGates []#357 latomic|resourceClaims []#358 lmap kname mname smerge,retainKeys|resources #387|restartPolicy s o|runtimeClassName s|schedulerName s o|schedulingGates []#360 lmap kname mname smerge|securityContext #361|serviceAccount s o|serviceAccountName s o|setHostnameAsFQDN b|shareProcessNamespace b|subdomain s o|terminationGracePeriodSeconds l|tolerations []#418 latomic|topologySpreadConstraints []#421 lmap ktopologyKey,whenUnsatisfiable mtopologyKey smerge|volumes []#424 lmap kname mname smerge,retainKeys
PodStatus|conditions []#350 lmap ktype mtype smerge|containerStatuses []#254 latomic|ephemeralContainerStatuses []#254 latomic|extendedResourceClaimStatus #353|hostIP s o|hostIPs []#289 latomic mip smerge|initContainerStatuses []#254 latomic|message s o|nominatedNodeName s o|observedGeneration l o|phase s o|podIP s o|podIPs []#354 lmap kip mip smerge|qosClass s o|reason s o|resize s o|resourceClaimStatuses []#359 lmap kname mname smerge,retainKeys|startTime t
PodTemplate@|apiVersion s|kind s|metadata #757 z w|template #366 z w
PodTemplateList@|apiVersion s|items! []#364 w|kind s|metadata #754 z w
PodTemplateSpec|metadata #757 z w|spec #362 z w
PortStatus|error s|port! i z w|protocol! s z w
PortworxVolumeSource|fsType s o|readOnly b o|volumeID! s z w
PreferredSchedulingTerm|preference! #326 z w|weight! i z w
Probe|exec #275|failureThreshold i o|grpc #282|httpGet #286|initialDelaySeconds i o|periodSeconds i o|successThreshold i o|tcpSocket #416|terminationGracePeriodSeconds l|timeoutSeconds i o
ProjectedVolumeSource|defaultMode i|sources []#429 latomic w
QuobyteVolumeSource|group s o|readOnly b o|registry! s z w|tenant s o|user s o|volume! s z w
RBDPersistentVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #400|user s dadmin o
RBDVolumeSource|fsType s o|image! s z w|keyring s d/etc/ceph/keyring o|monitors! []s latomic w|pool s drbd o|readOnly b o|secretRef #304|user s dadmin o
ReplicationController@|apiVersion s|kind s|metadata #757 z w|spec #378 z w|status #379 z w
ReplicationControllerCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
ReplicationControllerList@|apiVersion s|items! []#375 w|kind s|metadata #754 z w
ReplicationControllerSpec|minReadySeconds i o|replicas i d1|selector {}s aatomic|template #366
ReplicationControllerStatus|availableReplicas i o|conditions []#376 lmap ktype mtype smerge|fullyLabeledReplicas i o|observedGeneration l o|readyReplicas i o|replicas! i z w
ResourceClaim|name! s z w|request s o
ResourceFieldSelector aatomic|containerName s o|divisor q w|resource! s z w
ResourceHealth|health s o|resourceID! s z w
ResourceQuota@|apiVersion s|kind s|metadata #757 z w|spec #385 z w|status #386 z w
ResourceQuotaList@|apiVersion s|items! []#383 w|kind s|metadata #754 z w
ResourceQuotaSpec|hard {}q|scopeSelector #392|scopes []s latomic
ResourceQuotaStatus|hard {}q|used {}q
ResourceRequirements|claims []#380 lmap kname|limits {}q|requests {}q
ResourceStatus|name! s z w|resources []#382 lmap kresourceID
SELinuxOptions|level s o|role s o|type s o|user s o
ScaleIOPersistentVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #400|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScaleIOVolumeSource|fsType s dxfs o|gateway! s z w|protectionDomain s o|readOnly b o|secretRef! #304|sslEnabled b o|storageMode s dThinProvisioned o|storagePool s o|system! s z w|volumeName s o
ScopeSelector aatomic|matchExpressions []#393 latomic
ScopedResourceSelectorRequirement|operator! s z w|scopeName! s z w|values []s latomic
SeccompProfile|localhostProfile s|type! s z w
Secret@|apiVersion s|data {}y|immutable b|kind s|metadata #757 z w|stringData {}s|type s o
SecretEnvSource|name s o|optional b
SecretKeySelector aatomic|key! s z w|name s o|optional b
SecretList@|apiVersion s|items! []#395 w|kind s|metadata #754 z w
SecretProjection|items []#294 latomic|name s o|optional b
SecretReference aatomic|name s o|namespace s o
SecretVolumeSource|defaultMode i|items []#294 latomic|optional b|secretName s o
SecurityContext|allowPrivilegeEscalation b|appArmorProfile #218|capabilities #226|privileged b|procMount s|readOnlyRootFilesystem b|runAsGroup l|runAsNonRoot b|runAsUser l|seLinuxOptions #389|seccompProfile #394|windowsOptions #433
Service@|apiVersion s|kind s|metadata #757 z w|spec #409 z w|status #410 z w
ServiceAccount@|apiVersion s|automountServiceAccountToken b|imagePullSecrets []#304 latomic|kind s|metadata #757 z w|secrets []#332 lmap kname mname smerge
ServiceAccountList@|apiVersion s|items! []#404 w|kind s|metadata #754 z w
ServiceAccountTokenProjection|audience s o|expirationSeconds l|path! s z w
ServiceList@|apiVersion s|items! []#403 w|kind s|metadata #754 z w
ServicePort|appProtocol s|name s o|nodePort i o|port! i z w|protocol s dTCP o|targetPort x w
ServiceSpec|allocateLoadBalancerNodePorts b|clusterIP s o|clusterIPs []s latomic|externalIPs []s latomic|externalName s o|externalTrafficPolicy s o|healthCheckNodePort i o|internalTrafficPolicy s|ipFamilies []s latomic|ipFamilyPolicy s|loadBalancerClass s|loadBalancerIP s o|loadBalancerSourceRanges []s latomic|ports []#408 lmap kport,protocol mport smerge|publishNotReadyAddresses b o|selector {}s aatomic|sessionAffinity s o|sessionAffinityConfig #411|trafficDistribution s|type s o
ServiceStatus|conditions []#747 lmap ktype mtype smerge|loadBalancer #303 z w
SessionAffinityConfig|clientIP #231
SleepAction|seconds! l z w
StorageOSPersistentVolumeSource|fsType s o|readOnly b o|secretRef #332|volumeName s o|volumeNamespace s o
StorageOSVolumeSource|fsType s o|readOnly b o|secretRef #304|volumeName s o|volumeNamespace s o
Sysctl|name! s z w|value! s z w
TCPSocketAction|host s o|port! x w
Taint|effect! s z w|key! s z w|timeAdded t|value s o
Toleration|effect s o|key s o|operator s o|tolerationSeconds l|value s o
TopologySelectorLabelRequirement|key! s z w|values! []s latomic w
TopologySelectorTerm aatomic|matchLabelExpressions []#419 latomic
TopologySpreadConstraint|labelSelector #752|matchLabelKeys []s latomic|maxSkew! i z w|minDomains i|nodeAffinityPolicy s|nodeTaintsPolicy s|topologyKey! s z w|whenUnsatisfiable! s z w
TypedLocalObjectReference aatomic|apiGroup s|kind! s z w|name! s z w
TypedObjectReference|apiGroup s|kind! s z w|name! s z w|namespace s
Volume|awsElasticBlockStore #216|azureDisk #220|azureFile #222|cephfs #228|cinder #230|configMap #242|csi #225|downwardAPI #259|emptyDir #260|ephemeral #270|fc #276|flexVolume #279|flocker #280|gcePersistentDisk #281|gitRepo #283|glusterfs #285|hostPath #290|image #293|iscsi #292|name! s z w|nfs #307|persistentVolumeClaim #340|photonPersistentDisk #344|portworxVolume #368|projected #371|quobyte #372|rbd #374|scaleIO #391|secret #401|storageos #414|vsphereVolume #431
VolumeDevice|devicePath! s z w|name! s z w
VolumeMount|mountPath! s z w|mountPropagation s|name! s z w|readOnly b o|recursiveReadOnly s|subPath s o|subPathExpr s o
VolumeMountStatus|mountPath! s z w|name! s z w|readOnly b o|recursiveReadOnly s
VolumeNodeAffinity|required #324
VolumeProjection|clusterTrustBundle #232|configMap #241|downwardAPI #257|podCertificate #349|secret #399|serviceAccountToken #406
VolumeResourceRequirements|limits {}q|requests {}q
VsphereVirtualDiskVolumeSource|fsType s o|storagePolicyID s o|storagePolicyName s o|volumePath! s z w
WeightedPodAffinityTerm|podAffinityTerm! #347 z w|weight! i z w
WindowsSecurityContextOptions|gmsaCredentialSpec s|gmsaCredentialSpecName s|hostProcess b|runAsUserName s
=io.k8s.api.discovery.v1 discovery.k8s.io v1
Endpoint|addresses! []s lset w|conditions #436 z w|deprecatedTopology {}s|hints #437|hostname s|nodeName s|targetRef #332|zone s
EndpointConditions|ready b|serving b|terminating b
EndpointHints|forNodes []#441 latomic|forZones []#442 latomic
EndpointPort aatomic|appProtocol s|name s|port i|protocol s
EndpointSlice@|addressType! s z w|apiVersion s|endpoints! []#435 latomic w|kind s|metadata #757 z w|ports []#438 latomic w
EndpointSliceList@|apiVersion s|items! []#439 w|kind s|metadata #754 z w
ForNode|name! s z w
ForZone|name! s z w
=io.k8s.api.events.v1 events.k8s.io v1
Event@|action s o|apiVersion s|deprecatedCount i o|deprecatedFirstTimestamp t w|deprecatedLastTimestamp t w|deprecatedSource #274 z w|eventTime! m w|kind s|metadata #757 z w|note s o|reason s o|regarding #332 z w|related #332|reportingController s o|reportingInstance s o|series #446|type s o
EventList@|apiVersion s|items! []#444 w|kind s|metadata #754 z w
EventSeries|count! i z w|lastObservedTime! m w
=io.k8s.api.flowcontrol.v1 flowcontrol.apiserver.k8s.io v1
ExemptPriorityLevelConfiguration|lendablePercent i|nominalConcurrencyShares i
FlowDistinguisherMethod|type! s z w
FlowSchema@|apiVersion s|kind s|metadata #757 z w|spec #453 z w|status #454 z w
FlowSchemaCondition|lastTransitionTime t w|message s o|reason s o|status s o|type s o
FlowSchemaList@|apiVersion s|items! []#450 w|kind s|metadata #754 z w
FlowSchemaSpec|distinguisherMethod #449|matchingPrecedence i w|priorityLevelConfiguration! #463 z w|rules []#459 latomic
FlowSchemaStatus|conditions []#451 lmap ktype mtype smerge
GroupSubject|name! s z w
LimitResponse|queuing #466|type! s z w
LimitedPriorityLevelConfiguration|borrowingLimitPercent i|lendablePercent i|limitResponse #456 z w|nominalConcurrencyShares i
NonResourcePolicyRule|nonResourceURLs! []s lset w|verbs! []s lset w
PolicyRulesWithSubjects|nonResourceRules []#458 latomic|resourceRules []#467 latomic|subjects! []#469 latomic w
PriorityLevelConfiguration@|apiVersion s|kind s|metadata #757 z w|spec #464 z w|status #465 z w
PriorityLevelConfigurationCondition|lastTransitionTime t w|message s o|reason s o|status s o|type s o
PriorityLevelConfigurationList@|apiVersion s|items! []#460 w|kind s|metadata #754 z w
PriorityLevelConfigurationReference|name! s z w
PriorityLevelConfigurationSpec|exempt #448|limited #457|type! s z w
PriorityLevelConfigurationStatus|conditions []#461 lmap ktype mtype smerge
QueuingConfiguration|handSize i w|queueLengthLimit i w|queues i w
ResourcePolicyRule|apiGroups! []s lset w|clusterScope b o|namespaces []s lset w|resources! []s lset w|verbs! []s lset w
ServiceAccountSubject|name! s z w|namespace! s z w
Subject|group #455|kind! s z w|serviceAccount #468|user #470
UserSubject|name! s z w
=io.k8s.api.networking.v1 networking.k8s.io v1
HTTPIngressPath|backend! #479 z w|path s o|pathType! s
HTTPIngressRuleValue|paths! []#472 latomic w
IPAddress@|apiVersion s|kind s|metadata #757 z w|spec #476 z w
IPAddressList@|apiVersion s|items! []#474 w|kind s|metadata #754 z w
IPAddressSpec|parentRef! #500
IPBlock|cidr! s z w|except []s latomic
Ingress@|apiVersion s|kind s|metadata #757 z w|spec #490 z w|status #491 z w
IngressBackend|resource #422|service #489
IngressClass@|apiVersion s|kind s|metadata #757 z w|spec #483 z w
IngressClassList@|apiVersion s|items! []#480 w|kind s|metadata #754 z w
IngressClassParametersReference|apiGroup s|kind! s z w|name! s z w|namespace s|scope s
IngressClassSpec|controller s o|parameters #482
IngressList@|apiVersion s|items! []#478 w|kind s|metadata #754 z w
IngressLoadBalancerIngress|hostname s o|ip s o|ports []#487 latomic
IngressLoadBalancerStatus|ingress []#485 latomic
IngressPortStatus|error s|port! i z w|protocol! s z w
IngressRule|host s o|http #473
IngressServiceBackend|name! s z w|port #501 z w
IngressSpec|defaultBackend #479|ingressClassName s|rules []#488 latomic|tls []#492 latomic
IngressStatus|loadBalancer #486 z w
IngressTLS|hosts []s latomic|secretName s o
NetworkPolicy@|apiVersion s|kind s|metadata #757 z w|spec #499 z w
NetworkPolicyEgressRule|ports []#498 latomic|to []#497 latomic
NetworkPolicyIngressRule|from []#497 latomic|ports []#498 latomic
NetworkPolicyList@|apiVersion s|items! []#493 w|kind s|metadata #754 z w
NetworkPolicyPeer|ipBlock #477|namespaceSelector #752|podSelector #752
NetworkPolicyPort|endPort i|port x|protocol s
NetworkPolicySpec|egress []#494 latomic|ingress []#495 latomic|podSelector #752 z w|policyTypes []s latomic
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceBackendPort aatomic|name s o|number i o
ServiceCIDR@|apiVersion s|kind s|metadata #757 z w|spec #504 z w|status #505 z w
ServiceCIDRList@|apiVersion s|items! []#502 w|kind s|metadata #754 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#747 lmap ktype mtype smerge
=io.k8s.api.networking.v1beta1 networking.k8s.io v1beta1
IPAddress@|apiVersion s|kind s|metadata #757 z w|spec #509 z w
IPAddressList@|apiVersion s|items! []#507 w|kind s|metadata #754 z w
IPAddressSpec|parentRef! #510
ParentReference|group s o|name! s o|namespace s o|resource! s o
ServiceCIDR@|apiVersion s|kind s|metadata #757 z w|spec #513 z w|status #514 z w
ServiceCIDRList@|apiVersion s|items! []#511 w|kind s|metadata #754 z w
ServiceCIDRSpec|cidrs []s latomic
ServiceCIDRStatus|conditions []#747 lmap ktype mtype smerge
=io.k8s.api.node.v1 node.k8s.io v1
Overhead|podFixed {}q
RuntimeClass@|apiVersion s|handler! s z w|kind s|metadata #757 z w|overhead #516|scheduling #519
RuntimeClassList@|apiVersion s|items! []#517 w|kind s|metadata #754 z w
Scheduling|nodeSelector {}s aatomic|tolerations []#418 latomic
=io.k8s.api.policy.v1 policy v1
Eviction@|apiVersion s|deleteOptions #748|kind s|metadata #757 z w
PodDisruptionBudget@|apiVersion s|kind s|metadata #757 z w|spec #524 z w|status #525 z w
PodDisruptionBudgetList@|apiVersion s|items! []#522 w|kind s|metadata #754 z w
PodDisruptionBudgetSpec|maxUnavailable x|minAvailable x|selector #752 sreplace|unhealthyPodEvictionPolicy s
PodDisruptionBudgetStatus|conditions []#747 lmap ktype mtype smerge|currentHealthy! i z w|desiredHealthy! i z w|disruptedPods {}t|disruptionsAllowed! i z w|expectedPods! i z w|observedGeneration l o
=io.k8s.api.rbac.v1 rbac.authorization.k8s.io v1
AggregationRule|clusterRoleSelectors []#752 latomic
ClusterRole@|aggregationRule #527|apiVersion s|kind s|metadata #757 z w|rules []#532 latomic w
ClusterRoleBinding@|apiVersion s|kind s|metadata #757 z w|roleRef! #537 z w|subjects []#538 latomic
ClusterRoleBindingList@|apiVersion s|items! []#529 w|kind s|metadata #754 z w
ClusterRoleList@|apiVersion s|items! []#528 w|kind s|metadata #754 z w
PolicyRule|apiGroups []s latomic|nonResourceURLs []s latomic|resourceNames []s latomic|resources []s latomic|verbs! []s latomic w
Role@|apiVersion s|kind s|metadata #757 z w|rules []#532 latomic w
RoleBinding@|apiVersion s|kind s|metadata #757 z w|roleRef! #537 z w|subjects []#538 latomic
RoleBindingList@|apiVersion s|items! []#534 w|kind s|metadata #754 z w
RoleList@|apiVersion s|items! []#533 w|kind s|metadata #754 z w
RoleRef aatomic|apiGroup! s z w|kind! s z w|name! s z w
Subject aatomic|apiGroup s o|kind! s z w|name! s z w|namespace s o
=io.k8s.api.resource.v1 resource.k8s.io v1
AllocatedDeviceStatus|conditions []#747 lmap ktype w|data o|device! s z w|driver! s z w|networkData #568|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #550 z w|nodeSelector #324
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q|validRange #544|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#546|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#551|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#552|consumesCounters []#560 latomic|name! s z w|nodeName s|nodeSelector #324|taints []#565 latomic
DeviceAllocationConfiguration|opaque #569|requests []s latomic|source! s z w
DeviceAllocationResult|config []#549 latomic|results []#562 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #543|value! q w
DeviceClaim|config []#554 latomic|constraints []#559 latomic|requests []#561 latomic w
DeviceClaimConfiguration|opaque #569|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #757 z w|spec! #558 z w
DeviceClassConfiguration|opaque #569
DeviceClassList@|apiVersion s|items! []#555 w|kind s|metadata #754 z w
DeviceClassSpec|config []#556 latomic|extendedResourceName s|selectors []#563 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#546
DeviceRequest|exactly #567|firstAvailable []#564 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#566 latomic
DeviceSelector|cel #542
DeviceSubRequest|allocationMode s o|capacity #545|count l o|deviceClassName! s z w|name! s z w|selectors []#563 latomic|tolerations []#566 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #545|count l o|deviceClassName! s z w|selectors []#563 latomic|tolerations []#566 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #757 z w|spec! #573 z w|status #574 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#570 w|kind s|metadata #754 z w
ResourceClaimSpec|devices #553 z w
ResourceClaimStatus|allocation #541|devices []#540 lmap kdriver,device,pool,shareID|reservedFor []#571 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #757 z w|spec! #577 z w
ResourceClaimTemplateList@|apiVersion s|items! []#575 w|kind s|metadata #754 z w
ResourceClaimTemplateSpec|metadata #757 z w|spec! #573 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #757 z w|spec! #581 z w
ResourceSliceList@|apiVersion s|items! []#579 w|kind s|metadata #754 z w
ResourceSliceSpec|allNodes b|devices []#548 latomic w|driver! s z w|nodeName s|nodeSelector #324|perDeviceNodeSelection b|pool! #578 z w|sharedCounters []#547 latomic
=io.k8s.api.resource.v1alpha3 resource.k8s.io v1alpha3
CELDeviceSelector|expression! s z w
DeviceSelector|cel #583
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceTaintRule@|apiVersion s|kind s|metadata #757 z w|spec! #588 z w
DeviceTaintRuleList@|apiVersion s|items! []#586 w|kind s|metadata #754 z w
DeviceTaintRuleSpec|deviceSelector #589|taint! #585 z w
DeviceTaintSelector|device s|deviceClassName s|driver s|pool s|selectors []#584 latomic
=io.k8s.api.resource.v1beta1 resource.k8s.io v1beta1
AllocatedDeviceStatus|conditions []#747 lmap ktype w|data o|device! s z w|driver! s z w|networkData #619|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #602 z w|nodeSelector #324
BasicDevice|allNodes b|allowMultipleAllocations b|attributes {}#603|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#604|consumesCounters []#612 latomic|nodeName s|nodeSelector #324|taints []#617 latomic
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q|validRange #596|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#598|name! s z w
Device|basic #593|name! s z w
DeviceAllocationConfiguration|opaque #620|requests []s latomic|source! s z w
DeviceAllocationResult|config []#601 latomic|results []#614 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #595|value! q w
DeviceClaim|config []#606 latomic|constraints []#611 latomic|requests []#613 latomic w
DeviceClaimConfiguration|opaque #620|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #757 z w|spec! #610 z w
DeviceClassConfiguration|opaque #620
DeviceClassList@|apiVersion s|items! []#607 w|kind s|metadata #754 z w
DeviceClassSpec|config []#608 latomic|extendedResourceName s|selectors []#615 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#598
DeviceRequest|adminAccess b|allocationMode s o|capacity #597|count l o|deviceClassName s w|firstAvailable []#616 latomic|name! s z w|selectors []#615 latomic|tolerations []#618 latomic
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#618 latomic
DeviceSelector|cel #594
DeviceSubRequest|allocationMode s o|capacity #597|count l o|deviceClassName! s z w|name! s z w|selectors []#615 latomic|tolerations []#618 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #757 z w|spec! #624 z w|status #625 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#621 w|kind s|metadata #754 z w
ResourceClaimSpec|devices #605 z w
ResourceClaimStatus|allocation #592|devices []#591 lmap kdriver,device,pool,shareID|reservedFor []#622 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #757 z w|spec! #628 z w
ResourceClaimTemplateList@|apiVersion s|items! []#626 w|kind s|metadata #754 z w
ResourceClaimTemplateSpec|metadata #757 z w|spec! #624 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #757 z w|spec! #632 z w
ResourceSliceList@|apiVersion s|items! []#630 w|kind s|metadata #754 z w
ResourceSliceSpec|allNodes b o|devices []#600 latomic w|driver! s z w|nodeName s o|nodeSelector #324|perDeviceNodeSelection b|pool! #629 z w|sharedCounters []#599 latomic
=io.k8s.api.resource.v1beta2 resource.k8s.io v1beta2
AllocatedDeviceStatus|conditions []#747 lmap ktype w|data o|device! s z w|driver! s z w|networkData #662|pool! s z w|shareID s
AllocationResult|allocationTimestamp t|devices #644 z w|nodeSelector #324
CELDeviceSelector|expression! s z w
CapacityRequestPolicy|default q|validRange #638|validValues []q latomic
CapacityRequestPolicyRange|max q|min! q|step q
CapacityRequirements|requests {}q
Counter|value! q w
CounterSet|counters! {}#640|name! s z w
Device|allNodes b|allowMultipleAllocations b|attributes {}#645|bindingConditions []s latomic|bindingFailureConditions []s latomic|bindsToNode b|capacity {}#646|consumesCounters []#654 latomic|name! s z w|nodeName s|nodeSelector #324|taints []#659 latomic
DeviceAllocationConfiguration|opaque #663|requests []s latomic|source! s z w
DeviceAllocationResult|config []#643 latomic|results []#656 latomic
DeviceAttribute|bool b|int l|string s|version s
DeviceCapacity|requestPolicy #637|value! q w
DeviceClaim|config []#648 latomic|constraints []#653 latomic|requests []#655 latomic w
DeviceClaimConfiguration|opaque #663|requests []s latomic
DeviceClass@|apiVersion s|kind s|metadata #757 z w|spec! #652 z w
DeviceClassConfiguration|opaque #663
DeviceClassList@|apiVersion s|items! []#649 w|kind s|metadata #754 z w
DeviceClassSpec|config []#650 latomic|extendedResourceName s|selectors []#657 latomic
DeviceConstraint|distinctAttribute s|matchAttribute s|requests []s latomic
DeviceCounterConsumption|counterSet! s z w|counters! {}#640
DeviceRequest|exactly #661|firstAvailable []#658 latomic|name! s z w
DeviceRequestAllocationResult|adminAccess b|bindingConditions []s latomic|bindingFailureConditions []s latomic|consumedCapacity {}q|device! s z w|driver! s z w|pool! s z w|request! s z w|shareID s|tolerations []#660 latomic
DeviceSelector|cel #636
DeviceSubRequest|allocationMode s o|capacity #639|count l o|deviceClassName! s z w|name! s z w|selectors []#657 latomic|tolerations []#660 latomic
DeviceTaint|effect! s z w|key! s z w|timeAdded t|value s o
DeviceToleration|effect s o|key s o|operator s dEqual o|tolerationSeconds l|value s o
ExactDeviceRequest|adminAccess b|allocationMode s o|capacity #639|count l o|deviceClassName! s z w|selectors []#657 latomic|tolerations []#660 latomic
NetworkDeviceData|hardwareAddress s o|interfaceName s o|ips []s latomic
OpaqueDeviceConfiguration|driver! s z w|parameters! o w
ResourceClaim@|apiVersion s|kind s|metadata #757 z w|spec! #667 z w|status #668 z w
ResourceClaimConsumerReference|apiGroup s o|name! s z w|resource! s z w|uid! s z w
ResourceClaimList@|apiVersion s|items! []#664 w|kind s|metadata #754 z w
ResourceClaimSpec|devices #647 z w
ResourceClaimStatus|allocation #635|devices []#634 lmap kdriver,device,pool,shareID|reservedFor []#665 lmap kuid muid smerge
ResourceClaimTemplate@|apiVersion s|kind s|metadata #757 z w|spec! #671 z w
ResourceClaimTemplateList@|apiVersion s|items! []#669 w|kind s|metadata #754 z w
ResourceClaimTemplateSpec|metadata #757 z w|spec! #667 z w
ResourcePool|generation! l z w|name! s z w|resourceSliceCount! l z w
ResourceSlice@|apiVersion s|kind s|metadata #757 z w|spec! #675 z w
ResourceSliceList@|apiVersion s|items! []#673 w|kind s|metadata #754 z w
ResourceSliceSpec|allNodes b|devices []#642 latomic w|driver! s z w|nodeName s|nodeSelector #324|perDeviceNodeSelection b|pool! #672 z w|sharedCounters []#641 latomic
=io.k8s.api.scheduling.v1 scheduling.k8s.io v1
PriorityClass@|apiVersion s|description s o|globalDefault b o|kind s|metadata #757 z w|preemptionPolicy s|value! i z w
PriorityClassList@|apiVersion s|items! []#677 w|kind s|metadata #754 z w
=io.k8s.api.storage.v1 storage.k8s.io v1
CSIDriver@|apiVersion s|kind s|metadata #757 z w|spec! #682 z w
CSIDriverList@|apiVersion s|items! []#680 w|kind s|metadata #754 z w
CSIDriverSpec|attachRequired b|fsGroupPolicy s|nodeAllocatableUpdatePeriodSeconds l|podInfoOnMount b|requiresRepublish b|seLinuxMount b|serviceAccountTokenInSecrets b|storageCapacity b|tokenRequests []#691 latomic|volumeLifecycleModes []s lset
CSINode@|apiVersion s|kind s|metadata #757 z w|spec! #686 z w
CSINodeDriver|allocatable #700|name! s z w|nodeID! s z w|topologyKeys []s latomic w
CSINodeList@|apiVersion s|items! []#683 w|kind s|metadata #754 z w
CSINodeSpec|drivers! []#684 lmap kname mname smerge w
CSIStorageCapacity@|apiVersion s|capacity q|kind s|maximumVolumeSize q|metadata #757 z w|nodeTopology #752|storageClassName! s z w
CSIStorageCapacityList@|apiVersion s|items! []#687 w|kind s|metadata #754 z w
StorageClass@|allowVolumeExpansion b|allowedTopologies []#420 latomic|apiVersion s|kind s|metadata #757 z w|mountOptions []s latomic|parameters {}s|provisioner! s z w|reclaimPolicy s|volumeBindingMode s
StorageClassList@|apiVersion s|items! []#689 w|kind s|metadata #754 z w
TokenRequest|audience! s z w|expirationSeconds l
VolumeAttachment@|apiVersion s|kind s|metadata #757 z w|spec! #695 z w|status #696 z w
VolumeAttachmentList@|apiVersion s|items! []#692 w|kind s|metadata #754 z w
VolumeAttachmentSource|inlineVolumeSpec #342|persistentVolumeName s
VolumeAttachmentSpec|attacher! s z w|nodeName! s z w|source! #694 z w
VolumeAttachmentStatus|attachError #699|attached! b z w|attachmentMetadata {}s|detachError #699
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #757 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#697 w|kind s|metadata #754 z w
VolumeError|errorCode i|message s o|time t w
VolumeNodeResources|count i
=io.k8s.api.storage.v1alpha1 storage.k8s.io v1alpha1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #757 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#702 w|kind s|metadata #754 z w
=io.k8s.api.storage.v1beta1 storage.k8s.io v1beta1
VolumeAttributesClass@|apiVersion s|driverName! s z w|kind s|metadata #757 z w|parameters {}s
VolumeAttributesClassList@|apiVersion s|items! []#705 w|kind s|metadata #754 z w
=io.k8s.api.storagemigration.v1alpha1 storagemigration.k8s.io v1alpha1
GroupVersionResource|group s o|resource s o|version s o
MigrationCondition|lastUpdateTime t w|message s o|reason s o|status! s z w|type! s z w
StorageVersionMigration@|apiVersion s|kind s|metadata #757 z w|spec #712 z w|status #713 z w
StorageVersionMigrationList@|apiVersion s|items! []#710 lmap ktype mtype smerge w|kind s|metadata #754 z w
StorageVersionMigrationSpec|continueToken s o|resource! #708 z w
StorageVersionMigrationStatus|conditions []#709 lmap ktype mtype smerge|resourceVersion s o
=io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1 apiextensions.k8s.io v1
CustomResourceColumnDefinition|description s o|format s o|jsonPath! s z w|name! s z w|priority i o|type! s z w
CustomResourceConversion|strategy! s z w|webhook #738
CustomResourceDefinition@|apiVersion s|kind s|metadata #757 z w|spec! #721 z w|status #722 z w
CustomResourceDefinitionCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
CustomResourceDefinitionList@|apiVersion s|items! []#717 w|kind s|metadata #754 z w
CustomResourceDefinitionNames|categories []s latomic|kind! s z w|listKind s o|plural! s z w|shortNames []s latomic|singular s o
CustomResourceDefinitionSpec|conversion #716|group! s z w|names! #720 z w|preserveUnknownFields b o|scope! s z w|versions! []#723 latomic w
CustomResourceDefinitionStatus|acceptedNames #720 z w|conditions []#718 lmap ktype w|storedVersions []s latomic w
CustomResourceDefinitionVersion|additionalPrinterColumns []#715 latomic|deprecated b o|deprecationWarning s|name! s z w|schema #727|selectableFields []#734 latomic|served! b z w|storage! b z w|subresources #726
CustomResourceSubresourceScale|labelSelectorPath s|specReplicasPath! s z w|statusReplicasPath! s z w
CustomResourceSubresourceStatus
CustomResourceSubresources|scale #724|status #725
CustomResourceValidation|openAPIV3Schema #730
ExternalDocumentation|description s o|url s o
JSON~*
JSONSchemaProps|$ref s|$schema s o|additionalItems B|additionalProperties B|allOf []#730 latomic|anyOf []#730 latomic|default *|definitions {}#730|dependencies {}S|description s o|enum []* latomic|example *|exclusiveMaximum b o|exclusiveMinimum b o|externalDocs #728|format s o|id s o|items A|maxItems l|maxLength l|maxProperties l|maximum n|minItems l|minLength l|minProperties l|minimum n|multipleOf n|not #730|nullable b o|oneOf []#730 latomic|pattern s o|patternProperties {}#730|properties {}#730|required []s latomic|title s o|type s o|uniqueItems b o|x-kubernetes-embedded-resource b o|x-kubernetes-int-or-string b o|x-kubernetes-list-map-keys []s latomic|x-kubernetes-list-type s|x-kubernetes-map-type s|x-kubernetes-preserve-unknown-fields b|x-kubernetes-validations []#736 lmap krule mrule smerge
JSONSchemaPropsOrArray~A
JSONSchemaPropsOrBool~B
JSONSchemaPropsOrStringArray~S
SelectableField|jsonPath! s z w
ServiceReference|name! s z w|namespace! s z w|path s|port i
ValidationRule|fieldPath s o|message s o|messageExpression s o|optionalOldSelf b|reason s|rule! s z w
WebhookClientConfig|caBundle y o|service #735|url s
WebhookConversion|clientConfig #737|conversionReviewVersions! []s latomic w
=io.k8s.apimachinery.pkg.api.resource - -
Quantity~q
=io.k8s.apimachinery.pkg.apis.meta.v1 - v1
APIGroup@|apiVersion s|kind s|name! s z w|preferredVersion #751 z w|serverAddressByClientCIDRs []#761 latomic|versions! []#751 latomic w
APIGroupList@|apiVersion s|groups! []#742 latomic w|kind s
APIResource|categories []s latomic|group s o|kind! s z w|name! s z w|namespaced! b z w|shortNames []s latomic|singularName! s z w|storageVersionHash s o|verbs! []s w|version s o
APIResourceList@|apiVersion s|groupVersion! s z w|kind s|resources! []#744 latomic w
APIVersions@|apiVersion s|kind s|serverAddressByClientCIDRs! []#761 latomic w|versions! []s latomic w
Condition|lastTransitionTime! t w|message! s z w|observedGeneration l o|reason! s z w|status! s z w|type! s z w
DeleteOptions@*|apiVersion s|dryRun []s latomic|gracePeriodSeconds l|ignoreStoreReadErrorWithClusterBreakingPotential b|kind s|orphanDependents b|preconditions #760|propagationPolicy s
FieldSelectorRequirement|key! s z w|operator! s z w|values []s latomic
FieldsV1~f
GroupVersionForDiscovery|groupVersion! s z w|version! s z w
LabelSelector aatomic|matchExpressions []#753 latomic|matchLabels {}s
LabelSelectorRequirement|key! s z w|operator! s z w|values []s latomic
ListMeta|continue s o|remainingItemCount l|resourceVersion s o|selfLink s o
ManagedFieldsEntry|apiVersion s o|fieldsType s o|fieldsV1 f|manager s o|operation s o|subresource s o|time t
MicroTime~m
ObjectMeta|annotations {}s|creationTimestamp t|deletionGracePeriodSeconds l|deletionTimestamp t|finalizers []s lset smerge|generateName s o|generation l o|labels {}s|managedFields []#755 latomic|name s o|namespace s o|ownerReferences []#758 lmap kuid muid smerge|resourceVersion s o|selfLink s o|uid s o
OwnerReference aatomic|apiVersion! s z w|blockOwnerDeletion b|controller b|kind! s z w|name! s z w|uid! s z w
Patch~p
Preconditions|resourceVersion s|uid s
ServerAddressByClientCIDR|clientCIDR! s z w|serverAddress! s z w
Status@|apiVersion s|code i o|details #764|kind s|message s o|metadata #754 z w|reason s o|status s o
StatusCause|field s o|message s o|reason s o
StatusDetails|causes []#763 latomic|group s o|kind s o|name s o|retryAfterSeconds i o|uid s o
Time~t
WatchEvent@*|object! o w|type! s z w
=io.k8s.apimachinery.pkg.runtime - -
RawExtension~o
=io.k8s.apimachinery.pkg.util.intstr - -
IntOrString~x
=io.k8s.apimachinery.pkg.version - -
Info|buildDate! s z|compiler! s z|emulationMajor s|emulationMinor s|gitCommit! s z|gitTreeState! s z|gitVersion! s z|goVersion! s z|major! s z|minCompatibilityMajor s|minCompatibilityMinor s|minor! s z|platform! s z
=io.k8s.kube-aggregator.pkg.apis.apiregistration.v1 apiregistration.k8s.io v1
APIService@|apiVersion s|kind s|metadata #757 z w|spec #777 z w|status #778 z w
APIServiceCondition|lastTransitionTime t w|message s o|reason s o|status! s z w|type! s z w
APIServiceList@|apiVersion s|items! []#774 w|kind s|metadata #754 z w
APIServiceSpec|caBundle y latomic o|group s o|groupPriorityMinimum! i z w|insecureSkipTLSVerify b o|service #779|version s o|versionPriority! i z w
APIServiceStatus|conditions []#775 lmap ktype mtype smerge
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
