// Generated from the source of Kubernetes v1.35.6 by `npm run generate`. Do not edit.

/** The format is described in packages/apiserver/generate/protobuf.ts. */
export const protobufFields = `=admission.k8s.io/v1
AdmissionRequest|dryRun 11 ^b|kind 2 #1259|name 5 ?s|namespace 6 ?s|object 9 ?r|oldObject 10 ?r|operation 7 s|options 12 ?r|requestKind 13 ^#1259|requestResource 14 ^#1260|requestSubResource 15 ?s|resource 3 #1260|subResource 4 ?s|uid 1 s|userInfo 8 #226
AdmissionResponse|allowed 2 b|auditAnnotations 6 ?{}s|patch 4 ?y|patchType 5 ^s|status 3 ^#1276|uid 1 s|warnings 7 *?s
AdmissionReview|request 1 ^#1|response 2 ^#2
=admission.k8s.io/v1beta1
AdmissionRequest|dryRun 11 ^b|kind 2 #1259|name 5 ?s|namespace 6 ?s|object 9 ?r|oldObject 10 ?r|operation 7 s|options 12 ?r|requestKind 13 ^#1259|requestResource 14 ^#1260|requestSubResource 15 ?s|resource 3 #1260|subResource 4 ?s|uid 1 s|userInfo 8 #226
AdmissionResponse|allowed 2 b|auditAnnotations 6 ?{}s|patch 4 ?y|patchType 5 ^s|status 3 ^#1276|uid 1 s|warnings 7 *?s
AdmissionReview|request 1 ^#5|response 2 ^#6
=admissionregistration.k8s.io/v1
ApplyConfiguration|expression 1 ?s
AuditAnnotation|key 1 s|valueExpression 2 s
ExpressionWarning|fieldRef 2 s|warning 3 s
JSONPatch|expression 1 ?s
MatchCondition|expression 2 s|name 1 s
MatchResources|excludeResourceRules 4 *?#25|matchPolicy 7 ^s|namespaceSelector 1 ^#1261|objectSelector 2 ^#1261|resourceRules 3 *?#25
MutatingAdmissionPolicy|metadata 1 ?#1267|spec 2 ?#20
MutatingAdmissionPolicyBinding|metadata 1 ?#1267|spec 2 ?#18
MutatingAdmissionPolicyBindingList|items 2 *#16|metadata 1 ?#1264
MutatingAdmissionPolicyBindingSpec|matchResources 3 ^#14|paramRef 2 ^#27|policyName 1 ?s
MutatingAdmissionPolicyList|items 2 *#15|metadata 1 ?#1264
MutatingAdmissionPolicySpec|failurePolicy 5 ^s|matchConditions 6 *?#13|matchConstraints 2 ^#14|mutations 4 *?#24|paramKind 1 ^#26|reinvocationPolicy 7 ?s|variables 3 *?#43
MutatingWebhook|admissionReviewVersions 8 *s|clientConfig 2 #44|failurePolicy 4 ^s|matchConditions 12 *?#13|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1261|objectSelector 11 ^#1261|reinvocationPolicy 10 ^s|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
MutatingWebhookConfiguration|webhooks 2 *?#21|metadata 1 ?#1267
MutatingWebhookConfigurationList|items 2 *#22|metadata 1 ?#1264
Mutation|applyConfiguration 3 ^#9|jsonPatch 4 ^#12|patchType 2 s
NamedRuleWithOperations|resourceNames 1 *?s|ruleWithOperations 2 ~#29
ParamKind|apiVersion 1 ?s|kind 2 ?s
ParamRef|name 1 ?s|namespace 2 ?s|parameterNotFoundAction 4 ^s|selector 3 ^#1261
Rule|apiGroups 1 *?s|apiVersions 2 *?s|resources 3 *?s|scope 4 ^s
RuleWithOperations|operations 1 *?s|rule 2 ~#28
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
TypeChecking|expressionWarnings 1 *?#11
ValidatingAdmissionPolicy|metadata 1 ?#1267|spec 2 ?#37|status 3 ?#38
ValidatingAdmissionPolicyBinding|metadata 1 ?#1267|spec 2 ?#35
ValidatingAdmissionPolicyBindingList|items 2 *#33|metadata 1 ?#1264
ValidatingAdmissionPolicyBindingSpec|matchResources 3 ^#14|paramRef 2 ^#27|policyName 1 ?s|validationActions 4 *?s
ValidatingAdmissionPolicyList|items 2 *#32|metadata 1 ?#1264
ValidatingAdmissionPolicySpec|auditAnnotations 5 *?#10|failurePolicy 4 ^s|matchConditions 6 *?#13|matchConstraints 2 ^#14|paramKind 1 ^#26|validations 3 *?#42|variables 7 *?#43
ValidatingAdmissionPolicyStatus|conditions 3 *?#1249|observedGeneration 1 ?i|typeChecking 2 ^#31
ValidatingWebhook|admissionReviewVersions 8 *s|clientConfig 2 #44|failurePolicy 4 ^s|matchConditions 11 *?#13|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1261|objectSelector 10 ^#1261|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
ValidatingWebhookConfiguration|webhooks 2 *?#39|metadata 1 ?#1267
ValidatingWebhookConfigurationList|items 2 *#40|metadata 1 ?#1264
Validation|expression 1 s|message 2 ?s|messageExpression 4 ?s|reason 3 ^s
Variable|expression 2 s|name 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#30|url 3 ^s
=admissionregistration.k8s.io/v1alpha1
ApplyConfiguration|expression 1 ?s
AuditAnnotation|key 1 s|valueExpression 2 s
ExpressionWarning|fieldRef 2 s|warning 3 s
JSONPatch|expression 1 ?s
MatchCondition|expression 2 s|name 1 s
MatchResources|excludeResourceRules 4 *?#59|matchPolicy 7 ^s|namespaceSelector 1 ^#1261|objectSelector 2 ^#1261|resourceRules 3 *?#59
MutatingAdmissionPolicy|metadata 1 ?#1267|spec 2 ?#57
MutatingAdmissionPolicyBinding|metadata 1 ?#1267|spec 2 ?#55
MutatingAdmissionPolicyBindingList|items 2 *#53|metadata 1 ?#1264
MutatingAdmissionPolicyBindingSpec|matchResources 3 ^#51|paramRef 2 ^#61|policyName 1 ?s
MutatingAdmissionPolicyList|items 2 *#52|metadata 1 ?#1264
MutatingAdmissionPolicySpec|failurePolicy 5 ^s|matchConditions 6 *?#50|matchConstraints 2 ^#51|mutations 4 *?#58|paramKind 1 ^#60|reinvocationPolicy 7 ?s|variables 3 *?#71
Mutation|applyConfiguration 3 ^#46|jsonPatch 4 ^#49|patchType 2 s
NamedRuleWithOperations|resourceNames 1 *?s|ruleWithOperations 2 ~#29
ParamKind|apiVersion 1 ?s|kind 2 ?s
ParamRef|name 1 ?s|namespace 2 ?s|parameterNotFoundAction 4 ^s|selector 3 ^#1261
TypeChecking|expressionWarnings 1 *?#48
ValidatingAdmissionPolicy|metadata 1 ?#1267|spec 2 ?#68|status 3 ?#69
ValidatingAdmissionPolicyBinding|metadata 1 ?#1267|spec 2 ?#66
ValidatingAdmissionPolicyBindingList|items 2 *#64|metadata 1 ?#1264
ValidatingAdmissionPolicyBindingSpec|matchResources 3 ^#51|paramRef 2 ^#61|policyName 1 ?s|validationActions 4 *?s
ValidatingAdmissionPolicyList|items 2 *#63|metadata 1 ?#1264
ValidatingAdmissionPolicySpec|auditAnnotations 5 *?#47|failurePolicy 4 ^s|matchConditions 6 *?#50|matchConstraints 2 ^#51|paramKind 1 ^#60|validations 3 *?#70|variables 7 *?#71
ValidatingAdmissionPolicyStatus|conditions 3 *?#1249|observedGeneration 1 ?i|typeChecking 2 ^#62
Validation|expression 1 s|message 2 ?s|messageExpression 4 ?s|reason 3 ^s
Variable|expression 2 s|name 1 s
=admissionregistration.k8s.io/v1beta1
ApplyConfiguration|expression 1 ?s
AuditAnnotation|key 1 s|valueExpression 2 s
ExpressionWarning|fieldRef 2 s|warning 3 s
JSONPatch|expression 1 ?s
MatchCondition|expression 2 s|name 1 s
MatchResources|excludeResourceRules 4 *?#89|matchPolicy 7 ^s|namespaceSelector 1 ^#1261|objectSelector 2 ^#1261|resourceRules 3 *?#89
MutatingAdmissionPolicy|metadata 1 ?#1267|spec 2 ?#84
MutatingAdmissionPolicyBinding|metadata 1 ?#1267|spec 2 ?#82
MutatingAdmissionPolicyBindingList|items 2 *#80|metadata 1 ?#1264
MutatingAdmissionPolicyBindingSpec|matchResources 3 ^#78|paramRef 2 ^#91|policyName 1 ?s
MutatingAdmissionPolicyList|items 2 *#79|metadata 1 ?#1264
MutatingAdmissionPolicySpec|failurePolicy 5 ^s|matchConditions 6 *?#77|matchConstraints 2 ^#78|mutations 4 *?#88|paramKind 1 ^#90|reinvocationPolicy 7 ?s|variables 3 *?#105
MutatingWebhook|admissionReviewVersions 8 *?s|clientConfig 2 #106|failurePolicy 4 ^s|matchConditions 12 *?#77|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1261|objectSelector 11 ^#1261|reinvocationPolicy 10 ^s|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
MutatingWebhookConfiguration|webhooks 2 *?#85|metadata 1 ?#1267
MutatingWebhookConfigurationList|items 2 *#86|metadata 1 ?#1264
Mutation|applyConfiguration 3 ^#73|jsonPatch 4 ^#76|patchType 2 s
NamedRuleWithOperations|resourceNames 1 *?s|ruleWithOperations 2 ~#29
ParamKind|apiVersion 1 ?s|kind 2 ?s
ParamRef|name 1 ?s|namespace 2 ?s|parameterNotFoundAction 4 ^s|selector 3 ^#1261
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
TypeChecking|expressionWarnings 1 *?#75
ValidatingAdmissionPolicy|metadata 1 ?#1267|spec 2 ?#99|status 3 ?#100
ValidatingAdmissionPolicyBinding|metadata 1 ?#1267|spec 2 ?#97
ValidatingAdmissionPolicyBindingList|items 2 *#95|metadata 1 ?#1264
ValidatingAdmissionPolicyBindingSpec|matchResources 3 ^#78|paramRef 2 ^#91|policyName 1 ?s|validationActions 4 *?s
ValidatingAdmissionPolicyList|items 2 *#94|metadata 1 ?#1264
ValidatingAdmissionPolicySpec|auditAnnotations 5 *?#74|failurePolicy 4 ^s|matchConditions 6 *?#77|matchConstraints 2 ^#78|paramKind 1 ^#90|validations 3 *?#104|variables 7 *?#105
ValidatingAdmissionPolicyStatus|conditions 3 *?#1249|observedGeneration 1 ?i|typeChecking 2 ^#93
ValidatingWebhook|admissionReviewVersions 8 *?s|clientConfig 2 #106|failurePolicy 4 ^s|matchConditions 11 *?#77|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1261|objectSelector 10 ^#1261|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
ValidatingWebhookConfiguration|webhooks 2 *?#101|metadata 1 ?#1267
ValidatingWebhookConfigurationList|items 2 *#102|metadata 1 ?#1264
Validation|expression 1 s|message 2 ?s|messageExpression 4 ?s|reason 3 ^s
Variable|expression 2 s|name 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#92|url 3 ^s
=apidiscovery.k8s.io/v2
APIGroupDiscovery|metadata 1 ?#1267|versions 2 *?#112
APIGroupDiscoveryList|items 2 *#108|metadata 1 ?#1264
APIResourceDiscovery|categories 7 *?s|resource 1 s|responseKind 2 ^#1259|scope 3 s|shortNames 6 *?s|singularResource 4 s|subresources 8 *?#111|verbs 5 *s
APISubresourceDiscovery|acceptedTypes 3 *?#1259|responseKind 2 ^#1259|subresource 1 s|verbs 4 *s
APIVersionDiscovery|freshness 3 ?s|resources 2 *?#110|version 1 s
=apidiscovery.k8s.io/v2beta1
APIGroupDiscovery|metadata 1 ?#1267|versions 2 *?#118
APIGroupDiscoveryList|items 2 *#114|metadata 1 ?#1264
APIResourceDiscovery|categories 7 *?s|resource 1 s|responseKind 2 ^#1259|scope 3 s|shortNames 6 *?s|singularResource 4 s|subresources 8 *?#117|verbs 5 *s
APISubresourceDiscovery|acceptedTypes 3 *?#1259|responseKind 2 ^#1259|subresource 1 s|verbs 4 *s
APIVersionDiscovery|freshness 3 ?s|resources 2 *?#116|version 1 s
=internal.apiserver.k8s.io/v1alpha1
ServerStorageVersion|apiServerID 1 ?s|decodableVersions 3 *?s|encodingVersion 2 ?s|servedVersions 4 *?s
StorageVersion|metadata 1 ?#1267|spec 2 #124|status 3 #125
StorageVersionCondition|lastTransitionTime 4 ?t|message 6 ?s|observedGeneration 3 ?i|reason 5 s|status 2 s|type 1 s
StorageVersionList|items 2 *#121|metadata 1 ?#1264
StorageVersionSpec
StorageVersionStatus|commonEncodingVersion 2 ^s|conditions 3 *?#122|storageVersions 1 *?#120
=apps/v1
ControllerRevision|data 2 ?r|metadata 1 ?#1267|revision 3 i
ControllerRevisionList|items 2 *#127|metadata 1 ?#1264
DaemonSet|metadata 1 ?#1267|spec 2 ?#132|status 3 ?#133
DaemonSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DaemonSetList|items 2 *#129|metadata 1 ?#1264
DaemonSetSpec|minReadySeconds 4 ?i|revisionHistoryLimit 6 ^i|selector 1 ^#1261|template 2 #592|updateStrategy 3 ?#134
DaemonSetStatus|collisionCount 9 ^i|conditions 10 *?#130|currentNumberScheduled 1 i|desiredNumberScheduled 3 i|numberAvailable 7 ?i|numberMisscheduled 2 i|numberReady 4 i|numberUnavailable 8 ?i|observedGeneration 5 ?i|updatedNumberScheduled 6 ?i
DaemonSetUpdateStrategy|rollingUpdate 2 ^#146|type 1 ?s
Deployment|metadata 1 ?#1267|spec 2 ?#138|status 3 ?#139
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#135|metadata 1 ?#1264
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|selector 2 ^#1261|strategy 4 ?#140|template 3 #592
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#136|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#147|type 1 ?s
ReplicaSet|metadata 1 ?#1267|spec 2 ?#144|status 3 ?#145
ReplicaSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicaSetList|items 2 *#141|metadata 1 ?#1264
ReplicaSetSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ^#1261|template 3 ?#592
ReplicaSetStatus|availableReplicas 5 ?i|conditions 6 *?#142|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i|terminatingReplicas 7 ^i
RollingUpdateDaemonSet|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateStatefulSetStrategy|maxUnavailable 2 ^x|partition 1 ^i
StatefulSet|metadata 1 ?#1267|spec 2 ?#154|status 3 ?#155
StatefulSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
StatefulSetList|items 2 *#149|metadata 1 ?#1264
StatefulSetOrdinals|start 1 i
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted 1 ?s|whenScaled 2 ?s
StatefulSetSpec|minReadySeconds 9 ?i|ordinals 11 ^#152|persistentVolumeClaimRetentionPolicy 10 ^#153|podManagementPolicy 6 ?s|replicas 1 ^i|revisionHistoryLimit 8 ^i|selector 2 ^#1261|serviceName 5 s|template 3 #592|updateStrategy 7 ?#156|volumeClaimTemplates 4 *?#552
StatefulSetStatus|availableReplicas 11 i|collisionCount 9 ^i|conditions 10 *?#150|currentReplicas 4 ?i|currentRevision 6 ?s|observedGeneration 1 ?i|readyReplicas 3 ?i|replicas 2 i|updateRevision 7 ?s|updatedReplicas 5 ?i
StatefulSetUpdateStrategy|rollingUpdate 2 ^#148|type 1 ?s
=apps/v1beta1
ControllerRevision|data 2 ?r|metadata 1 ?#1267|revision 3 i
ControllerRevisionList|items 2 *#158|metadata 1 ?#1264
Deployment|metadata 1 ?#1267|spec 2 ?#164|status 3 ?#165
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#160|metadata 1 ?#1264
DeploymentRollback|name 1 s|rollbackTo 3 #167|updatedAnnotations 2 ?{}s
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|rollbackTo 8 ^#167|selector 2 ^#1261|strategy 4 ?#166|template 3 #592
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#161|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#168|type 1 ?s
RollbackConfig|revision 1 ?i
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateStatefulSetStrategy|maxUnavailable 2 ^x|partition 1 ^i
Scale|metadata 1 ?#1267|spec 2 ?#171|status 3 ?#172
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?{}s|targetSelector 3 ?s
StatefulSet|metadata 1 ?#1267|spec 2 ?#178|status 3 ?#179
StatefulSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
StatefulSetList|items 2 *#173|metadata 1 ?#1264
StatefulSetOrdinals|start 1 i
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted 1 ?s|whenScaled 2 ?s
StatefulSetSpec|minReadySeconds 9 ?i|ordinals 11 ^#176|persistentVolumeClaimRetentionPolicy 10 ^#177|podManagementPolicy 6 ?s|replicas 1 ^i|revisionHistoryLimit 8 ^i|selector 2 ^#1261|serviceName 5 s|template 3 #592|updateStrategy 7 ?#180|volumeClaimTemplates 4 *?#552
StatefulSetStatus|availableReplicas 11 i|collisionCount 9 ^i|conditions 10 *?#174|currentReplicas 4 ?i|currentRevision 6 ?s|observedGeneration 1 ^i|readyReplicas 3 ?i|replicas 2 i|updateRevision 7 ?s|updatedReplicas 5 ?i
StatefulSetUpdateStrategy|rollingUpdate 2 ^#169|type 1 ?s
=apps/v1beta2
ControllerRevision|data 2 ?r|metadata 1 ?#1267|revision 3 i
ControllerRevisionList|items 2 *#182|metadata 1 ?#1264
DaemonSet|metadata 1 ?#1267|spec 2 ?#187|status 3 ?#188
DaemonSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DaemonSetList|items 2 *#184|metadata 1 ?#1264
DaemonSetSpec|minReadySeconds 4 ?i|revisionHistoryLimit 6 ^i|selector 1 ^#1261|template 2 #592|updateStrategy 3 ?#189
DaemonSetStatus|collisionCount 9 ^i|conditions 10 *?#185|currentNumberScheduled 1 i|desiredNumberScheduled 3 i|numberAvailable 7 ?i|numberMisscheduled 2 i|numberReady 4 i|numberUnavailable 8 ?i|observedGeneration 5 ?i|updatedNumberScheduled 6 ?i
DaemonSetUpdateStrategy|rollingUpdate 2 ^#201|type 1 ?s
Deployment|metadata 1 ?#1267|spec 2 ?#193|status 3 ?#194
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#190|metadata 1 ?#1264
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|selector 2 ^#1261|strategy 4 ?#195|template 3 #592
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#191|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#202|type 1 ?s
ReplicaSet|metadata 1 ?#1267|spec 2 ?#199|status 3 ?#200
ReplicaSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicaSetList|items 2 *#196|metadata 1 ?#1264
ReplicaSetSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ^#1261|template 3 ?#592
ReplicaSetStatus|availableReplicas 5 ?i|conditions 6 *?#197|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i|terminatingReplicas 7 ^i
RollingUpdateDaemonSet|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateStatefulSetStrategy|maxUnavailable 2 ^x|partition 1 ^i
Scale|metadata 1 ?#1267|spec 2 ?#205|status 3 ?#206
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?{}s|targetSelector 3 ?s
StatefulSet|metadata 1 ?#1267|spec 2 ?#212|status 3 ?#213
StatefulSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
StatefulSetList|items 2 *#207|metadata 1 ?#1264
StatefulSetOrdinals|start 1 i
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted 1 ?s|whenScaled 2 ?s
StatefulSetSpec|minReadySeconds 9 ?i|ordinals 11 ^#210|persistentVolumeClaimRetentionPolicy 10 ^#211|podManagementPolicy 6 ?s|replicas 1 ^i|revisionHistoryLimit 8 ^i|selector 2 ^#1261|serviceName 5 s|template 3 #592|updateStrategy 7 ?#214|volumeClaimTemplates 4 *?#552
StatefulSetStatus|availableReplicas 11 i|collisionCount 9 ^i|conditions 10 *?#208|currentReplicas 4 ?i|currentRevision 6 ?s|observedGeneration 1 ?i|readyReplicas 3 ?i|replicas 2 i|updateRevision 7 ?s|updatedReplicas 5 ?i
StatefulSetUpdateStrategy|rollingUpdate 2 ^#203|type 1 ?s
=authentication.k8s.io/v1
BoundObjectReference|apiVersion 2 ?s|kind 1 ?s|name 3 ?s|uid 4 ?s
ExtraValue|items 1 *s
SelfSubjectReview|metadata 1 ?#1267|status 2 ?#219
SelfSubjectReviewStatus|userInfo 1 ?#226
TokenRequest|metadata 1 ?#1267|spec 2 #221|status 3 ?#222
TokenRequestSpec|audiences 1 *s|boundObjectRef 3 ^#216|expirationSeconds 4 ^i
TokenRequestStatus|expirationTimestamp 2 t|token 1 s
TokenReview|metadata 1 ?#1267|spec 2 #224|status 3 ?#225
TokenReviewSpec|audiences 2 *?s|token 1 ?s
TokenReviewStatus|audiences 4 *?s|authenticated 1 ?b|error 3 ?s|user 2 ?#226
UserInfo|extra 4 ?{}#217|groups 3 *?s|uid 2 ?s|username 1 ?s
=authentication.k8s.io/v1alpha1
SelfSubjectReview|metadata 1 ?#1267|status 2 ?#229
SelfSubjectReviewStatus|userInfo 1 ?#226
=authentication.k8s.io/v1beta1
ExtraValue|items 1 *s
SelfSubjectReview|metadata 1 ?#1267|status 2 ?#233
SelfSubjectReviewStatus|userInfo 1 ?#226
TokenReview|metadata 1 ?#1267|spec 2 #235|status 3 ?#236
TokenReviewSpec|audiences 2 *?s|token 1 ?s
TokenReviewStatus|audiences 4 *?s|authenticated 1 ?b|error 3 ?s|user 2 ?#237
UserInfo|extra 4 ?{}#231|groups 3 *?s|uid 2 ?s|username 1 ?s
=authorization.k8s.io/v1
ExtraValue|items 1 *s
FieldSelectorAttributes|rawSelector 1 ?s|requirements 2 *?#1253
LabelSelectorAttributes|rawSelector 1 ?s|requirements 2 *?#1262
LocalSubjectAccessReview|metadata 1 ?#1267|spec 2 #252|status 3 ?#253
NonResourceAttributes|path 1 ?s|verb 2 ?s
NonResourceRule|nonResourceURLs 2 *?s|verbs 1 *s
ResourceAttributes|fieldSelector 8 ^#240|group 3 ?s|labelSelector 9 ^#241|name 7 ?s|namespace 1 ?s|resource 5 ?s|subresource 6 ?s|verb 2 ?s|version 4 ?s
ResourceRule|apiGroups 2 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
SelfSubjectAccessReview|metadata 1 ?#1267|spec 2 #248|status 3 ?#253
SelfSubjectAccessReviewSpec|nonResourceAttributes 2 ^#243|resourceAttributes 1 ^#245
SelfSubjectRulesReview|metadata 1 ?#1267|spec 2 #250|status 3 ?#254
SelfSubjectRulesReviewSpec|namespace 1 ?s
SubjectAccessReview|metadata 1 ?#1267|spec 2 #252|status 3 ?#253
SubjectAccessReviewSpec|extra 5 ?{}#239|groups 4 *?s|nonResourceAttributes 2 ^#243|resourceAttributes 1 ^#245|uid 6 ?s|user 3 ?s
SubjectAccessReviewStatus|allowed 1 b|denied 4 ?b|evaluationError 3 ?s|reason 2 ?s
SubjectRulesReviewStatus|evaluationError 4 ?s|incomplete 3 b|nonResourceRules 2 *#244|resourceRules 1 *#246
=authorization.k8s.io/v1beta1
ExtraValue|items 1 *s
LocalSubjectAccessReview|metadata 1 ?#1267|spec 2 #267|status 3 ?#268
NonResourceAttributes|path 1 ?s|verb 2 ?s
NonResourceRule|nonResourceURLs 2 *?s|verbs 1 *s
ResourceAttributes|fieldSelector 8 ^#240|group 3 ?s|labelSelector 9 ^#241|name 7 ?s|namespace 1 ?s|resource 5 ?s|subresource 6 ?s|verb 2 ?s|version 4 ?s
ResourceRule|apiGroups 2 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
SelfSubjectAccessReview|metadata 1 ?#1267|spec 2 #263|status 3 ?#268
SelfSubjectAccessReviewSpec|nonResourceAttributes 2 ^#258|resourceAttributes 1 ^#260
SelfSubjectRulesReview|metadata 1 ?#1267|spec 2 #265|status 3 ?#269
SelfSubjectRulesReviewSpec|namespace 1 ?s
SubjectAccessReview|metadata 1 ?#1267|spec 2 #267|status 3 ?#268
SubjectAccessReviewSpec|extra 5 ?{}#256|group 4 *?s|nonResourceAttributes 2 ^#258|resourceAttributes 1 ^#260|uid 6 ?s|user 3 ?s
SubjectAccessReviewStatus|allowed 1 b|denied 4 ?b|evaluationError 3 ?s|reason 2 ?s
SubjectRulesReviewStatus|evaluationError 4 ?s|incomplete 3 b|nonResourceRules 2 *#259|resourceRules 1 *#261
=autoscaling/v1
ContainerResourceMetricSource|container 5 s|name 1 s|targetAverageUtilization 2 ^i|targetAverageValue 3 ^q
ContainerResourceMetricStatus|container 4 s|currentAverageUtilization 2 ^i|currentAverageValue 3 q|name 1 s
CrossVersionObjectReference|apiVersion 3 ?s|kind 1 s|name 2 s
ExternalMetricSource|metricName 1 s|metricSelector 2 ^#1261|targetAverageValue 4 ^q|targetValue 3 ^q
ExternalMetricStatus|currentAverageValue 4 ^q|currentValue 3 q|metricName 1 s|metricSelector 2 ^#1261
HorizontalPodAutoscaler|metadata 1 ?#1267|spec 2 ?#279|status 3 ?#280
HorizontalPodAutoscalerCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
HorizontalPodAutoscalerList|items 2 *#276|metadata 1 ?#1264
HorizontalPodAutoscalerSpec|maxReplicas 3 i|minReplicas 2 ^i|scaleTargetRef 1 #273|targetCPUUtilizationPercentage 4 ^i
HorizontalPodAutoscalerStatus|currentCPUUtilizationPercentage 5 ^i|currentReplicas 3 i|desiredReplicas 4 i|lastScaleTime 2 ^t|observedGeneration 1 ^i
MetricSpec|containerResource 7 ^#271|external 5 ^#274|object 2 ^#283|pods 3 ^#285|resource 4 ^#287|type 1 s
MetricStatus|containerResource 7 ^#272|external 5 ^#275|object 2 ^#284|pods 3 ^#286|resource 4 ^#288|type 1 s
ObjectMetricSource|averageValue 5 ^q|metricName 2 s|selector 4 ^#1261|target 1 #273|targetValue 3 q
ObjectMetricStatus|averageValue 5 ^q|currentValue 3 q|metricName 2 s|selector 4 ^#1261|target 1 #273
PodsMetricSource|metricName 1 s|selector 3 ^#1261|targetAverageValue 2 q
PodsMetricStatus|currentAverageValue 2 q|metricName 1 s|selector 3 ^#1261
ResourceMetricSource|name 1 s|targetAverageUtilization 2 ^i|targetAverageValue 3 ^q
ResourceMetricStatus|currentAverageUtilization 2 ^i|currentAverageValue 3 q|name 1 s
Scale|metadata 1 ?#1267|spec 2 ?#290|status 3 ?#291
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?s
=autoscaling/v2
ContainerResourceMetricSource|container 3 s|name 1 s|target 2 #309
ContainerResourceMetricStatus|container 3 s|current 2 #310|name 1 s
CrossVersionObjectReference|apiVersion 3 ?s|kind 1 s|name 2 s
ExternalMetricSource|metric 1 #306|target 2 #309
ExternalMetricStatus|current 2 #310|metric 1 #306
HPAScalingPolicy|periodSeconds 3 i|type 1 s|value 2 i
HPAScalingRules|policies 2 *?#298|selectPolicy 1 ^s|stabilizationWindowSeconds 3 ^i|tolerance 4 ^q
HorizontalPodAutoscaler|metadata 1 ?#1267|spec 2 ?#304|status 3 ?#305
HorizontalPodAutoscalerBehavior|scaleDown 2 ^#299|scaleUp 1 ^#299
HorizontalPodAutoscalerCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
HorizontalPodAutoscalerList|items 2 *#300|metadata 1 ?#1264
HorizontalPodAutoscalerSpec|behavior 5 ^#301|maxReplicas 3 i|metrics 4 *?#307|minReplicas 2 ^i|scaleTargetRef 1 #295
HorizontalPodAutoscalerStatus|conditions 6 *?#302|currentMetrics 5 *#308|currentReplicas 3 ?i|desiredReplicas 4 i|lastScaleTime 2 ^t|observedGeneration 1 ^i
MetricIdentifier|name 1 s|selector 2 ^#1261
MetricSpec|containerResource 7 ^#293|external 5 ^#296|object 2 ^#311|pods 3 ^#313|resource 4 ^#315|type 1 s
MetricStatus|containerResource 7 ^#294|external 5 ^#297|object 2 ^#312|pods 3 ^#314|resource 4 ^#316|type 1 s
MetricTarget|averageUtilization 4 ^i|averageValue 3 ^q|type 1 s|value 2 ^q
MetricValueStatus|averageUtilization 3 ^i|averageValue 2 ^q|value 1 ^q
ObjectMetricSource|describedObject 1 #295|metric 3 #306|target 2 #309
ObjectMetricStatus|current 2 #310|describedObject 3 #295|metric 1 #306
PodsMetricSource|metric 1 #306|target 2 #309
PodsMetricStatus|current 2 #310|metric 1 #306
ResourceMetricSource|name 1 s|target 2 #309
ResourceMetricStatus|current 2 #310|name 1 s
=autoscaling/v2beta1
ContainerResourceMetricSource|container 4 s|name 1 s|targetAverageUtilization 2 ^i|targetAverageValue 3 ^q
ContainerResourceMetricStatus|container 4 s|currentAverageUtilization 2 ^i|currentAverageValue 3 q|name 1 s
CrossVersionObjectReference|apiVersion 3 ?s|kind 1 s|name 2 s
ExternalMetricSource|metricName 1 s|metricSelector 2 ^#1261|targetAverageValue 4 ^q|targetValue 3 ^q
ExternalMetricStatus|currentAverageValue 4 ^q|currentValue 3 q|metricName 1 s|metricSelector 2 ^#1261
HorizontalPodAutoscaler|metadata 1 ?#1267|spec 2 ?#326|status 3 ?#327
HorizontalPodAutoscalerCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
HorizontalPodAutoscalerList|items 2 *#323|metadata 1 ?#1264
HorizontalPodAutoscalerSpec|maxReplicas 3 i|metrics 4 *?#328|minReplicas 2 ^i|scaleTargetRef 1 #320
HorizontalPodAutoscalerStatus|conditions 6 *#324|currentMetrics 5 *#329|currentReplicas 3 i|desiredReplicas 4 i|lastScaleTime 2 ^t|observedGeneration 1 ^i
MetricSpec|containerResource 7 ^#318|external 5 ^#321|object 2 ^#330|pods 3 ^#332|resource 4 ^#334|type 1 s
MetricStatus|containerResource 7 ^#319|external 5 ^#322|object 2 ^#331|pods 3 ^#333|resource 4 ^#335|type 1 s
ObjectMetricSource|averageValue 5 ^q|metricName 2 s|selector 4 ^#1261|target 1 #320|targetValue 3 q
ObjectMetricStatus|averageValue 5 ^q|currentValue 3 q|metricName 2 s|selector 4 ^#1261|target 1 #320
PodsMetricSource|metricName 1 s|selector 3 ^#1261|targetAverageValue 2 q
PodsMetricStatus|currentAverageValue 2 q|metricName 1 s|selector 3 ^#1261
ResourceMetricSource|name 1 s|targetAverageUtilization 2 ^i|targetAverageValue 3 ^q
ResourceMetricStatus|currentAverageUtilization 2 ^i|currentAverageValue 3 q|name 1 s
=autoscaling/v2beta2
ContainerResourceMetricSource|container 3 s|name 1 s|target 2 #353
ContainerResourceMetricStatus|container 3 s|current 2 #354|name 1 s
CrossVersionObjectReference|apiVersion 3 ?s|kind 1 s|name 2 s
ExternalMetricSource|metric 1 #350|target 2 #353
ExternalMetricStatus|current 2 #354|metric 1 #350
HPAScalingPolicy|periodSeconds 3 i|type 1 s|value 2 i
HPAScalingRules|policies 2 *?#342|selectPolicy 1 ^s|stabilizationWindowSeconds 3 ^i
HorizontalPodAutoscaler|metadata 1 ?#1267|spec 2 ?#348|status 3 ?#349
HorizontalPodAutoscalerBehavior|scaleDown 2 ^#343|scaleUp 1 ^#343
HorizontalPodAutoscalerCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
HorizontalPodAutoscalerList|items 2 *#344|metadata 1 ?#1264
HorizontalPodAutoscalerSpec|behavior 5 ^#345|maxReplicas 3 i|metrics 4 *?#351|minReplicas 2 ^i|scaleTargetRef 1 #339
HorizontalPodAutoscalerStatus|conditions 6 *#346|currentMetrics 5 *#352|currentReplicas 3 i|desiredReplicas 4 i|lastScaleTime 2 ^t|observedGeneration 1 ^i
MetricIdentifier|name 1 s|selector 2 ^#1261
MetricSpec|containerResource 7 ^#337|external 5 ^#340|object 2 ^#355|pods 3 ^#357|resource 4 ^#359|type 1 s
MetricStatus|containerResource 7 ^#338|external 5 ^#341|object 2 ^#356|pods 3 ^#358|resource 4 ^#360|type 1 s
MetricTarget|averageUtilization 4 ^i|averageValue 3 ^q|type 1 s|value 2 ^q
MetricValueStatus|averageUtilization 3 ^i|averageValue 2 ^q|value 1 ^q
ObjectMetricSource|describedObject 1 #339|metric 3 #350|target 2 #353
ObjectMetricStatus|current 2 #354|describedObject 3 #339|metric 1 #350
PodsMetricSource|metric 1 #350|target 2 #353
PodsMetricStatus|current 2 #354|metric 1 #350
ResourceMetricSource|name 1 s|target 2 #353
ResourceMetricStatus|current 2 #354|name 1 s
=batch/v1
CronJob|metadata 1 ?#1267|spec 2 ?#364|status 3 ?#365
CronJobList|items 2 *#362|metadata 1 ?#1264
CronJobSpec|concurrencyPolicy 3 ?s|failedJobsHistoryLimit 7 ^i|jobTemplate 5 #371|schedule 1 s|startingDeadlineSeconds 2 ^i|successfulJobsHistoryLimit 6 ^i|suspend 4 ^b|timeZone 8 ^s
CronJobStatus|active 1 *?#550|lastScheduleTime 4 ^t|lastSuccessfulTime 5 ^t
Job|metadata 1 ?#1267|spec 2 ?#369|status 3 ?#370
JobCondition|lastProbeTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
JobList|items 2 *#366|metadata 1 ?#1264
JobSpec|activeDeadlineSeconds 3 ^i|backoffLimit 7 ^i|backoffLimitPerIndex 12 ^i|completionMode 9 ^s|completions 2 ^i|managedBy 15 ^s|manualSelector 5 ^b|maxFailedIndexes 13 ^i|parallelism 1 ^i|podFailurePolicy 11 ^#372|podReplacementPolicy 14 ^s|selector 4 ^#1261|successPolicy 16 ^#376|suspend 10 ^b|template 6 #592|ttlSecondsAfterFinished 8 ^i
JobStatus|active 4 ?i|completedIndexes 7 ?s|completionTime 3 ^t|conditions 1 *?#367|failed 6 ?i|failedIndexes 10 ^s|ready 9 ^i|startTime 2 ^t|succeeded 5 ?i|terminating 11 ^i|uncountedTerminatedPods 8 ^#378
JobTemplateSpec|metadata 1 ?#1267|spec 2 ?#369
PodFailurePolicy|rules 1 *#375
PodFailurePolicyOnExitCodesRequirement|containerName 1 ^s|operator 2 s|values 3 *i
PodFailurePolicyOnPodConditionsPattern|status 2 s|type 1 s
PodFailurePolicyRule|action 1 s|onExitCodes 2 ^#373|onPodConditions 3 *?#374
SuccessPolicy|rules 1 *#377
SuccessPolicyRule|succeededCount 2 ^i|succeededIndexes 1 ^s
UncountedTerminatedPods|failed 2 *?s|succeeded 1 *?s
=batch/v1beta1
CronJob|metadata 1 ?#1267|spec 2 ?#382|status 3 ?#383
CronJobList|items 2 *#380|metadata 1 ?#1264
CronJobSpec|concurrencyPolicy 3 ?s|failedJobsHistoryLimit 7 ^i|jobTemplate 5 #384|schedule 1 s|startingDeadlineSeconds 2 ^i|successfulJobsHistoryLimit 6 ^i|suspend 4 ^b|timeZone 8 ^s
CronJobStatus|active 1 *?#550|lastScheduleTime 4 ^t|lastSuccessfulTime 5 ^t
JobTemplateSpec|metadata 1 ?#1267|spec 2 ?#369
=certificates.k8s.io/v1
CertificateSigningRequest|metadata 1 ?#1267|spec 2 #389|status 3 ?#390
CertificateSigningRequestCondition|lastTransitionTime 5 ?t|lastUpdateTime 4 ?t|message 3 ?s|reason 2 ?s|status 6 s|type 1 s
CertificateSigningRequestList|items 2 *#386|metadata 1 ?#1264
CertificateSigningRequestSpec|expirationSeconds 8 ^i|extra 6 ?{}#391|groups 4 *?s|request 1 y|signerName 7 s|uid 3 ?s|usages 5 *?s|username 2 ?s
CertificateSigningRequestStatus|certificate 2 ?y|conditions 1 *?#387
ExtraValue|items 1 *s
=certificates.k8s.io/v1alpha1
ClusterTrustBundle|metadata 1 ?#1267|spec 2 #395
ClusterTrustBundleList|items 2 *#393|metadata 1 ?#1264
ClusterTrustBundleSpec|signerName 1 ?s|trustBundle 2 s
PodCertificateRequest|metadata 1 ?#1267|spec 2 #398|status 3 ?#399
PodCertificateRequestList|items 2 *#396|metadata 1 ?#1264
PodCertificateRequestSpec|maxExpirationSeconds 8 ^i|nodeName 6 s|nodeUID 7 s|pkixPublicKey 9 y|podName 2 s|podUID 3 s|proofOfPossession 10 y|serviceAccountName 4 s|serviceAccountUID 5 s|signerName 1 s|unverifiedUserAnnotations 11 ?{}s
PodCertificateRequestStatus|beginRefreshAt 5 ^t|certificateChain 2 ?s|conditions 1 *?#1249|notAfter 6 ^t|notBefore 4 ^t
=certificates.k8s.io/v1beta1
CertificateSigningRequest|metadata 1 ?#1267|spec 2 #404|status 3 ?#405
CertificateSigningRequestCondition|lastTransitionTime 5 ?t|lastUpdateTime 4 ?t|message 3 ?s|reason 2 ?s|status 6 s|type 1 s
CertificateSigningRequestList|items 2 *#401|metadata 1 ?#1264
CertificateSigningRequestSpec|expirationSeconds 8 ^i|extra 6 ?{}#409|groups 4 *?s|request 1 y|signerName 7 ^s|uid 3 ?s|usages 5 *?s|username 2 ?s
CertificateSigningRequestStatus|certificate 2 ?y|conditions 1 *?#402
ClusterTrustBundle|metadata 1 ?#1267|spec 2 #408
ClusterTrustBundleList|items 2 *#406|metadata 1 ?#1264
ClusterTrustBundleSpec|signerName 1 ?s|trustBundle 2 s
ExtraValue|items 1 *s
PodCertificateRequest|metadata 1 ?#1267|spec 2 #412|status 3 ?#413
PodCertificateRequestList|items 2 *#410|metadata 1 ?#1264
PodCertificateRequestSpec|maxExpirationSeconds 8 ^i|nodeName 6 s|nodeUID 7 s|pkixPublicKey 9 y|podName 2 s|podUID 3 s|proofOfPossession 10 y|serviceAccountName 4 s|serviceAccountUID 5 s|signerName 1 s|unverifiedUserAnnotations 11 ?{}s
PodCertificateRequestStatus|beginRefreshAt 5 ^t|certificateChain 2 ?s|conditions 1 *?#1249|notAfter 6 ^t|notBefore 4 ^t
=coordination.k8s.io/v1
Lease|metadata 1 ?#1267|spec 2 ?#417
LeaseList|items 2 *#415|metadata 1 ?#1264
LeaseSpec|acquireTime 3 ^m|holderIdentity 1 ^s|leaseDurationSeconds 2 ^i|leaseTransitions 5 ^i|preferredHolder 7 ^s|renewTime 4 ^m|strategy 6 ^s
=coordination.k8s.io/v1alpha2
LeaseCandidate|metadata 1 ?#1267|spec 2 ?#421
LeaseCandidateList|items 2 *#419|metadata 1 ?#1264
LeaseCandidateSpec|binaryVersion 4 s|emulationVersion 5 ?s|leaseName 1 s|pingTime 2 ^m|renewTime 3 ^m|strategy 6 ?s
=coordination.k8s.io/v1beta1
Lease|metadata 1 ?#1267|spec 2 ?#428
LeaseCandidate|metadata 1 ?#1267|spec 2 ?#426
LeaseCandidateList|items 2 *#424|metadata 1 ?#1264
LeaseCandidateSpec|binaryVersion 4 s|emulationVersion 5 ?s|leaseName 1 s|pingTime 2 ^m|renewTime 3 ^m|strategy 6 ?s
LeaseList|items 2 *#423|metadata 1 ?#1264
LeaseSpec|acquireTime 3 ^m|holderIdentity 1 ^s|leaseDurationSeconds 2 ^i|leaseTransitions 5 ^i|preferredHolder 7 ^s|renewTime 4 ^m|strategy 6 ^s
=/v1
AWSElasticBlockStoreVolumeSource|fsType 2 ?s|partition 3 ?i|readOnly 4 ?b|volumeID 1 s
Affinity|nodeAffinity 1 ^#532|podAffinity 2 ^#565|podAntiAffinity 3 ^#567
AppArmorProfile|localhostProfile 2 ^s|type 1 s
AttachedVolume|devicePath 2 s|name 1 s
AvoidPods|preferAvoidPods 1 *?#596
AzureDiskVolumeSource|cachingMode 3 ^s|diskName 1 s|diskURI 2 s|fsType 4 ^s|kind 6 ^s|readOnly 5 ^b
AzureFilePersistentVolumeSource|readOnly 3 ?b|secretName 1 s|secretNamespace 4 ^s|shareName 2 s
AzureFileVolumeSource|readOnly 3 ?b|secretName 1 s|shareName 2 s
Binding|metadata 1 ?#1267|target 2 #550
CSIPersistentVolumeSource|controllerExpandSecretRef 9 ^#630|controllerPublishSecretRef 6 ^#630|driver 1 s|fsType 4 ?s|nodeExpandSecretRef 10 ^#630|nodePublishSecretRef 8 ^#630|nodeStageSecretRef 7 ^#630|readOnly 3 ?b|volumeAttributes 5 ?{}s|volumeHandle 2 s
CSIVolumeSource|driver 1 s|fsType 3 ^s|nodePublishSecretRef 5 ^#521|readOnly 2 ^b|volumeAttributes 4 ?{}s
Capabilities|add 1 *?s|drop 2 *?s
CephFSPersistentVolumeSource|monitors 1 *s|path 2 ?s|readOnly 6 ?b|secretFile 4 ?s|secretRef 5 ^#630|user 3 ?s
CephFSVolumeSource|monitors 1 *s|path 2 ?s|readOnly 6 ?b|secretFile 4 ?s|secretRef 5 ^#521|user 3 ?s
CinderPersistentVolumeSource|fsType 2 ?s|readOnly 3 ?b|secretRef 4 ^#630|volumeID 1 s
CinderVolumeSource|fsType 2 ?s|readOnly 3 ?b|secretRef 4 ^#521|volumeID 1 s
ClientIPConfig|timeoutSeconds 1 ^i
ClusterTrustBundleProjection|labelSelector 3 ^#1261|name 1 ^s|optional 5 ^b|path 4 s|signerName 2 ^s
ComponentCondition|error 4 ?s|message 3 ?s|status 2 s|type 1 s
ComponentStatus|conditions 2 *?#448|metadata 1 ?#1267
ComponentStatusList|items 2 *#449|metadata 1 ?#1264
ConfigMap|binaryData 3 ?{}y|data 2 ?{}s|immutable 4 ^b|metadata 1 ?#1267
ConfigMapEnvSource|localObjectReference 1 ~#521|optional 2 ^b
ConfigMapKeySelector|key 2 s|localObjectReference 1 ~#521|optional 3 ^b
ConfigMapList|items 2 *#451|metadata 1 ?#1264
ConfigMapNodeConfigSource|kubeletConfigKey 5 s|name 2 s|namespace 1 s|resourceVersion 4 ?s|uid 3 ?s
ConfigMapProjection|items 2 *?#510|localObjectReference 1 ~#521|optional 4 ^b
ConfigMapVolumeSource|defaultMode 3 ^i|items 2 *?#510|localObjectReference 1 ~#521|optional 4 ^b
Container|args 4 *?s|command 3 *?s|env 7 *?#482|envFrom 19 *?#481|image 2 ?s|imagePullPolicy 14 ?s|lifecycle 12 ^#511|livenessProbe 10 ^#598|name 1 s|ports 6 *?#461|readinessProbe 11 ^#598|resizePolicy 23 *?#462|resources 8 ?#617|restartPolicy 24 ^s|restartPolicyRules 25 *?#463|securityContext 15 ^#632|startupProbe 22 ^#598|stdin 16 ?b|stdinOnce 17 ?b|terminationMessagePath 13 ?s|terminationMessagePolicy 20 ?s|tty 18 ?b|volumeDevices 21 *?#657|volumeMounts 9 *?#658|workingDir 5 ?s
ContainerExtendedResourceRequest|containerName 1 s|requestName 3 s|resourceName 2 s
ContainerImage|names 1 *s|sizeBytes 2 ?i
ContainerPort|containerPort 3 i|hostIP 5 ?s|hostPort 2 ?i|name 1 ?s|protocol 4 ?s
ContainerResizePolicy|resourceName 1 s|restartPolicy 2 s
ContainerRestartRule|action 1 ?s|exitCodes 2 ^#464
ContainerRestartRuleOnExitCodes|operator 1 ?s|values 2 *?i
ContainerState|running 2 ^#466|terminated 3 ^#467|waiting 1 ^#468
ContainerStateRunning|startedAt 1 ?t
ContainerStateTerminated|containerID 7 ?s|exitCode 1 i|finishedAt 6 ?t|message 4 ?s|reason 3 ?s|signal 2 ?i|startedAt 5 ?t
ContainerStateWaiting|message 2 ?s|reason 1 ?s
ContainerStatus|allocatedResources 10 ?{}q|allocatedResourcesStatus 14 *?#618|containerID 8 ?s|image 6 s|imageID 7 s|lastState 3 ?#465|name 1 s|ready 4 b|resources 11 ^#617|restartCount 5 i|started 9 ^b|state 2 ?#465|stopSignal 15 ^s|user 13 ^#470|volumeMounts 12 *?#659
ContainerUser|linux 1 ^#517
DaemonEndpoint|Port 1 i
DownwardAPIProjection|items 1 *?#473
DownwardAPIVolumeFile|fieldRef 2 ^#549|mode 4 ^i|path 1 s|resourceFieldRef 3 ^#611
DownwardAPIVolumeSource|defaultMode 2 ^i|items 1 *?#473
EmptyDirVolumeSource|medium 1 ?s|sizeLimit 2 ^q
EndpointAddress|hostname 3 ?s|ip 1 s|nodeName 4 ^s|targetRef 2 ^#550
EndpointPort|appProtocol 4 ^s|name 1 ?s|port 2 i|protocol 3 ?s
EndpointSubset|addresses 1 *?#476|notReadyAddresses 2 *?#476|ports 3 *?#477
Endpoints|metadata 1 ?#1267|subsets 2 *?#478
EndpointsList|items 2 *#479|metadata 1 ?#1264
EnvFromSource|configMapRef 2 ^#452|prefix 1 ?s|secretRef 3 ^#626
EnvVar|name 1 s|value 2 ?s|valueFrom 3 ^#483
EnvVarSource|configMapKeyRef 3 ^#453|fieldRef 1 ^#549|fileKeyRef 5 ^#493|resourceFieldRef 2 ^#611|secretKeyRef 4 ^#627
EphemeralContainer|ephemeralContainerCommon 1 ~#485|targetContainerName 2 ?s
EphemeralContainerCommon|args 4 *?s|command 3 *?s|env 7 *?#482|envFrom 19 *?#481|image 2 ?s|imagePullPolicy 14 ?s|lifecycle 12 ^#511|livenessProbe 10 ^#598|name 1 s|ports 6 *?#461|readinessProbe 11 ^#598|resizePolicy 23 *?#462|resources 8 ?#617|restartPolicy 24 ^s|restartPolicyRules 25 *?#463|securityContext 15 ^#632|startupProbe 22 ^#598|stdin 16 ?b|stdinOnce 17 ?b|terminationMessagePath 13 ?s|terminationMessagePolicy 20 ?s|tty 18 ?b|volumeDevices 21 *?#657|volumeMounts 9 *?#658|workingDir 5 ?s
EphemeralVolumeSource|volumeClaimTemplate 1 ^#557
Event|action 12 ?s|count 8 ?i|eventTime 10 ?m|firstTimestamp 6 ?t|involvedObject 2 #550|lastTimestamp 7 ?t|message 4 ?s|metadata 1 #1267|reason 3 ?s|related 13 ^#550|reportingComponent 14 s|reportingInstance 15 s|series 11 ^#489|source 5 ?#490|type 9 ?s
EventList|items 2 *#487|metadata 1 ?#1264
EventSeries|count 1 ?i|lastObservedTime 2 ?m
EventSource|component 1 ?s|host 2 ?s
ExecAction|command 1 *?s
FCVolumeSource|fsType 3 ?s|lun 2 ^i|readOnly 4 ?b|targetWWNs 1 *?s|wwids 5 *?s
FileKeySelector|key 3 s|optional 4 ^b|path 2 s|volumeName 1 s
FlexPersistentVolumeSource|driver 1 s|fsType 2 ?s|options 5 ?{}s|readOnly 4 ?b|secretRef 3 ^#630
FlexVolumeSource|driver 1 s|fsType 2 ?s|options 5 ?{}s|readOnly 4 ?b|secretRef 3 ^#521
FlockerVolumeSource|datasetName 1 ?s|datasetUUID 2 ?s
GCEPersistentDiskVolumeSource|fsType 2 ?s|partition 3 ?i|pdName 1 s|readOnly 4 ?b
GRPCAction|port 1 i|service 2 ^s
GitRepoVolumeSource|directory 3 ?s|repository 1 s|revision 2 ?s
GlusterfsPersistentVolumeSource|endpoints 1 s|endpointsNamespace 4 ^s|path 2 s|readOnly 3 ?b
GlusterfsVolumeSource|endpoints 1 s|path 2 s|readOnly 3 ?b
HTTPGetAction|host 3 ?s|httpHeaders 5 *?#503|path 1 ?s|port 2 x|scheme 4 ?s
HTTPHeader|name 1 s|value 2 s
HostAlias|hostnames 2 *?s|ip 1 s
HostIP|ip 1 s
HostPathVolumeSource|path 1 s|type 2 ^s
ISCSIPersistentVolumeSource|chapAuthDiscovery 8 ?b|chapAuthSession 11 ?b|fsType 5 ?s|initiatorName 12 ^s|iqn 2 s|iscsiInterface 4 ?s|lun 3 i|portals 7 *?s|readOnly 6 ?b|secretRef 10 ^#630|targetPortal 1 s
ISCSIVolumeSource|chapAuthDiscovery 8 ?b|chapAuthSession 11 ?b|fsType 5 ?s|initiatorName 12 ^s|iqn 2 s|iscsiInterface 4 ?s|lun 3 i|portals 7 *?s|readOnly 6 ?b|secretRef 10 ^#521|targetPortal 1 s
ImageVolumeSource|pullPolicy 2 ?s|reference 1 ?s
KeyToPath|key 1 s|mode 3 ^i|path 2 s
Lifecycle|postStart 1 ^#512|preStop 2 ^#512|stopSignal 3 ^s
LifecycleHandler|exec 1 ^#491|httpGet 2 ^#502|sleep 4 ^#644|tcpSocket 3 ^#648
LimitRange|metadata 1 ?#1267|spec 2 ?#516
LimitRangeItem|default 4 ?{}q|defaultRequest 5 ?{}q|max 2 ?{}q|maxLimitRequestRatio 6 ?{}q|min 3 ?{}q|type 1 s
LimitRangeList|items 2 *#513|metadata 1 ?#1264
LimitRangeSpec|limits 1 *#514
LinuxContainerUser|gid 2 i|supplementalGroups 3 *?i|uid 1 i
List|items 2 *r|metadata 1 #1264
LoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ipMode 3 ^s|ports 4 *?#593
LoadBalancerStatus|ingress 1 *?#519
LocalObjectReference|name 1 ?s
LocalVolumeSource|fsType 2 ^s|path 1 s
ModifyVolumeStatus|status 2 s|targetVolumeAttributesClassName 1 ?s
NFSVolumeSource|path 2 s|readOnly 3 ?b|server 1 s
Namespace|metadata 1 ?#1267|spec 2 ?#528|status 3 ?#529
NamespaceCondition|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
NamespaceList|items 2 *#525|metadata 1 ?#1264
NamespaceSpec|finalizers 1 *?s
NamespaceStatus|conditions 2 *?#526|phase 1 ?s
Node|metadata 1 ?#1267|spec 2 ?#545|status 3 ?#546
NodeAddress|address 2 s|type 1 s
NodeAffinity|preferredDuringSchedulingIgnoredDuringExecution 2 *?#597|requiredDuringSchedulingIgnoredDuringExecution 1 ^#542
NodeCondition|lastHeartbeatTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
NodeConfigSource|configMap 2 ^#455
NodeConfigStatus|active 2 ^#534|assigned 1 ^#534|error 4 ?s|lastKnownGood 3 ^#534
NodeDaemonEndpoints|kubeletEndpoint 1 ?#471
NodeFeatures|supplementalGroupsPolicy 1 ^b
NodeList|items 2 *#530|metadata 1 ?#1264
NodeProxyOptions|path 1 ?s
NodeRuntimeHandler|features 2 ^#541|name 1 s
NodeRuntimeHandlerFeatures|recursiveReadOnlyMounts 1 ^b|userNamespaces 2 ^b
NodeSelector|nodeSelectorTerms 1 *#544
NodeSelectorRequirement|key 1 s|operator 2 s|values 3 *?s
NodeSelectorTerm|matchExpressions 1 *?#543|matchFields 2 *?#543
NodeSpec|configSource 6 ^#534|externalID 2 ?s|podCIDR 1 ?s|podCIDRs 7 *?s|providerID 3 ?s|taints 5 *?#649|unschedulable 4 ?b
NodeStatus|addresses 5 *?#531|allocatable 2 ?{}q|capacity 1 ?{}q|conditions 4 *?#533|config 11 ^#535|daemonEndpoints 6 ?#536|declaredFeatures 14 *?s|features 13 ^#537|images 8 *?#460|nodeInfo 7 ?#548|phase 3 ?s|runtimeHandlers 12 *?#540|volumesAttached 10 *?#433|volumesInUse 9 *?s
NodeSwapStatus|capacity 1 ^i
NodeSystemInfo|architecture 10 s|bootID 3 s|containerRuntimeVersion 6 s|kernelVersion 4 s|kubeProxyVersion 8 s|kubeletVersion 7 s|machineID 1 s|operatingSystem 9 s|osImage 5 s|swap 11 ^#547|systemUUID 2 s
ObjectFieldSelector|apiVersion 1 ?s|fieldPath 2 s
ObjectReference|apiVersion 5 ?s|fieldPath 7 ?s|kind 1 ?s|name 3 ?s|namespace 2 ?s|resourceVersion 6 ?s|uid 4 ?s
PersistentVolume|metadata 1 ?#1267|spec 2 ?#561|status 3 ?#562
PersistentVolumeClaim|metadata 1 ?#1267|spec 2 ?#555|status 3 ?#556
PersistentVolumeClaimCondition|lastProbeTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
PersistentVolumeClaimList|items 2 *#552|metadata 1 ?#1264
PersistentVolumeClaimSpec|accessModes 1 *?s|dataSource 7 ^#654|dataSourceRef 8 ^#655|resources 2 ?#662|selector 4 ^#1261|storageClassName 5 ^s|volumeAttributesClassName 9 ^s|volumeMode 6 ^s|volumeName 3 ?s
PersistentVolumeClaimStatus|accessModes 2 *?s|allocatedResourceStatuses 7 ?{}s|allocatedResources 5 ?{}q|capacity 3 ?{}q|conditions 4 *?#553|currentVolumeAttributesClassName 8 ^s|modifyVolumeStatus 9 ^#523|phase 1 ?s
PersistentVolumeClaimTemplate|metadata 1 ?#1267|spec 2 #555
PersistentVolumeClaimVolumeSource|claimName 1 s|readOnly 2 ?b
PersistentVolumeList|items 2 *#551|metadata 1 ?#1264
PersistentVolumeSource|awsElasticBlockStore 2 ^#430|azureDisk 16 ^#435|azureFile 13 ^#436|cephfs 9 ^#442|cinder 8 ^#444|csi 22 ^#439|fc 10 ^#492|flexVolume 12 ^#494|flocker 11 ^#496|gcePersistentDisk 1 ^#497|glusterfs 4 ^#500|hostPath 3 ^#506|iscsi 7 ^#507|local 20 ^#522|nfs 5 ^#524|photonPersistentDisk 17 ^#563|portworxVolume 18 ^#594|quobyte 15 ^#601|rbd 6 ^#602|scaleIO 19 ^#620|storageos 21 ^#645|vsphereVolume 14 ^#664
PersistentVolumeSpec|accessModes 3 *?s|capacity 1 ?{}q|claimRef 4 ^#550|mountOptions 7 *?s|nodeAffinity 9 ^#660|persistentVolumeReclaimPolicy 5 ?s|persistentVolumeSource 2 ~#560|storageClassName 6 ?s|volumeAttributesClassName 10 ^s|volumeMode 8 ^s
PersistentVolumeStatus|lastPhaseTransitionTime 4 ^t|message 2 ?s|phase 1 ?s|reason 3 ?s
PhotonPersistentDiskVolumeSource|fsType 2 ?s|pdID 1 s
Pod|metadata 1 ?#1267|spec 2 ?#587|status 3 ?#588
PodAffinity|preferredDuringSchedulingIgnoredDuringExecution 2 *?#665|requiredDuringSchedulingIgnoredDuringExecution 1 *?#566
PodAffinityTerm|labelSelector 1 ^#1261|matchLabelKeys 5 *?s|mismatchLabelKeys 6 *?s|namespaceSelector 4 ^#1261|namespaces 2 *?s|topologyKey 3 s
PodAntiAffinity|preferredDuringSchedulingIgnoredDuringExecution 2 *?#665|requiredDuringSchedulingIgnoredDuringExecution 1 *?#566
PodAttachOptions|container 5 ?s|stderr 3 ?b|stdin 1 ?b|stdout 2 ?b|tty 4 ?b
PodCertificateProjection|certificateChainPath 6 ?s|credentialBundlePath 4 ?s|keyPath 5 ?s|keyType 2 ?s|maxExpirationSeconds 3 ^i|signerName 1 ?s|userAnnotations 7 ?{}s
PodCondition|lastProbeTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|observedGeneration 7 ?i|reason 5 ?s|status 2 s|type 1 s
PodDNSConfig|nameservers 1 *?s|options 3 *?#572|searches 2 *?s
PodDNSConfigOption|name 1 ?s|value 2 ^s
PodExecOptions|command 6 *s|container 5 ?s|stderr 3 ?b|stdin 1 ?b|stdout 2 ?b|tty 4 ?b
PodExtendedResourceClaimStatus|requestMappings 1 *#459|resourceClaimName 2 s
PodIP|ip 1 s
PodList|items 2 *#564|metadata 1 ?#1264
PodLogOptions|container 1 ?s|follow 2 ?b|insecureSkipTLSVerifyBackend 9 ?b|limitBytes 8 ^i|previous 3 ?b|sinceSeconds 4 ^i|sinceTime 5 ^t|stream 10 ^s|tailLines 7 ^i|timestamps 6 ?b
PodOS|name 1 s
PodPortForwardOptions|ports 1 *?i
PodProxyOptions|path 1 ?s
PodReadinessGate|conditionType 1 s
PodResourceClaim|name 1 s|resourceClaimName 3 ^s|resourceClaimTemplateName 4 ^s
PodResourceClaimStatus|name 1 s|resourceClaimName 2 ^s
PodSchedulingGate|name 1 s
PodSecurityContext|appArmorProfile 11 ^#432|fsGroup 5 ^i|fsGroupChangePolicy 9 ^s|runAsGroup 6 ^i|runAsNonRoot 3 ^b|runAsUser 2 ^i|seLinuxChangePolicy 13 ^s|seLinuxOptions 1 ^#619|seccompProfile 10 ^#624|supplementalGroups 4 *?i|supplementalGroupsPolicy 12 ^s|sysctls 7 *?#647|windowsOptions 8 ^#666
PodSignature|podController 1 ^#1268
PodSpec|activeDeadlineSeconds 5 ^i|affinity 18 ^#431|automountServiceAccountToken 21 ^b|containers 2 *#458|dnsConfig 26 ^#571|dnsPolicy 6 ?s|enableServiceLinks 30 ^b|ephemeralContainers 34 *?#484|hostAliases 23 *?#504|hostIPC 13 ?b|hostNetwork 11 ?b|hostPID 12 ?b|hostUsers 37 ^b|hostname 16 ?s|hostnameOverride 41 ^s|imagePullSecrets 15 *?#521|initContainers 20 *?#458|nodeName 10 ?s|nodeSelector 7 ?{}s|os 36 ^#578|overhead 32 ?{}q|preemptionPolicy 31 ^s|priority 25 ^i|priorityClassName 24 ?s|readinessGates 28 *?#581|resourceClaims 39 *?#582|resources 40 ^#617|restartPolicy 3 ?s|runtimeClassName 29 ^s|schedulerName 19 ?s|schedulingGates 38 *?#584|securityContext 14 ^#585|serviceAccount 9 ?s|serviceAccountName 8 ?s|setHostnameAsFQDN 35 ^b|shareProcessNamespace 27 ^b|subdomain 17 ?s|terminationGracePeriodSeconds 4 ^i|tolerations 22 *?#650|topologySpreadConstraints 33 *?#653|volumes 1 *?#656|workloadRef 42 ^#667
PodStatus|allocatedResources 19 ?{}q|conditions 2 *?#570|containerStatuses 8 *?#469|ephemeralContainerStatuses 13 *?#469|extendedResourceClaimStatus 18 ^#574|hostIP 5 ?s|hostIPs 16 *?#505|initContainerStatuses 10 *?#469|message 3 ?s|nominatedNodeName 11 ?s|observedGeneration 17 ?i|phase 1 ?s|podIP 6 ?s|podIPs 12 *?#575|qosClass 9 ?s|reason 4 ?s|resize 14 ?s|resourceClaimStatuses 15 *?#583|resources 20 ^#617|startTime 7 ^t
PodStatusResult|metadata 1 ?#1267|status 2 ?#588
PodTemplate|metadata 1 ?#1267|template 2 ?#592
PodTemplateList|items 2 *#590|metadata 1 ?#1264
PodTemplateSpec|metadata 1 ?#1267|spec 2 ?#587
PortStatus|error 3 ^s|port 1 i|protocol 2 s
PortworxVolumeSource|fsType 2 ?s|readOnly 3 ?b|volumeID 1 s
Preconditions|uid 1 ^s
PreferAvoidPodsEntry|evictionTime 2 ?t|message 4 ?s|podSignature 1 #586|reason 3 ?s
PreferredSchedulingTerm|preference 2 #544|weight 1 i
Probe|failureThreshold 6 ?i|handler 1 ~#599|initialDelaySeconds 2 ?i|periodSeconds 4 ?i|successThreshold 5 ?i|terminationGracePeriodSeconds 7 ^i|timeoutSeconds 3 ?i
ProbeHandler|exec 1 ^#491|grpc 4 ^#498|httpGet 2 ^#502|tcpSocket 3 ^#648
ProjectedVolumeSource|defaultMode 2 ^i|sources 1 *#661
QuobyteVolumeSource|group 5 ?s|readOnly 3 ?b|registry 1 s|tenant 6 ?s|user 4 ?s|volume 2 s
RBDPersistentVolumeSource|fsType 3 ?s|image 2 s|keyring 6 ?s|monitors 1 *s|pool 4 ?s|readOnly 8 ?b|secretRef 7 ^#630|user 5 ?s
RBDVolumeSource|fsType 3 ?s|image 2 s|keyring 6 ?s|monitors 1 *s|pool 4 ?s|readOnly 8 ?b|secretRef 7 ^#521|user 5 ?s
RangeAllocation|data 3 y|metadata 1 ?#1267|range 2 s
ReplicationController|metadata 1 ?#1267|spec 2 ?#608|status 3 ?#609
ReplicationControllerCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicationControllerList|items 2 *#605|metadata 1 ?#1264
ReplicationControllerSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ?{}s|template 3 ^#592
ReplicationControllerStatus|availableReplicas 5 ?i|conditions 6 *?#606|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i
ResourceClaim|name 1 s|request 2 ?s
ResourceFieldSelector|containerName 1 ?s|divisor 3 ?q|resource 2 s
ResourceHealth|health 2 ?s|resourceID 1 s
ResourceQuota|metadata 1 ?#1267|spec 2 ?#615|status 3 ?#616
ResourceQuotaList|items 2 *#613|metadata 1 ?#1264
ResourceQuotaSpec|hard 1 ?{}q|scopeSelector 3 ^#622|scopes 2 *?s
ResourceQuotaStatus|hard 1 ?{}q|used 2 ?{}q
ResourceRequirements|claims 3 *?#610|limits 1 ?{}q|requests 2 ?{}q
ResourceStatus|name 1 s|resources 2 *?#612
SELinuxOptions|level 4 ?s|role 2 ?s|type 3 ?s|user 1 ?s
ScaleIOPersistentVolumeSource|fsType 9 ?s|gateway 1 s|protectionDomain 5 ?s|readOnly 10 ?b|secretRef 3 ^#630|sslEnabled 4 ?b|storageMode 7 ?s|storagePool 6 ?s|system 2 s|volumeName 8 ?s
ScaleIOVolumeSource|fsType 9 ?s|gateway 1 s|protectionDomain 5 ?s|readOnly 10 ?b|secretRef 3 ^#521|sslEnabled 4 ?b|storageMode 7 ?s|storagePool 6 ?s|system 2 s|volumeName 8 ?s
ScopeSelector|matchExpressions 1 *?#623
ScopedResourceSelectorRequirement|operator 2 s|scopeName 1 s|values 3 *?s
SeccompProfile|localhostProfile 2 ^s|type 1 s
Secret|data 2 ?{}y|immutable 5 ^b|metadata 1 ?#1267|stringData 4 ?{}s|type 3 ?s
SecretEnvSource|localObjectReference 1 ~#521|optional 2 ^b
SecretKeySelector|key 2 s|localObjectReference 1 ~#521|optional 3 ^b
SecretList|items 2 *#625|metadata 1 ?#1264
SecretProjection|items 2 *?#510|localObjectReference 1 ~#521|optional 4 ^b
SecretReference|name 1 ?s|namespace 2 ?s
SecretVolumeSource|defaultMode 3 ^i|items 2 *?#510|optional 4 ^b|secretName 1 ?s
SecurityContext|allowPrivilegeEscalation 7 ^b|appArmorProfile 12 ^#432|capabilities 1 ^#441|privileged 2 ^b|procMount 9 ^s|readOnlyRootFilesystem 6 ^b|runAsGroup 8 ^i|runAsNonRoot 5 ^b|runAsUser 4 ^i|seLinuxOptions 3 ^#619|seccompProfile 11 ^#624|windowsOptions 10 ^#666
SerializedReference|reference 1 ?#550
Service|metadata 1 ?#1267|spec 2 ?#641|status 3 ?#642
ServiceAccount|automountServiceAccountToken 4 ^b|imagePullSecrets 3 *?#521|metadata 1 ?#1267|secrets 2 *?#550
ServiceAccountList|items 2 *#635|metadata 1 ?#1264
ServiceAccountTokenProjection|audience 1 ?s|expirationSeconds 2 ^i|path 3 s
ServiceList|items 2 *#634|metadata 1 ?#1264
ServicePort|appProtocol 6 ^s|name 1 ?s|nodePort 5 ?i|port 3 i|protocol 2 ?s|targetPort 4 ?x
ServiceProxyOptions|path 1 ?s
ServiceSpec|allocateLoadBalancerNodePorts 20 ^b|clusterIP 3 ?s|clusterIPs 18 *?s|externalIPs 5 *?s|externalName 10 ?s|externalTrafficPolicy 11 ?s|healthCheckNodePort 12 ?i|internalTrafficPolicy 22 ^s|ipFamilies 19 *?s|ipFamilyPolicy 17 ^s|loadBalancerClass 21 ^s|loadBalancerIP 8 ?s|loadBalancerSourceRanges 9 *?s|ports 1 *?#639|publishNotReadyAddresses 13 ?b|selector 2 ?{}s|sessionAffinity 7 ?s|sessionAffinityConfig 14 ^#643|trafficDistribution 23 ^s|type 4 ?s
ServiceStatus|conditions 2 *?#1249|loadBalancer 1 ?#520
SessionAffinityConfig|clientIP 1 ^#446
SleepAction|seconds 1 i
StorageOSPersistentVolumeSource|fsType 3 ?s|readOnly 4 ?b|secretRef 5 ^#550|volumeName 1 ?s|volumeNamespace 2 ?s
StorageOSVolumeSource|fsType 3 ?s|readOnly 4 ?b|secretRef 5 ^#521|volumeName 1 ?s|volumeNamespace 2 ?s
Sysctl|name 1 s|value 2 s
TCPSocketAction|host 2 ?s|port 1 x
Taint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
Toleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
TopologySelectorLabelRequirement|key 1 s|values 2 *s
TopologySelectorTerm|matchLabelExpressions 1 *?#651
TopologySpreadConstraint|labelSelector 4 ^#1261|matchLabelKeys 8 *?s|maxSkew 1 i|minDomains 5 ^i|nodeAffinityPolicy 6 ^s|nodeTaintsPolicy 7 ^s|topologyKey 2 s|whenUnsatisfiable 3 s
TypedLocalObjectReference|apiGroup 1 ^s|kind 2 s|name 3 s
TypedObjectReference|apiGroup 1 ^s|kind 2 s|name 3 s|namespace 4 ^s
Volume|name 1 s|volumeSource 2 ~#663
VolumeDevice|devicePath 2 s|name 1 s
VolumeMount|mountPath 3 s|mountPropagation 5 ^s|name 1 s|readOnly 2 ?b|recursiveReadOnly 7 ^s|subPath 4 ?s|subPathExpr 6 ?s
VolumeMountStatus|mountPath 2 s|name 1 s|readOnly 3 ?b|recursiveReadOnly 4 ^s
VolumeNodeAffinity|required 1 ^#542
VolumeProjection|clusterTrustBundle 5 ^#447|configMap 3 ^#456|downwardAPI 2 ^#472|podCertificate 6 ^#569|secret 1 ^#629|serviceAccountToken 4 ^#637
VolumeResourceRequirements|limits 1 ?{}q|requests 2 ?{}q
VolumeSource|awsElasticBlockStore 4 ^#430|azureDisk 22 ^#435|azureFile 18 ^#437|cephfs 14 ^#443|cinder 13 ^#445|configMap 19 ^#457|csi 28 ^#440|downwardAPI 16 ^#474|emptyDir 2 ^#475|ephemeral 29 ^#486|fc 17 ^#492|flexVolume 12 ^#495|flocker 15 ^#496|gcePersistentDisk 3 ^#497|gitRepo 5 ^#499|glusterfs 9 ^#501|hostPath 1 ^#506|image 30 ^#509|iscsi 8 ^#508|nfs 7 ^#524|persistentVolumeClaim 10 ^#558|photonPersistentDisk 23 ^#563|portworxVolume 24 ^#594|projected 26 ^#600|quobyte 21 ^#601|rbd 11 ^#603|scaleIO 25 ^#621|secret 6 ^#631|storageos 27 ^#646|vsphereVolume 20 ^#664
VsphereVirtualDiskVolumeSource|fsType 2 ?s|storagePolicyID 4 ?s|storagePolicyName 3 ?s|volumePath 1 s
WeightedPodAffinityTerm|podAffinityTerm 2 #566|weight 1 i
WindowsSecurityContextOptions|gmsaCredentialSpec 2 ^s|gmsaCredentialSpecName 1 ^s|hostProcess 4 ^b|runAsUserName 3 ^s
WorkloadReference|name 1 s|podGroup 2 s|podGroupReplicaKey 3 ?s
=discovery.k8s.io/v1
Endpoint|addresses 1 *s|conditions 2 ?#670|deprecatedTopology 5 ?{}s|hints 8 ^#671|hostname 3 ^s|nodeName 6 ^s|targetRef 4 ^#550|zone 7 ^s
EndpointConditions|ready 1 ^b|serving 2 ^b|terminating 3 ^b
EndpointHints|forNodes 2 *?#675|forZones 1 *?#676
EndpointPort|appProtocol 4 ^s|name 1 ^s|port 3 ^i|protocol 2 ^s
EndpointSlice|addressType 4 s|endpoints 2 *#669|metadata 1 ?#1267|ports 3 *#672
EndpointSliceList|items 2 *#673|metadata 1 ?#1264
ForNode|name 1 s
ForZone|name 1 s
=discovery.k8s.io/v1beta1
Endpoint|addresses 1 *s|conditions 2 ?#679|hints 7 ^#680|hostname 3 ^s|nodeName 6 ^s|targetRef 4 ^#550|topology 5 ?{}s
EndpointConditions|ready 1 ^b|serving 2 ^b|terminating 3 ^b
EndpointHints|forNodes 2 *?#684|forZones 1 *?#685
EndpointPort|appProtocol 4 ^s|name 1 ^s|port 3 ^i|protocol 2 ^s
EndpointSlice|addressType 4 s|endpoints 2 *#678|metadata 1 ?#1267|ports 3 *#681
EndpointSliceList|items 2 *#682|metadata 1 ?#1264
ForNode|name 1 s
ForZone|name 1 s
=events.k8s.io/v1
Event|action 6 ?s|deprecatedCount 15 ?i|deprecatedFirstTimestamp 13 ?t|deprecatedLastTimestamp 14 ?t|deprecatedSource 12 ?#490|eventTime 2 m|metadata 1 #1267|note 10 ?s|reason 7 ?s|regarding 8 ?#550|related 9 ^#550|reportingController 4 ?s|reportingInstance 5 ?s|series 3 ^#689|type 11 ?s
EventList|items 2 *#687|metadata 1 ?#1264
EventSeries|count 1 i|lastObservedTime 2 m
=events.k8s.io/v1beta1
Event|action 6 ?s|deprecatedCount 15 ?i|deprecatedFirstTimestamp 13 ?t|deprecatedLastTimestamp 14 ?t|deprecatedSource 12 ?#490|eventTime 2 m|metadata 1 #1267|note 10 ?s|reason 7 ?s|regarding 8 ?#550|related 9 ^#550|reportingController 4 ?s|reportingInstance 5 ?s|series 3 ^#693|type 11 ?s
EventList|items 2 *#691|metadata 1 ?#1264
EventSeries|count 1 i|lastObservedTime 2 m
=extensions/v1beta1
DaemonSet|metadata 1 ?#1267|spec 2 ?#698|status 3 ?#699
DaemonSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DaemonSetList|items 2 *#695|metadata 1 ?#1264
DaemonSetSpec|minReadySeconds 4 ?i|revisionHistoryLimit 6 ^i|selector 1 ^#1261|template 2 #592|templateGeneration 5 ?i|updateStrategy 3 ?#700
DaemonSetStatus|collisionCount 9 ^i|conditions 10 *?#696|currentNumberScheduled 1 i|desiredNumberScheduled 3 i|numberAvailable 7 ?i|numberMisscheduled 2 i|numberReady 4 i|numberUnavailable 8 ?i|observedGeneration 5 ?i|updatedNumberScheduled 6 ?i
DaemonSetUpdateStrategy|rollingUpdate 2 ^#735|type 1 ?s
Deployment|metadata 1 ?#1267|spec 2 ?#705|status 3 ?#706
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#701|metadata 1 ?#1264
DeploymentRollback|name 1 s|rollbackTo 3 #734|updatedAnnotations 2 ?{}s
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|rollbackTo 8 ^#734|selector 2 ^#1261|strategy 4 ?#707|template 3 #592
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#702|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#736|type 1 ?s
HTTPIngressPath|backend 2 #712|path 1 ?s|pathType 3 ^s
HTTPIngressRuleValue|paths 1 *#708
IPBlock|cidr 1 s|except 2 *?s
Ingress|metadata 1 ?#1267|spec 2 ?#719|status 3 ?#720
IngressBackend|resource 3 ^#654|serviceName 1 ?s|servicePort 2 ?x
IngressList|items 2 *#711|metadata 1 ?#1264
IngressLoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ports 4 *?#716
IngressLoadBalancerStatus|ingress 1 *?#714
IngressPortStatus|error 3 ^s|port 1 i|protocol 2 s
IngressRule|host 1 ?s|ingressRuleValue 2 ~#718
IngressRuleValue|http 1 ^#709
IngressSpec|backend 1 ^#712|ingressClassName 4 ^s|rules 3 *?#717|tls 2 *?#721
IngressStatus|loadBalancer 1 ?#715
IngressTLS|hosts 1 *?s|secretName 2 ?s
NetworkPolicy|metadata 1 ?#1267|spec 2 ?#728
NetworkPolicyEgressRule|ports 1 *?#727|to 2 *?#726
NetworkPolicyIngressRule|from 2 *?#726|ports 1 *?#727
NetworkPolicyList|items 2 *#722|metadata 1 ?#1264
NetworkPolicyPeer|ipBlock 3 ^#710|namespaceSelector 2 ^#1261|podSelector 1 ^#1261
NetworkPolicyPort|endPort 3 ^i|port 2 ^x|protocol 1 ^s
NetworkPolicySpec|egress 3 *?#723|ingress 2 *?#724|podSelector 1 #1261|policyTypes 4 *?s
ReplicaSet|metadata 1 ?#1267|spec 2 ?#732|status 3 ?#733
ReplicaSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicaSetList|items 2 *#729|metadata 1 ?#1264
ReplicaSetSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ^#1261|template 3 ?#592
ReplicaSetStatus|availableReplicas 5 ?i|conditions 6 *?#730|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i|terminatingReplicas 7 ^i
RollbackConfig|revision 1 ?i
RollingUpdateDaemonSet|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
Scale|metadata 1 ?#1267|spec 2 ?#738|status 3 ?#739
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?{}s|targetSelector 3 ?s
=flowcontrol.apiserver.k8s.io/v1
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1267|spec 2 ?#746|status 3 ?#747
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#743|metadata 1 ?#1264
FlowSchemaSpec|distinguisherMethod 3 ^#742|matchingPrecedence 2 i|priorityLevelConfiguration 1 #756|rules 4 *?#752
FlowSchemaStatus|conditions 1 *?#744
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#759|type 1 s
LimitedPriorityLevelConfiguration|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#749|nominalConcurrencyShares 1 ^i
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#751|resourceRules 2 *?#760|subjects 1 *#762
PriorityLevelConfiguration|metadata 1 ?#1267|spec 2 ?#757|status 3 ?#758
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#753|metadata 1 ?#1264
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#741|limited 2 ^#750|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#754
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#748|kind 1 s|serviceAccount 4 ^#761|user 2 ^#763
UserSubject|name 1 s
=flowcontrol.apiserver.k8s.io/v1beta1
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1267|spec 2 ?#770|status 3 ?#771
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#767|metadata 1 ?#1264
FlowSchemaSpec|distinguisherMethod 3 ^#766|matchingPrecedence 2 i|priorityLevelConfiguration 1 #780|rules 4 *?#776
FlowSchemaStatus|conditions 1 *?#768
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#783|type 1 s
LimitedPriorityLevelConfiguration|assuredConcurrencyShares 1 i|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#773
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#775|resourceRules 2 *?#784|subjects 1 *#786
PriorityLevelConfiguration|metadata 1 ?#1267|spec 2 ?#781|status 3 ?#782
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#777|metadata 1 ?#1264
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#765|limited 2 ^#774|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#778
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#772|kind 1 s|serviceAccount 4 ^#785|user 2 ^#787
UserSubject|name 1 s
=flowcontrol.apiserver.k8s.io/v1beta2
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1267|spec 2 ?#794|status 3 ?#795
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#791|metadata 1 ?#1264
FlowSchemaSpec|distinguisherMethod 3 ^#790|matchingPrecedence 2 i|priorityLevelConfiguration 1 #804|rules 4 *?#800
FlowSchemaStatus|conditions 1 *?#792
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#807|type 1 s
LimitedPriorityLevelConfiguration|assuredConcurrencyShares 1 i|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#797
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#799|resourceRules 2 *?#808|subjects 1 *#810
PriorityLevelConfiguration|metadata 1 ?#1267|spec 2 ?#805|status 3 ?#806
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#801|metadata 1 ?#1264
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#789|limited 2 ^#798|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#802
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#796|kind 1 s|serviceAccount 4 ^#809|user 2 ^#811
UserSubject|name 1 s
=flowcontrol.apiserver.k8s.io/v1beta3
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1267|spec 2 ?#818|status 3 ?#819
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#815|metadata 1 ?#1264
FlowSchemaSpec|distinguisherMethod 3 ^#814|matchingPrecedence 2 i|priorityLevelConfiguration 1 #828|rules 4 *?#824
FlowSchemaStatus|conditions 1 *?#816
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#831|type 1 s
LimitedPriorityLevelConfiguration|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#821|nominalConcurrencyShares 1 i
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#823|resourceRules 2 *?#832|subjects 1 *#834
PriorityLevelConfiguration|metadata 1 ?#1267|spec 2 ?#829|status 3 ?#830
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#825|metadata 1 ?#1264
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#813|limited 2 ^#822|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#826
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#820|kind 1 s|serviceAccount 4 ^#833|user 2 ^#835
UserSubject|name 1 s
=imagepolicy.k8s.io/v1alpha1
ImageReview|metadata 1 ?#1267|spec 2 #839|status 3 ?#840
ImageReviewContainerSpec|image 1 ?s
ImageReviewSpec|annotations 2 ?{}s|containers 1 *?#838|namespace 3 ?s
ImageReviewStatus|allowed 1 b|auditAnnotations 3 ?{}s|reason 2 ?s
=networking.k8s.io/v1
HTTPIngressPath|backend 2 #849|path 1 ?s|pathType 3 ^s
HTTPIngressRuleValue|paths 1 *#842
IPAddress|metadata 1 ?#1267|spec 2 ?#846
IPAddressList|items 2 *#844|metadata 1 ?#1264
IPAddressSpec|parentRef 1 ^#871
IPBlock|cidr 1 s|except 2 *?s
Ingress|metadata 1 ?#1267|spec 2 ?#861|status 3 ?#862
IngressBackend|resource 3 ^#654|service 4 ^#860
IngressClass|metadata 1 ?#1267|spec 2 ?#853
IngressClassList|items 2 *#850|metadata 1 ?#1264
IngressClassParametersReference|apiGroup 1 ^s|kind 2 s|name 3 s|namespace 5 ^s|scope 4 ^s
IngressClassSpec|controller 1 ?s|parameters 2 ^#852
IngressList|items 2 *#848|metadata 1 ?#1264
IngressLoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ports 4 *?#857
IngressLoadBalancerStatus|ingress 1 *?#855
IngressPortStatus|error 3 ^s|port 1 i|protocol 2 s
IngressRule|host 1 ?s|ingressRuleValue 2 ~#859
IngressRuleValue|http 1 ^#843
IngressServiceBackend|name 1 s|port 2 ?#872
IngressSpec|defaultBackend 1 ^#849|ingressClassName 4 ^s|rules 3 *?#858|tls 2 *?#863
IngressStatus|loadBalancer 1 ?#856
IngressTLS|hosts 1 *?s|secretName 2 ?s
NetworkPolicy|metadata 1 ?#1267|spec 2 ?#870
NetworkPolicyEgressRule|ports 1 *?#869|to 2 *?#868
NetworkPolicyIngressRule|from 2 *?#868|ports 1 *?#869
NetworkPolicyList|items 2 *#864|metadata 1 ?#1264
NetworkPolicyPeer|ipBlock 3 ^#847|namespaceSelector 2 ^#1261|podSelector 1 ^#1261
NetworkPolicyPort|endPort 3 ^i|port 2 ^x|protocol 1 ^s
NetworkPolicySpec|egress 3 *?#865|ingress 2 *?#866|podSelector 1 #1261|policyTypes 4 *?s
ParentReference|group 1 ?s|name 4 ?s|namespace 3 ?s|resource 2 ?s
ServiceBackendPort|name 1 ?s|number 2 ?i
ServiceCIDR|metadata 1 ?#1267|spec 2 ?#875|status 3 ?#876
ServiceCIDRList|items 2 *#873|metadata 1 ?#1264
ServiceCIDRSpec|cidrs 1 *?s
ServiceCIDRStatus|conditions 1 *?#1249
=networking.k8s.io/v1beta1
HTTPIngressPath|backend 2 #884|path 1 ?s|pathType 3 ^s
HTTPIngressRuleValue|paths 1 *#878
IPAddress|metadata 1 ?#1267|spec 2 ?#882
IPAddressList|items 2 *#880|metadata 1 ?#1264
IPAddressSpec|parentRef 1 ^#898
Ingress|metadata 1 ?#1267|spec 2 ?#895|status 3 ?#896
IngressBackend|resource 3 ^#654|serviceName 1 ?s|servicePort 2 ?x
IngressClass|metadata 1 ?#1267|spec 2 ?#888
IngressClassList|items 2 *#885|metadata 1 ?#1264
IngressClassParametersReference|apiGroup 1 ^s|kind 2 s|name 3 s|namespace 5 ^s|scope 4 ^s
IngressClassSpec|controller 1 ?s|parameters 2 ^#887
IngressList|items 2 *#883|metadata 1 ?#1264
IngressLoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ports 4 *?#892
IngressLoadBalancerStatus|ingress 1 *?#890
IngressPortStatus|error 3 ^s|port 1 i|protocol 2 s
IngressRule|host 1 ?s|ingressRuleValue 2 ~#894
IngressRuleValue|http 1 ^#879
IngressSpec|backend 1 ^#884|ingressClassName 4 ^s|rules 3 *?#893|tls 2 *?#897
IngressStatus|loadBalancer 1 ?#891
IngressTLS|hosts 1 *?s|secretName 2 ?s
ParentReference|group 1 ?s|name 4 ?s|namespace 3 ?s|resource 2 ?s
ServiceCIDR|metadata 1 ?#1267|spec 2 ?#901|status 3 ?#902
ServiceCIDRList|items 2 *#899|metadata 1 ?#1264
ServiceCIDRSpec|cidrs 1 *?s
ServiceCIDRStatus|conditions 1 *?#1249
=node.k8s.io/v1
Overhead|podFixed 1 ?{}q
RuntimeClass|handler 2 s|metadata 1 ?#1267|overhead 3 ^#904|scheduling 4 ^#907
RuntimeClassList|items 2 *#905|metadata 1 ?#1264
Scheduling|nodeSelector 1 ?{}s|tolerations 2 *?#650
=node.k8s.io/v1alpha1
Overhead|podFixed 1 ?{}q
RuntimeClass|metadata 1 ?#1267|spec 2 #912
RuntimeClassList|items 2 *#910|metadata 1 ?#1264
RuntimeClassSpec|overhead 2 ^#909|runtimeHandler 1 s|scheduling 3 ^#913
Scheduling|nodeSelector 1 ?{}s|tolerations 2 *?#650
=node.k8s.io/v1beta1
Overhead|podFixed 1 ?{}q
RuntimeClass|handler 2 s|metadata 1 ?#1267|overhead 3 ^#915|scheduling 4 ^#918
RuntimeClassList|items 2 *#916|metadata 1 ?#1264
Scheduling|nodeSelector 1 ?{}s|tolerations 2 *?#650
=policy/v1
Eviction|deleteOptions 2 ^#1251|metadata 1 ?#1267
PodDisruptionBudget|metadata 1 ?#1267|spec 2 ?#923|status 3 ?#924
PodDisruptionBudgetList|items 2 *#921|metadata 1 ?#1264
PodDisruptionBudgetSpec|maxUnavailable 3 ^x|minAvailable 1 ^x|selector 2 ^#1261|unhealthyPodEvictionPolicy 4 ^s
PodDisruptionBudgetStatus|conditions 7 *?#1249|currentHealthy 4 i|desiredHealthy 5 i|disruptedPods 2 ?{}t|disruptionsAllowed 3 i|expectedPods 6 i|observedGeneration 1 ?i
=policy/v1beta1
Eviction|deleteOptions 2 ^#1251|metadata 1 ?#1267
PodDisruptionBudget|metadata 1 ?#1267|spec 2 ?#929|status 3 ?#930
PodDisruptionBudgetList|items 2 *#927|metadata 1 ?#1264
PodDisruptionBudgetSpec|maxUnavailable 3 ^x|minAvailable 1 ^x|selector 2 ^#1261|unhealthyPodEvictionPolicy 4 ^s
PodDisruptionBudgetStatus|conditions 7 *?#1249|currentHealthy 4 i|desiredHealthy 5 i|disruptedPods 2 ?{}t|disruptionsAllowed 3 i|expectedPods 6 i|observedGeneration 1 ?i
=rbac.authorization.k8s.io/v1
AggregationRule|clusterRoleSelectors 1 *?#1261
ClusterRole|aggregationRule 3 ^#932|metadata 1 ?#1267|rules 2 *#937
ClusterRoleBinding|metadata 1 ?#1267|roleRef 3 #942|subjects 2 *?#943
ClusterRoleBindingList|items 2 *#934|metadata 1 ?#1264
ClusterRoleList|items 2 *#933|metadata 1 ?#1264
PolicyRule|apiGroups 2 *?s|nonResourceURLs 5 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
Role|metadata 1 ?#1267|rules 2 *#937
RoleBinding|metadata 1 ?#1267|roleRef 3 #942|subjects 2 *?#943
RoleBindingList|items 2 *#939|metadata 1 ?#1264
RoleList|items 2 *#938|metadata 1 ?#1264
RoleRef|apiGroup 1 s|kind 2 s|name 3 s
Subject|apiGroup 2 ?s|kind 1 s|name 3 s|namespace 4 ?s
=rbac.authorization.k8s.io/v1alpha1
AggregationRule|clusterRoleSelectors 1 *?#1261
ClusterRole|aggregationRule 3 ^#945|metadata 1 ?#1267|rules 2 *#950
ClusterRoleBinding|metadata 1 ?#1267|roleRef 3 #955|subjects 2 *?#956
ClusterRoleBindingList|items 2 *#947|metadata 1 ?#1264
ClusterRoleList|items 2 *#946|metadata 1 ?#1264
PolicyRule|apiGroups 3 *?s|nonResourceURLs 6 *?s|resourceNames 5 *?s|resources 4 *?s|verbs 1 *s
Role|metadata 1 ?#1267|rules 2 *#950
RoleBinding|metadata 1 ?#1267|roleRef 3 #955|subjects 2 *?#956
RoleBindingList|items 2 *#952|metadata 1 ?#1264
RoleList|items 2 *#951|metadata 1 ?#1264
RoleRef|apiGroup 1 s|kind 2 s|name 3 s
Subject|apiVersion 2 ?s|kind 1 s|name 3 s|namespace 4 ?s
=rbac.authorization.k8s.io/v1beta1
AggregationRule|clusterRoleSelectors 1 *?#1261
ClusterRole|aggregationRule 3 ^#958|metadata 1 ?#1267|rules 2 *#963
ClusterRoleBinding|metadata 1 ?#1267|roleRef 3 #968|subjects 2 *?#969
ClusterRoleBindingList|items 2 *#960|metadata 1 ?#1264
ClusterRoleList|items 2 *#959|metadata 1 ?#1264
PolicyRule|apiGroups 2 *?s|nonResourceURLs 5 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
Role|metadata 1 ?#1267|rules 2 *#963
RoleBinding|metadata 1 ?#1267|roleRef 3 #968|subjects 2 *?#969
RoleBindingList|items 2 *#965|metadata 1 ?#1264
RoleList|items 2 *#964|metadata 1 ?#1264
RoleRef|apiGroup 1 s|kind 2 s|name 3 s
Subject|apiGroup 2 ?s|kind 1 s|name 3 s|namespace 4 ?s
=resource.k8s.io/v1
AllocatedDeviceStatus|conditions 4 *#1249|data 5 ^r|device 3 s|driver 1 s|networkData 6 ^#1000|pool 2 s|shareID 7 ^s
AllocationResult|allocationTimestamp 5 ^t|devices 1 ?#981|nodeSelector 3 ^#542
CELDeviceSelector|expression 1 s
CapacityRequestPolicy|default 1 ^q|validRange 4 ^#975|validValues 3 *?q
CapacityRequestPolicyRange|max 2 ^q|min 1 ^q|step 3 ^q
CapacityRequirements|requests 1 ?{}q
Counter|value 1 q
CounterSet|counters 2 ?{}#977|name 1 s
Device|allNodes 7 ^b|allowMultipleAllocations 12 ^b|attributes 2 ?{}#982|bindingConditions 10 *?s|bindingFailureConditions 11 *?s|bindsToNode 9 ^b|capacity 3 ?{}#983|consumesCounters 4 *?#992|name 1 s|nodeName 5 ^s|nodeSelector 6 ^#542|taints 8 *?#997
DeviceAllocationConfiguration|deviceConfiguration 3 ~#990|requests 2 *?s|source 1 s
DeviceAllocationResult|config 2 *?#980|results 1 *?#994
DeviceAttribute|bool 3 ^b|int 2 ^i|string 4 ^s|version 5 ^s
DeviceCapacity|requestPolicy 2 ^#974|value 1 q
DeviceClaim|config 3 *?#985|constraints 2 *?#991|requests 1 *#993
DeviceClaimConfiguration|deviceConfiguration 2 ~#990|requests 1 *?s
DeviceClass|metadata 1 ?#1267|spec 2 #989
DeviceClassConfiguration|deviceConfiguration 1 ~#990
DeviceClassList|items 2 *#986|metadata 1 ?#1264
DeviceClassSpec|config 2 *?#987|extendedResourceName 4 ^s|selectors 1 *?#995
DeviceConfiguration|opaque 1 ^#1001
DeviceConstraint|distinctAttribute 3 ^s|matchAttribute 2 ^s|requests 1 *?s
DeviceCounterConsumption|counterSet 1 s|counters 2 ?{}#977
DeviceRequest|exactly 2 ^#999|firstAvailable 3 *?#996|name 1 s
DeviceRequestAllocationResult|adminAccess 5 ^b|bindingConditions 7 *?s|bindingFailureConditions 8 *?s|consumedCapacity 10 ?{}q|device 4 s|driver 2 s|pool 3 s|request 1 s|shareID 9 ^s|tolerations 6 *?#998
DeviceSelector|cel 1 ^#973
DeviceSubRequest|allocationMode 4 ?s|capacity 7 ^#976|count 5 ?i|deviceClassName 2 s|name 1 s|selectors 3 *?#995|tolerations 6 *?#998
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceToleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
ExactDeviceRequest|adminAccess 5 ^b|allocationMode 3 ?s|capacity 7 ^#976|count 4 ?i|deviceClassName 1 s|selectors 2 *?#995|tolerations 6 *?#998
NetworkDeviceData|hardwareAddress 3 ?s|interfaceName 1 ?s|ips 2 *?s
OpaqueDeviceConfiguration|driver 1 s|parameters 2 r
ResourceClaim|metadata 1 ?#1267|spec 2 #1005|status 3 ?#1006
ResourceClaimConsumerReference|apiGroup 1 ?s|name 4 s|resource 3 s|uid 5 s
ResourceClaimList|items 2 *#1002|metadata 1 ?#1264
ResourceClaimSpec|devices 1 #984
ResourceClaimStatus|allocation 1 ^#972|devices 4 *?#971|reservedFor 2 *?#1003
ResourceClaimTemplate|metadata 1 ?#1267|spec 2 #1009
ResourceClaimTemplateList|items 2 *#1007|metadata 1 ?#1264
ResourceClaimTemplateSpec|metadata 1 ?#1267|spec 2 #1005
ResourcePool|generation 2 i|name 1 s|resourceSliceCount 3 i
ResourceSlice|metadata 1 ?#1267|spec 2 #1013
ResourceSliceList|items 2 *#1011|metadata 1 ?#1264
ResourceSliceSpec|allNodes 5 ^b|devices 6 *?#979|driver 1 s|nodeName 3 ^s|nodeSelector 4 ^#542|perDeviceNodeSelection 7 ^b|pool 2 #1010|sharedCounters 8 *?#978
=resource.k8s.io/v1alpha3
CELDeviceSelector|expression 1 s
DeviceSelector|cel 1 ^#1015
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceTaintRule|metadata 1 ?#1267|spec 2 #1020|status 3 ?#1021
DeviceTaintRuleList|items 2 *#1018|metadata 1 ?#1264
DeviceTaintRuleSpec|deviceSelector 1 ^#1022|taint 2 ?#1017
DeviceTaintRuleStatus|conditions 1 *?#1249
DeviceTaintSelector|device 4 ^s|driver 2 ^s|pool 3 ^s|deviceClassName 1 ^s|selectors 5 *?#1016
=resource.k8s.io/v1beta1
AllocatedDeviceStatus|conditions 4 *#1249|data 5 ^r|device 3 s|driver 1 s|networkData 6 ^#1053|pool 2 s|shareID 7 ^s
AllocationResult|allocationTimestamp 5 ^t|devices 1 ?#1035|nodeSelector 3 ^#542
BasicDevice|allNodes 6 ^b|allowMultipleAllocations 11 ^b|attributes 1 ?{}#1036|bindingConditions 9 *?s|bindingFailureConditions 10 *?s|bindsToNode 8 ^b|capacity 2 ?{}#1037|consumesCounters 3 *?#1046|nodeName 4 ^s|nodeSelector 5 ^#542|taints 7 *?#1051
CELDeviceSelector|expression 1 s
CapacityRequestPolicy|default 1 ^q|validRange 4 ^#1029|validValues 3 *?q
CapacityRequestPolicyRange|max 2 ^q|min 1 ^q|step 3 ^q
CapacityRequirements|requests 1 ?{}q
Counter|value 1 q
CounterSet|counters 2 ?{}#1031|name 1 s
Device|basic 2 ^#1026|name 1 s
DeviceAllocationConfiguration|deviceConfiguration 3 ~#1044|requests 2 *?s|source 1 s
DeviceAllocationResult|config 2 *?#1034|results 1 *?#1048
DeviceAttribute|bool 3 ^b|int 2 ^i|string 4 ^s|version 5 ^s
DeviceCapacity|requestPolicy 2 ^#1028|value 1 q
DeviceClaim|config 3 *?#1039|constraints 2 *?#1045|requests 1 *#1047
DeviceClaimConfiguration|deviceConfiguration 2 ~#1044|requests 1 *?s
DeviceClass|metadata 1 ?#1267|spec 2 #1043
DeviceClassConfiguration|deviceConfiguration 1 ~#1044
DeviceClassList|items 2 *#1040|metadata 1 ?#1264
DeviceClassSpec|config 2 *?#1041|extendedResourceName 4 ^s|selectors 1 *?#1049
DeviceConfiguration|opaque 1 ^#1054
DeviceConstraint|distinctAttribute 3 ^s|matchAttribute 2 ^s|requests 1 *?s
DeviceCounterConsumption|counterSet 1 s|counters 2 ?{}#1031
DeviceRequest|adminAccess 6 ^b|allocationMode 4 ?s|capacity 9 ^#1030|count 5 ?i|deviceClassName 2 s|firstAvailable 7 *?#1050|name 1 s|selectors 3 *?#1049|tolerations 8 *?#1052
DeviceRequestAllocationResult|adminAccess 5 ^b|bindingConditions 7 *?s|bindingFailureConditions 8 *?s|consumedCapacity 10 ?{}q|device 4 s|driver 2 s|pool 3 s|request 1 s|shareID 9 ^s|tolerations 6 *?#1052
DeviceSelector|cel 1 ^#1027
DeviceSubRequest|allocationMode 4 ?s|capacity 8 ^#1030|count 5 ?i|deviceClassName 2 s|name 1 s|selectors 3 *?#1049|tolerations 7 *?#1052
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceToleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
NetworkDeviceData|hardwareAddress 3 ?s|interfaceName 1 ?s|ips 2 *?s
OpaqueDeviceConfiguration|driver 1 s|parameters 2 r
ResourceClaim|metadata 1 ?#1267|spec 2 #1058|status 3 ?#1059
ResourceClaimConsumerReference|apiGroup 1 ?s|name 4 s|resource 3 s|uid 5 s
ResourceClaimList|items 2 *#1055|metadata 1 ?#1264
ResourceClaimSpec|devices 1 #1038
ResourceClaimStatus|allocation 1 ^#1025|devices 4 *?#1024|reservedFor 2 *?#1056
ResourceClaimTemplate|metadata 1 ?#1267|spec 2 #1062
ResourceClaimTemplateList|items 2 *#1060|metadata 1 ?#1264
ResourceClaimTemplateSpec|metadata 1 ?#1267|spec 2 #1058
ResourcePool|generation 2 i|name 1 s|resourceSliceCount 3 i
ResourceSlice|metadata 1 ?#1267|spec 2 #1066
ResourceSliceList|items 2 *#1064|metadata 1 ?#1264
ResourceSliceSpec|allNodes 5 ?b|devices 6 *?#1033|driver 1 s|nodeName 3 ?s|nodeSelector 4 ^#542|perDeviceNodeSelection 7 ^b|pool 2 #1063|sharedCounters 8 *?#1032
=resource.k8s.io/v1beta2
AllocatedDeviceStatus|conditions 4 *#1249|data 5 ^r|device 3 s|driver 1 s|networkData 6 ^#1097|pool 2 s|shareID 7 ^s
AllocationResult|allocationTimestamp 5 ^t|devices 1 ?#1078|nodeSelector 3 ^#542
CELDeviceSelector|expression 1 s
CapacityRequestPolicy|default 1 ^q|validRange 4 ^#1072|validValues 3 *?q
CapacityRequestPolicyRange|max 2 ^q|min 1 ^q|step 3 ^q
CapacityRequirements|requests 1 ?{}q
Counter|value 1 q
CounterSet|counters 2 ?{}#1074|name 1 s
Device|allNodes 7 ^b|allowMultipleAllocations 12 ^b|attributes 2 ?{}#1079|bindingConditions 10 *?s|bindingFailureConditions 11 *?s|bindsToNode 9 ^b|capacity 3 ?{}#1080|consumesCounters 4 *?#1089|name 1 s|nodeName 5 ^s|nodeSelector 6 ^#542|taints 8 *?#1094
DeviceAllocationConfiguration|deviceConfiguration 3 ~#1087|requests 2 *?s|source 1 s
DeviceAllocationResult|config 2 *?#1077|results 1 *?#1091
DeviceAttribute|bool 3 ^b|int 2 ^i|string 4 ^s|version 5 ^s
DeviceCapacity|requestPolicy 2 ^#1071|value 1 q
DeviceClaim|config 3 *?#1082|constraints 2 *?#1088|requests 1 *#1090
DeviceClaimConfiguration|deviceConfiguration 2 ~#1087|requests 1 *?s
DeviceClass|metadata 1 ?#1267|spec 2 #1086
DeviceClassConfiguration|deviceConfiguration 1 ~#1087
DeviceClassList|items 2 *#1083|metadata 1 ?#1264
DeviceClassSpec|config 2 *?#1084|extendedResourceName 4 ^s|selectors 1 *?#1092
DeviceConfiguration|opaque 1 ^#1098
DeviceConstraint|distinctAttribute 3 ^s|matchAttribute 2 ^s|requests 1 *?s
DeviceCounterConsumption|counterSet 1 s|counters 2 ?{}#1074
DeviceRequest|exactly 2 ^#1096|firstAvailable 3 *?#1093|name 1 s
DeviceRequestAllocationResult|adminAccess 5 ^b|bindingConditions 7 *?s|bindingFailureConditions 8 *?s|consumedCapacity 10 ?{}q|device 4 s|driver 2 s|pool 3 s|request 1 s|shareID 9 ^s|tolerations 6 *?#1095
DeviceSelector|cel 1 ^#1070
DeviceSubRequest|allocationMode 4 ?s|capacity 7 ^#1073|count 5 ?i|deviceClassName 2 s|name 1 s|selectors 3 *?#1092|tolerations 6 *?#1095
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceToleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
ExactDeviceRequest|adminAccess 5 ^b|allocationMode 3 ?s|capacity 7 ^#1073|count 4 ?i|deviceClassName 1 s|selectors 2 *?#1092|tolerations 6 *?#1095
NetworkDeviceData|hardwareAddress 3 ?s|interfaceName 1 ?s|ips 2 *?s
OpaqueDeviceConfiguration|driver 1 s|parameters 2 r
ResourceClaim|metadata 1 ?#1267|spec 2 #1102|status 3 ?#1103
ResourceClaimConsumerReference|apiGroup 1 ?s|name 4 s|resource 3 s|uid 5 s
ResourceClaimList|items 2 *#1099|metadata 1 ?#1264
ResourceClaimSpec|devices 1 #1081
ResourceClaimStatus|allocation 1 ^#1069|devices 4 *?#1068|reservedFor 2 *?#1100
ResourceClaimTemplate|metadata 1 ?#1267|spec 2 #1106
ResourceClaimTemplateList|items 2 *#1104|metadata 1 ?#1264
ResourceClaimTemplateSpec|metadata 1 ?#1267|spec 2 #1102
ResourcePool|generation 2 i|name 1 s|resourceSliceCount 3 i
ResourceSlice|metadata 1 ?#1267|spec 2 #1110
ResourceSliceList|items 2 *#1108|metadata 1 ?#1264
ResourceSliceSpec|allNodes 5 ^b|devices 6 *?#1076|driver 1 s|nodeName 3 ^s|nodeSelector 4 ^#542|perDeviceNodeSelection 7 ^b|pool 2 #1107|sharedCounters 8 *?#1075
=scheduling.k8s.io/v1
PriorityClass|description 4 ?s|globalDefault 3 ?b|metadata 1 ?#1267|preemptionPolicy 5 ^s|value 2 i
PriorityClassList|items 2 *#1112|metadata 1 ?#1264
=scheduling.k8s.io/v1alpha1
BasicSchedulingPolicy
GangSchedulingPolicy|minCount 1 i
PodGroup|name 1 s|policy 3 #1118
PodGroupPolicy|basic 2 ^#1115|gang 3 ^#1116
PriorityClass|description 4 ?s|globalDefault 3 ?b|metadata 1 ?#1267|preemptionPolicy 5 ^s|value 2 i
PriorityClassList|items 2 *#1119|metadata 1 ?#1264
TypedLocalObjectReference|apiGroup 1 ?s|kind 2 s|name 3 s
Workload|metadata 1 ?#1267|spec 2 #1124
WorkloadList|items 2 *#1122|metadata 1 ?#1264
WorkloadSpec|controllerRef 1 ^#1121|podGroups 2 *#1117
=scheduling.k8s.io/v1beta1
PriorityClass|description 4 ?s|globalDefault 3 ?b|metadata 1 ?#1267|preemptionPolicy 5 ^s|value 2 i
PriorityClassList|items 2 *#1126|metadata 1 ?#1264
=storage.k8s.io/v1
CSIDriver|metadata 1 ?#1267|spec 2 #1131
CSIDriverList|items 2 *#1129|metadata 1 ?#1264
CSIDriverSpec|attachRequired 1 ^b|fsGroupPolicy 5 ^s|nodeAllocatableUpdatePeriodSeconds 9 ^i|podInfoOnMount 2 ^b|requiresRepublish 7 ^b|seLinuxMount 8 ^b|serviceAccountTokenInSecrets 10 ^b|storageCapacity 4 ^b|tokenRequests 6 *?#1140|volumeLifecycleModes 3 *?s
CSINode|metadata 1 ?#1267|spec 2 #1135
CSINodeDriver|allocatable 4 ^#1149|name 1 s|nodeID 2 s|topologyKeys 3 *s
CSINodeList|items 2 *#1132|metadata 1 ?#1264
CSINodeSpec|drivers 1 *#1133
CSIStorageCapacity|capacity 4 ^q|maximumVolumeSize 5 ^q|metadata 1 ?#1267|nodeTopology 2 ^#1261|storageClassName 3 s
CSIStorageCapacityList|items 2 *#1136|metadata 1 ?#1264
StorageClass|allowVolumeExpansion 6 ^b|allowedTopologies 8 *?#652|metadata 1 ?#1267|mountOptions 5 *?s|parameters 3 ?{}s|provisioner 2 s|reclaimPolicy 4 ^s|volumeBindingMode 7 ^s
StorageClassList|items 2 *#1138|metadata 1 ?#1264
TokenRequest|audience 1 s|expirationSeconds 2 ^i
VolumeAttachment|metadata 1 ?#1267|spec 2 #1144|status 3 ?#1145
VolumeAttachmentList|items 2 *#1141|metadata 1 ?#1264
VolumeAttachmentSource|inlineVolumeSpec 2 ^#561|persistentVolumeName 1 ^s
VolumeAttachmentSpec|attacher 1 s|nodeName 3 s|source 2 #1143
VolumeAttachmentStatus|attachError 3 ^#1148|attached 1 b|attachmentMetadata 2 ?{}s|detachError 4 ^#1148
VolumeAttributesClass|driverName 2 s|metadata 1 ?#1267|parameters 3 ?{}s
VolumeAttributesClassList|items 2 *#1146|metadata 1 ?#1264
VolumeError|errorCode 3 ^i|message 2 ?s|time 1 ?t
VolumeNodeResources|count 1 ^i
=storage.k8s.io/v1alpha1
CSIStorageCapacity|capacity 4 ^q|maximumVolumeSize 5 ^q|metadata 1 ?#1267|nodeTopology 2 ^#1261|storageClassName 3 s
CSIStorageCapacityList|items 2 *#1151|metadata 1 ?#1264
VolumeAttachment|metadata 1 ?#1267|spec 2 #1156|status 3 ?#1157
VolumeAttachmentList|items 2 *#1153|metadata 1 ?#1264
VolumeAttachmentSource|inlineVolumeSpec 2 ^#561|persistentVolumeName 1 ^s
VolumeAttachmentSpec|attacher 1 s|nodeName 3 s|source 2 #1155
VolumeAttachmentStatus|attachError 3 ^#1160|attached 1 b|attachmentMetadata 2 ?{}s|detachError 4 ^#1160
VolumeAttributesClass|driverName 2 s|metadata 1 ?#1267|parameters 3 ?{}s
VolumeAttributesClassList|items 2 *#1158|metadata 1 ?#1264
VolumeError|errorCode 3 ^i|message 2 ?s|time 1 ?t
=storage.k8s.io/v1beta1
CSIDriver|metadata 1 ?#1267|spec 2 #1164
CSIDriverList|items 2 *#1162|metadata 1 ?#1264
CSIDriverSpec|attachRequired 1 ^b|fsGroupPolicy 5 ^s|nodeAllocatableUpdatePeriodSeconds 9 ^i|podInfoOnMount 2 ^b|requiresRepublish 7 ^b|seLinuxMount 8 ^b|serviceAccountTokenInSecrets 10 ^b|storageCapacity 4 ^b|tokenRequests 6 *?#1173|volumeLifecycleModes 3 *?s
CSINode|metadata 1 ?#1267|spec 2 #1168
CSINodeDriver|allocatable 4 ^#1182|name 1 s|nodeID 2 s|topologyKeys 3 *s
CSINodeList|items 2 *#1165|metadata 1 ?#1264
CSINodeSpec|drivers 1 *#1166
CSIStorageCapacity|capacity 4 ^q|maximumVolumeSize 5 ^q|metadata 1 ?#1267|nodeTopology 2 ^#1261|storageClassName 3 s
CSIStorageCapacityList|items 2 *#1169|metadata 1 ?#1264
StorageClass|allowVolumeExpansion 6 ^b|allowedTopologies 8 *?#652|metadata 1 ?#1267|mountOptions 5 *?s|parameters 3 ?{}s|provisioner 2 s|reclaimPolicy 4 ^s|volumeBindingMode 7 ^s
StorageClassList|items 2 *#1171|metadata 1 ?#1264
TokenRequest|audience 1 s|expirationSeconds 2 ^i
VolumeAttachment|metadata 1 ?#1267|spec 2 #1177|status 3 ?#1178
VolumeAttachmentList|items 2 *#1174|metadata 1 ?#1264
VolumeAttachmentSource|inlineVolumeSpec 2 ^#561|persistentVolumeName 1 ^s
VolumeAttachmentSpec|attacher 1 s|nodeName 3 s|source 2 #1176
VolumeAttachmentStatus|attachError 3 ^#1181|attached 1 b|attachmentMetadata 2 ?{}s|detachError 4 ^#1181
VolumeAttributesClass|driverName 2 s|metadata 1 ?#1267|parameters 3 ?{}s
VolumeAttributesClassList|items 2 *#1179|metadata 1 ?#1264
VolumeError|errorCode 3 ^i|message 2 ?s|time 1 ?t
VolumeNodeResources|count 1 ^i
=storagemigration.k8s.io/v1alpha1
GroupVersionResource|group 1 ?s|version 2 ?s|resource 3 ?s
MigrationCondition|type 1 s|status 2 s|lastUpdateTime 3 ?t|reason 4 ?s|message 5 ?s|observedGeneration 6 ?i
StorageVersionMigration|metadata 1 ?#1267|spec 2 ?#1188|status 3 ?#1189
StorageVersionMigrationList|items 2 *#1186|metadata 1 ?#1264
StorageVersionMigrationSpec|resource 1 #1184|continueToken 2 ?s
StorageVersionMigrationStatus|conditions 1 *?#1185|resourceVersion 2 ?s
=storagemigration.k8s.io/v1beta1
StorageVersionMigration|metadata 1 ?#1267|spec 2 ?#1193|status 3 ?#1194
StorageVersionMigrationList|items 2 *#1191|metadata 1 ?#1264
StorageVersionMigrationSpec|resource 1 #1256
StorageVersionMigrationStatus|conditions 1 *?#1249|resourceVersion 2 ?s
=apiextensions.k8s.io/v1
ConversionRequest|desiredAPIVersion 2 s|objects 3 *r|uid 1 s
ConversionResponse|convertedObjects 2 *r|result 3 #1276|uid 1 s
ConversionReview|request 1 ^#1196|response 2 ^#1197
CustomResourceColumnDefinition|description 4 ?s|format 3 ?s|jsonPath 6 s|name 1 s|priority 5 ?i|type 2 s
CustomResourceConversion|strategy 1 s|webhook 2 ^#1218
CustomResourceDefinition|metadata 1 ?#1267|spec 2 #1205|status 3 ?#1206
CustomResourceDefinitionCondition|lastTransitionTime 3 ?t|message 5 ?s|observedGeneration 6 ?i|reason 4 ?s|status 2 s|type 1 s
CustomResourceDefinitionList|items 2 *#1201|metadata 1 ?#1264
CustomResourceDefinitionNames|categories 6 *?s|kind 4 s|listKind 5 ?s|plural 1 s|shortNames 3 *?s|singular 2 ?s
CustomResourceDefinitionSpec|conversion 9 ^#1200|group 1 s|names 3 #1204|preserveUnknownFields 10 ?b|scope 4 s|versions 7 *#1207
CustomResourceDefinitionStatus|acceptedNames 2 #1204|conditions 1 *#1202|observedGeneration 4 ?i|storedVersions 3 *s
CustomResourceDefinitionVersion|additionalPrinterColumns 6 *?#1199|deprecated 7 ?b|deprecationWarning 8 ^s|name 1 s|schema 4 ^#1211|selectableFields 9 *?#1214|served 2 b|storage 3 b|subresources 5 ^#1210
CustomResourceSubresourceScale|labelSelectorPath 3 ^s|specReplicasPath 1 s|statusReplicasPath 2 s
CustomResourceSubresourceStatus
CustomResourceSubresources|scale 2 ^#1208|status 1 ^#1209
CustomResourceValidation|openAPIV3Schema 1 ^#1213
ExternalDocumentation|description 1 ?s|url 2 ?s
JSONSchemaProps|additionalItems 33 ^B|additionalProperties 30 ^B|allOf 25 *?#1213|anyOf 27 *?#1213|default 8 ^r|definitions 34 ?{}#1213|dependencies 32 ?{}S|description 4 ?s|enum 20 *?r|example 36 ^r|exclusiveMaximum 10 ?b|exclusiveMinimum 12 ?b|externalDocs 35 ^#1212|format 6 ?s|id 1 ?s|items 24 ^A|maxItems 16 ^i|maxLength 13 ^i|maxProperties 21 ^i|maximum 9 ^d|minItems 17 ^i|minLength 14 ^i|minProperties 22 ^i|minimum 11 ^d|multipleOf 19 ^d|not 28 ^#1213|nullable 37 ?b|oneOf 26 *?#1213|pattern 15 ?s|patternProperties 31 ?{}#1213|properties 29 ?{}#1213|$ref 3 ^s|required 23 *?s|$schema 2 ?s|title 7 ?s|type 5 ?s|uniqueItems 18 ?b|x-kubernetes-embedded-resource 39 ?b|x-kubernetes-int-or-string 40 ?b|x-kubernetes-list-map-keys 41 *?s|x-kubernetes-list-type 42 ^s|x-kubernetes-map-type 43 ^s|x-kubernetes-preserve-unknown-fields 38 ^b|x-kubernetes-validations 44 *?#1216
SelectableField|jsonPath 1 s
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
ValidationRule|fieldPath 5 ?s|message 2 ?s|messageExpression 3 ?s|optionalOldSelf 6 ^b|reason 4 ^s|rule 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#1215|url 3 ^s
WebhookConversion|clientConfig 2 ^#1217|conversionReviewVersions 3 *s
=apiextensions.k8s.io/v1beta1
ConversionRequest|desiredAPIVersion 2 s|objects 3 *r|uid 1 s
ConversionResponse|convertedObjects 2 *r|result 3 #1276|uid 1 s
ConversionReview|request 1 ^#1220|response 2 ^#1221
CustomResourceColumnDefinition|JSONPath 6 s|description 4 ?s|format 3 ?s|name 1 s|priority 5 ?i|type 2 s
CustomResourceConversion|conversionReviewVersions 3 *?s|strategy 1 s|webhookClientConfig 2 ^#1241
CustomResourceDefinition|metadata 1 ?#1267|spec 2 #1229|status 3 ?#1230
CustomResourceDefinitionCondition|lastTransitionTime 3 ?t|message 5 ?s|observedGeneration 6 ?i|reason 4 ?s|status 2 s|type 1 s
CustomResourceDefinitionList|items 2 *#1225|metadata 1 ?#1264
CustomResourceDefinitionNames|categories 6 *?s|kind 4 s|listKind 5 ?s|plural 1 s|shortNames 3 *?s|singular 2 ?s
CustomResourceDefinitionSpec|additionalPrinterColumns 8 *?#1223|conversion 9 ^#1224|group 1 s|names 3 #1228|preserveUnknownFields 10 ^b|scope 4 s|selectableFields 11 *?#1238|subresources 6 ^#1234|validation 5 ^#1235|version 2 ?s|versions 7 *?#1231
CustomResourceDefinitionStatus|acceptedNames 2 #1228|conditions 1 *#1226|observedGeneration 4 ?i|storedVersions 3 *s
CustomResourceDefinitionVersion|additionalPrinterColumns 6 *?#1223|deprecated 7 ?b|deprecationWarning 8 ^s|name 1 s|schema 4 ^#1235|selectableFields 9 *?#1238|served 2 b|storage 3 b|subresources 5 ^#1234
CustomResourceSubresourceScale|labelSelectorPath 3 ^s|specReplicasPath 1 s|statusReplicasPath 2 s
CustomResourceSubresourceStatus
CustomResourceSubresources|scale 2 ^#1232|status 1 ^#1233
CustomResourceValidation|openAPIV3Schema 1 ^#1237
ExternalDocumentation|description 1 ?s|url 2 ?s
JSONSchemaProps|additionalItems 33 ^B|additionalProperties 30 ^B|allOf 25 *?#1237|anyOf 27 *?#1237|default 8 ^r|definitions 34 ?{}#1237|dependencies 32 ?{}S|description 4 ?s|enum 20 *?r|example 36 ^r|exclusiveMaximum 10 ?b|exclusiveMinimum 12 ?b|externalDocs 35 ^#1236|format 6 ?s|id 1 ?s|items 24 ^A|maxItems 16 ^i|maxLength 13 ^i|maxProperties 21 ^i|maximum 9 ^d|minItems 17 ^i|minLength 14 ^i|minProperties 22 ^i|minimum 11 ^d|multipleOf 19 ^d|not 28 ^#1237|nullable 37 ?b|oneOf 26 *?#1237|pattern 15 ?s|patternProperties 31 ?{}#1237|properties 29 ?{}#1237|$ref 3 ^s|required 23 *?s|$schema 2 ?s|title 7 ?s|type 5 ?s|uniqueItems 18 ?b|x-kubernetes-embedded-resource 39 ?b|x-kubernetes-int-or-string 40 ?b|x-kubernetes-list-map-keys 41 *?s|x-kubernetes-list-type 42 ^s|x-kubernetes-map-type 43 ^s|x-kubernetes-preserve-unknown-fields 38 ^b|x-kubernetes-validations 44 *?#1240
SelectableField|jsonPath 1 s
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
ValidationRule|fieldPath 5 ?s|message 2 ?s|messageExpression 3 ?s|optionalOldSelf 6 ^b|reason 4 ^s|rule 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#1239|url 3 ^s
=meta.k8s.io/v1
APIGroup|name 1 s|preferredVersion 3 ?#1258|serverAddressByClientCIDRs 4 *?#1275|versions 2 *#1258
APIGroupList|groups 1 *#1243
APIResource|categories 7 *?s|group 8 ?s|kind 3 s|name 1 s|namespaced 2 b|shortNames 5 *?s|singularName 6 s|storageVersionHash 10 ?s|verbs 4 #1283|version 9 ?s
APIResourceList|groupVersion 1 s|resources 2 *#1245
APIVersions|serverAddressByClientCIDRs 2 *#1275|versions 1 *s
ApplyOptions|dryRun 1 *?s|fieldManager 3 s|force 2 b
Condition|lastTransitionTime 4 t|message 6 s|observedGeneration 3 ?i|reason 5 s|status 2 s|type 1 s
CreateOptions|dryRun 1 *?s|fieldManager 3 ?s|fieldValidation 4 ?s
DeleteOptions|dryRun 5 *?s|gracePeriodSeconds 1 ^i|ignoreStoreReadErrorWithClusterBreakingPotential 6 ^b|orphanDependents 3 ^b|preconditions 2 ^#1273|propagationPolicy 4 ^s
Duration|duration 1 i
FieldSelectorRequirement|key 1 s|operator 2 s|values 3 *?s
GetOptions|resourceVersion 1 ?s
GroupKind|group 1 s|kind 2 s
GroupResource|group 1 s|resource 2 s
GroupVersion|group 1 s|version 2 s
GroupVersionForDiscovery|groupVersion 1 s|version 2 s
GroupVersionKind|group 1 s|kind 3 s|version 2 s
GroupVersionResource|group 1 s|resource 3 s|version 2 s
LabelSelector|matchExpressions 2 *?#1262|matchLabels 1 ?{}s
LabelSelectorRequirement|key 1 s|operator 2 s|values 3 *?s
List|items 2 *r|metadata 1 ?#1264
ListMeta|continue 3 ?s|remainingItemCount 4 ^i|resourceVersion 2 ?s|selfLink 1 ?s
ListOptions|allowWatchBookmarks 9 ?b|continue 8 ?s|fieldSelector 2 ?s|labelSelector 1 ?s|limit 7 ?i|resourceVersion 4 ?s|resourceVersionMatch 10 ?s|sendInitialEvents 11 ^b|timeoutSeconds 5 ^i|watch 3 ?b
ManagedFieldsEntry|apiVersion 3 ?s|fieldsType 6 ?s|fieldsV1 7 ^r|manager 1 ?s|operation 2 ?s|subresource 8 ?s|time 4 ^t
ObjectMeta|annotations 12 ?{}s|creationTimestamp 8 !t|deletionGracePeriodSeconds 10 ^i|deletionTimestamp 9 ^t|finalizers 14 *?s|generateName 2 ?s|generation 7 ?i|labels 11 ?{}s|managedFields 17 *?#1266|name 1 ?s|namespace 3 ?s|ownerReferences 13 *?#1268|resourceVersion 6 ?s|selfLink 4 ?s|uid 5 ?s
OwnerReference|apiVersion 5 s|blockOwnerDeletion 7 ^b|controller 6 ^b|kind 1 s|name 3 s|uid 4 s
PartialObjectMetadata|metadata 1 ?#1267
PartialObjectMetadataList|items 2 *#1269|metadata 1 ?#1264
Patch
PatchOptions|dryRun 1 *?s|fieldManager 3 ?s|fieldValidation 4 ?s|force 2 ^b
Preconditions|resourceVersion 2 ^s|uid 1 ^s
RootPaths|paths 1 *s
ServerAddressByClientCIDR|clientCIDR 1 s|serverAddress 2 s
Status|code 6 ?i|details 5 ^#1278|message 3 ?s|metadata 1 ?#1264|reason 4 ?s|status 2 ?s
StatusCause|field 3 ?s|message 2 ?s|reason 1 ?s
StatusDetails|causes 4 *?#1277|group 2 ?s|kind 3 ?s|name 1 ?s|retryAfterSeconds 5 ?i|uid 6 ?s
TableOptions|includeObject 1 ?s
Timestamp|nanos 2 i|seconds 1 i
TypeMeta|apiVersion 2 ?s|kind 1 ?s
UpdateOptions|dryRun 1 *?s|fieldManager 2 ?s|fieldValidation 3 ?s
Verbs|items 1 *s
WatchEvent|object 2 r|type 1 s
=meta.k8s.io/v1beta1
PartialObjectMetadataList|items 1 *#1269|metadata 2 ?#1264
=apiregistration.k8s.io/v1
APIService|metadata 1 ?#1267|spec 2 ?#1291|status 3 ?#1292
APIServiceCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
APIServiceList|items 2 *#1288|metadata 1 ?#1264
APIServiceSpec|caBundle 5 ?y|group 2 ?s|groupPriorityMinimum 7 i|insecureSkipTLSVerify 4 ?b|service 1 ^#1293|version 3 ?s|versionPriority 8 i
APIServiceStatus|conditions 1 *?#1289
ServiceReference|name 2 ?s|namespace 1 ?s|port 3 ^i
=apiregistration.k8s.io/v1beta1
APIService|metadata 1 ?#1267|spec 2 ?#1298|status 3 ?#1299
APIServiceCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
APIServiceList|items 2 *#1295|metadata 1 ?#1264
APIServiceSpec|caBundle 5 ?y|group 2 ?s|groupPriorityMinimum 7 i|insecureSkipTLSVerify 4 ?b|service 1 ^#1300|version 3 ?s|versionPriority 8 i
APIServiceStatus|conditions 1 *?#1296
ServiceReference|name 2 ?s|namespace 1 ?s|port 3 ^i`;
