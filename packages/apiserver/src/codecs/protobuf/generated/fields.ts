// Generated from the source of Kubernetes v1.37.3 by `npm run generate`. Do not edit.

/** The format is described in packages/apiserver/generate/protobuf.ts. */
export const protobufFields = `=admission.k8s.io/v1
AdmissionRequest|dryRun 11 ^b|kind 2 #1356|name 5 ?s|namespace 6 ?s|object 9 ?r|oldObject 10 ?r|operation 7 s|options 12 ?r|requestKind 13 ^#1356|requestResource 14 ^#1357|requestSubResource 15 ?s|resource 3 #1357|subResource 4 ?s|uid 1 s|userInfo 8 #227
AdmissionResponse|allowed 2 b|auditAnnotations 6 ?{}s|patch 4 ?y|patchType 5 ^s|status 3 ^#1374|uid 1 s|warnings 7 *?s
AdmissionReview|request 1 ^#1|response 2 ^#2
=admission.k8s.io/v1beta1
AdmissionRequest|dryRun 11 ^b|kind 2 #1356|name 5 ?s|namespace 6 ?s|object 9 ?r|oldObject 10 ?r|operation 7 s|options 12 ?r|requestKind 13 ^#1356|requestResource 14 ^#1357|requestSubResource 15 ?s|resource 3 #1357|subResource 4 ?s|uid 1 s|userInfo 8 #227
AdmissionResponse|allowed 2 b|auditAnnotations 6 ?{}s|patch 4 ?y|patchType 5 ^s|status 3 ^#1374|uid 1 s|warnings 7 *?s
AdmissionReview|request 1 ^#5|response 2 ^#6
=admissionregistration.k8s.io/v1
ApplyConfiguration|expression 1 ?s
AuditAnnotation|key 1 s|valueExpression 2 s
ExpressionWarning|fieldRef 2 s|warning 3 s
JSONPatch|expression 1 ?s
MatchCondition|expression 2 s|name 1 s
MatchResources|excludeResourceRules 4 *?#25|matchPolicy 7 ^s|namespaceSelector 1 ^#1358|objectSelector 2 ^#1358|resourceRules 3 *?#25
MutatingAdmissionPolicy|metadata 1 ?#1364|spec 2 ?#20
MutatingAdmissionPolicyBinding|metadata 1 ?#1364|spec 2 ?#18
MutatingAdmissionPolicyBindingList|items 2 *#16|metadata 1 ?#1361
MutatingAdmissionPolicyBindingSpec|matchResources 3 ^#14|paramRef 2 ^#27|policyName 1 ?s
MutatingAdmissionPolicyList|items 2 *#15|metadata 1 ?#1361
MutatingAdmissionPolicySpec|failurePolicy 5 ^s|matchConditions 6 *?#13|matchConstraints 2 ^#14|mutations 4 *?#24|paramKind 1 ^#26|reinvocationPolicy 7 ?s|variables 3 *?#43
MutatingWebhook|admissionReviewVersions 8 *s|clientConfig 2 #44|failurePolicy 4 ^s|matchConditions 12 *?#13|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1358|objectSelector 11 ^#1358|reinvocationPolicy 10 ^s|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
MutatingWebhookConfiguration|webhooks 2 *?#21|metadata 1 ?#1364
MutatingWebhookConfigurationList|items 2 *#22|metadata 1 ?#1361
Mutation|applyConfiguration 3 ^#9|jsonPatch 4 ^#12|patchType 2 s
NamedRuleWithOperations|resourceNames 1 *?s|ruleWithOperations 2 ~#29
ParamKind|apiVersion 1 ?s|kind 2 ?s
ParamRef|name 1 ?s|namespace 2 ?s|parameterNotFoundAction 4 ^s|selector 3 ^#1358
Rule|apiGroups 1 *?s|apiVersions 2 *?s|resources 3 *?s|scope 4 ^s
RuleWithOperations|operations 1 *?s|rule 2 ~#28
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
TypeChecking|expressionWarnings 1 *?#11
ValidatingAdmissionPolicy|metadata 1 ?#1364|spec 2 ?#37|status 3 ?#38
ValidatingAdmissionPolicyBinding|metadata 1 ?#1364|spec 2 ?#35
ValidatingAdmissionPolicyBindingList|items 2 *#33|metadata 1 ?#1361
ValidatingAdmissionPolicyBindingSpec|matchResources 3 ^#14|paramRef 2 ^#27|policyName 1 ?s|validationActions 4 *?s
ValidatingAdmissionPolicyList|items 2 *#32|metadata 1 ?#1361
ValidatingAdmissionPolicySpec|auditAnnotations 5 *?#10|failurePolicy 4 ^s|matchConditions 6 *?#13|matchConstraints 2 ^#14|paramKind 1 ^#26|validations 3 *?#42|variables 7 *?#43
ValidatingAdmissionPolicyStatus|conditions 3 *?#1346|observedGeneration 1 ?i|typeChecking 2 ^#31
ValidatingWebhook|admissionReviewVersions 8 *s|clientConfig 2 #44|failurePolicy 4 ^s|matchConditions 11 *?#13|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1358|objectSelector 10 ^#1358|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
ValidatingWebhookConfiguration|webhooks 2 *?#39|metadata 1 ?#1364
ValidatingWebhookConfigurationList|items 2 *#40|metadata 1 ?#1361
Validation|expression 1 s|message 2 ?s|messageExpression 4 ?s|reason 3 ^s
Variable|expression 2 s|name 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#30|url 3 ^s
=admissionregistration.k8s.io/v1alpha1
ApplyConfiguration|expression 1 ?s
AuditAnnotation|key 1 s|valueExpression 2 s
ExpressionWarning|fieldRef 2 s|warning 3 s
JSONPatch|expression 1 ?s
MatchCondition|expression 2 s|name 1 s
MatchResources|excludeResourceRules 4 *?#59|matchPolicy 7 ^s|namespaceSelector 1 ^#1358|objectSelector 2 ^#1358|resourceRules 3 *?#59
MutatingAdmissionPolicy|metadata 1 ?#1364|spec 2 ?#57
MutatingAdmissionPolicyBinding|metadata 1 ?#1364|spec 2 ?#55
MutatingAdmissionPolicyBindingList|items 2 *#53|metadata 1 ?#1361
MutatingAdmissionPolicyBindingSpec|matchResources 3 ^#51|paramRef 2 ^#61|policyName 1 ?s
MutatingAdmissionPolicyList|items 2 *#52|metadata 1 ?#1361
MutatingAdmissionPolicySpec|failurePolicy 5 ^s|matchConditions 6 *?#50|matchConstraints 2 ^#51|mutations 4 *?#58|paramKind 1 ^#60|reinvocationPolicy 7 ?s|variables 3 *?#71
Mutation|applyConfiguration 3 ^#46|jsonPatch 4 ^#49|patchType 2 s
NamedRuleWithOperations|resourceNames 1 *?s|ruleWithOperations 2 ~#29
ParamKind|apiVersion 1 ?s|kind 2 ?s
ParamRef|name 1 ?s|namespace 2 ?s|parameterNotFoundAction 4 ^s|selector 3 ^#1358
TypeChecking|expressionWarnings 1 *?#48
ValidatingAdmissionPolicy|metadata 1 ?#1364|spec 2 ?#68|status 3 ?#69
ValidatingAdmissionPolicyBinding|metadata 1 ?#1364|spec 2 ?#66
ValidatingAdmissionPolicyBindingList|items 2 *#64|metadata 1 ?#1361
ValidatingAdmissionPolicyBindingSpec|matchResources 3 ^#51|paramRef 2 ^#61|policyName 1 ?s|validationActions 4 *?s
ValidatingAdmissionPolicyList|items 2 *#63|metadata 1 ?#1361
ValidatingAdmissionPolicySpec|auditAnnotations 5 *?#47|failurePolicy 4 ^s|matchConditions 6 *?#50|matchConstraints 2 ^#51|paramKind 1 ^#60|validations 3 *?#70|variables 7 *?#71
ValidatingAdmissionPolicyStatus|conditions 3 *?#1346|observedGeneration 1 ?i|typeChecking 2 ^#62
Validation|expression 1 s|message 2 ?s|messageExpression 4 ?s|reason 3 ^s
Variable|expression 2 s|name 1 s
=admissionregistration.k8s.io/v1beta1
ApplyConfiguration|expression 1 ?s
AuditAnnotation|key 1 s|valueExpression 2 s
ExpressionWarning|fieldRef 2 s|warning 3 s
JSONPatch|expression 1 ?s
MatchCondition|expression 2 s|name 1 s
MatchResources|excludeResourceRules 4 *?#89|matchPolicy 7 ^s|namespaceSelector 1 ^#1358|objectSelector 2 ^#1358|resourceRules 3 *?#89
MutatingAdmissionPolicy|metadata 1 ?#1364|spec 2 ?#84
MutatingAdmissionPolicyBinding|metadata 1 ?#1364|spec 2 ?#82
MutatingAdmissionPolicyBindingList|items 2 *#80|metadata 1 ?#1361
MutatingAdmissionPolicyBindingSpec|matchResources 3 ^#78|paramRef 2 ^#91|policyName 1 ?s
MutatingAdmissionPolicyList|items 2 *#79|metadata 1 ?#1361
MutatingAdmissionPolicySpec|failurePolicy 5 ^s|matchConditions 6 *?#77|matchConstraints 2 ^#78|mutations 4 *?#88|paramKind 1 ^#90|reinvocationPolicy 7 ?s|variables 3 *?#105
MutatingWebhook|admissionReviewVersions 8 *?s|clientConfig 2 #106|failurePolicy 4 ^s|matchConditions 12 *?#77|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1358|objectSelector 11 ^#1358|reinvocationPolicy 10 ^s|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
MutatingWebhookConfiguration|webhooks 2 *?#85|metadata 1 ?#1364
MutatingWebhookConfigurationList|items 2 *#86|metadata 1 ?#1361
Mutation|applyConfiguration 3 ^#73|jsonPatch 4 ^#76|patchType 2 s
NamedRuleWithOperations|resourceNames 1 *?s|ruleWithOperations 2 ~#29
ParamKind|apiVersion 1 ?s|kind 2 ?s
ParamRef|name 1 ?s|namespace 2 ?s|parameterNotFoundAction 4 ^s|selector 3 ^#1358
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
TypeChecking|expressionWarnings 1 *?#75
ValidatingAdmissionPolicy|metadata 1 ?#1364|spec 2 ?#99|status 3 ?#100
ValidatingAdmissionPolicyBinding|metadata 1 ?#1364|spec 2 ?#97
ValidatingAdmissionPolicyBindingList|items 2 *#95|metadata 1 ?#1361
ValidatingAdmissionPolicyBindingSpec|matchResources 3 ^#78|paramRef 2 ^#91|policyName 1 ?s|validationActions 4 *?s
ValidatingAdmissionPolicyList|items 2 *#94|metadata 1 ?#1361
ValidatingAdmissionPolicySpec|auditAnnotations 5 *?#74|failurePolicy 4 ^s|matchConditions 6 *?#77|matchConstraints 2 ^#78|paramKind 1 ^#90|validations 3 *?#104|variables 7 *?#105
ValidatingAdmissionPolicyStatus|conditions 3 *?#1346|observedGeneration 1 ?i|typeChecking 2 ^#93
ValidatingWebhook|admissionReviewVersions 8 *?s|clientConfig 2 #106|failurePolicy 4 ^s|matchConditions 11 *?#77|matchPolicy 9 ^s|name 1 s|namespaceSelector 5 ^#1358|objectSelector 10 ^#1358|rules 3 *?#29|sideEffects 6 ^s|timeoutSeconds 7 ^i
ValidatingWebhookConfiguration|webhooks 2 *?#101|metadata 1 ?#1364
ValidatingWebhookConfigurationList|items 2 *#102|metadata 1 ?#1361
Validation|expression 1 s|message 2 ?s|messageExpression 4 ?s|reason 3 ^s
Variable|expression 2 s|name 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#92|url 3 ^s
=apidiscovery.k8s.io/v2
APIGroupDiscovery|metadata 1 ?#1364|versions 2 *?#112
APIGroupDiscoveryList|items 2 *#108|metadata 1 ?#1361
APIResourceDiscovery|categories 7 *?s|resource 1 s|responseKind 2 ^#1356|scope 3 s|shortNames 6 *?s|singularResource 4 s|subresources 8 *?#111|verbs 5 *s
APISubresourceDiscovery|acceptedTypes 3 *?#1356|responseKind 2 ^#1356|subresource 1 s|verbs 4 *s
APIVersionDiscovery|freshness 3 ?s|resources 2 *?#110|version 1 s
=apidiscovery.k8s.io/v2beta1
APIGroupDiscovery|metadata 1 ?#1364|versions 2 *?#118
APIGroupDiscoveryList|items 2 *#114|metadata 1 ?#1361
APIResourceDiscovery|categories 7 *?s|resource 1 s|responseKind 2 ^#1356|scope 3 s|shortNames 6 *?s|singularResource 4 s|subresources 8 *?#117|verbs 5 *s
APISubresourceDiscovery|acceptedTypes 3 *?#1356|responseKind 2 ^#1356|subresource 1 s|verbs 4 *s
APIVersionDiscovery|freshness 3 ?s|resources 2 *?#116|version 1 s
=internal.apiserver.k8s.io/v1alpha1
ServerStorageVersion|apiServerID 1 ?s|decodableVersions 3 *?s|encodingVersion 2 ?s|servedVersions 4 *?s
StorageVersion|metadata 1 ?#1364|spec 2 #124|status 3 #125
StorageVersionCondition|lastTransitionTime 4 ?t|message 6 ?s|observedGeneration 3 ?i|reason 5 s|status 2 s|type 1 s
StorageVersionList|items 2 *#121|metadata 1 ?#1361
StorageVersionSpec
StorageVersionStatus|commonEncodingVersion 2 ^s|conditions 3 *?#122|storageVersions 1 *?#120
=apps/v1
ControllerRevision|data 2 r|metadata 1 ?#1364|revision 3 i
ControllerRevisionList|items 2 *#127|metadata 1 ?#1361
DaemonSet|metadata 1 ?#1364|spec 2 ?#132|status 3 ?#133
DaemonSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DaemonSetList|items 2 *#129|metadata 1 ?#1361
DaemonSetSpec|minReadySeconds 4 ?i|revisionHistoryLimit 6 ^i|selector 1 ^#1358|template 2 #563|updateStrategy 3 ?#134
DaemonSetStatus|collisionCount 9 ^i|conditions 10 *?#130|currentNumberScheduled 1 i|desiredNumberScheduled 3 i|numberAvailable 7 ?i|numberMisscheduled 2 i|numberReady 4 i|numberUnavailable 8 ?i|observedGeneration 5 ?i|updatedNumberScheduled 6 ?i
DaemonSetUpdateStrategy|rollingUpdate 2 ^#146|type 1 ?s
Deployment|metadata 1 ?#1364|spec 2 ?#138|status 3 ?#139
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#135|metadata 1 ?#1361
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|selector 2 ^#1358|strategy 4 ?#140|template 3 #563
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#136|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#147|type 1 ?s
ReplicaSet|metadata 1 ?#1364|spec 2 ?#144|status 3 ?#145
ReplicaSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicaSetList|items 2 *#141|metadata 1 ?#1361
ReplicaSetSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ^#1358|template 3 ?#563
ReplicaSetStatus|availableReplicas 5 ?i|conditions 6 *?#142|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i|terminatingReplicas 7 ^i
RollingUpdateDaemonSet|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateStatefulSetStrategy|maxUnavailable 2 ^x|partition 1 ^i
StatefulSet|metadata 1 ?#1364|spec 2 ?#154|status 3 ?#155
StatefulSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
StatefulSetList|items 2 *#149|metadata 1 ?#1361
StatefulSetOrdinals|start 1 i
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted 1 ?s|whenScaled 2 ?s
StatefulSetSpec|minReadySeconds 9 ?i|ordinals 11 ^#152|persistentVolumeClaimRetentionPolicy 10 ^#153|podManagementPolicy 6 ?s|replicas 1 ^i|revisionHistoryLimit 8 ^i|selector 2 ^#1358|serviceName 5 s|template 3 #563|updateStrategy 7 ?#156|volumeClaimTemplates 4 *?#523
StatefulSetStatus|availableReplicas 11 i|collisionCount 9 ^i|conditions 10 *?#150|currentReplicas 4 ?i|currentRevision 6 ?s|observedGeneration 1 ?i|readyReplicas 3 ?i|replicas 2 i|updateRevision 7 ?s|updatedReplicas 5 ?i
StatefulSetUpdateStrategy|rollingUpdate 2 ^#148|type 1 ?s
=apps/v1beta1
ControllerRevision|data 2 r|metadata 1 ?#1364|revision 3 i
ControllerRevisionList|items 2 *#158|metadata 1 ?#1361
Deployment|metadata 1 ?#1364|spec 2 ?#164|status 3 ?#165
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#160|metadata 1 ?#1361
DeploymentRollback|name 1 s|rollbackTo 3 #167|updatedAnnotations 2 ?{}s
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|rollbackTo 8 ^#167|selector 2 ^#1358|strategy 4 ?#166|template 3 #563
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#161|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#168|type 1 ?s
RollbackConfig|revision 1 ?i
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateStatefulSetStrategy|maxUnavailable 2 ^x|partition 1 ^i
Scale|metadata 1 ?#1364|spec 2 ?#171|status 3 ?#172
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?{}s|targetSelector 3 ?s
StatefulSet|metadata 1 ?#1364|spec 2 ?#178|status 3 ?#179
StatefulSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
StatefulSetList|items 2 *#173|metadata 1 ?#1361
StatefulSetOrdinals|start 1 i
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted 1 ?s|whenScaled 2 ?s
StatefulSetSpec|minReadySeconds 9 ?i|ordinals 11 ^#176|persistentVolumeClaimRetentionPolicy 10 ^#177|podManagementPolicy 6 ?s|replicas 1 ^i|revisionHistoryLimit 8 ^i|selector 2 ^#1358|serviceName 5 s|template 3 #563|updateStrategy 7 ?#180|volumeClaimTemplates 4 *?#523
StatefulSetStatus|availableReplicas 11 i|collisionCount 9 ^i|conditions 10 *?#174|currentReplicas 4 ?i|currentRevision 6 ?s|observedGeneration 1 ^i|readyReplicas 3 ?i|replicas 2 i|updateRevision 7 ?s|updatedReplicas 5 ?i
StatefulSetUpdateStrategy|rollingUpdate 2 ^#169|type 1 ?s
=apps/v1beta2
ControllerRevision|data 2 r|metadata 1 ?#1364|revision 3 i
ControllerRevisionList|items 2 *#182|metadata 1 ?#1361
DaemonSet|metadata 1 ?#1364|spec 2 ?#187|status 3 ?#188
DaemonSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DaemonSetList|items 2 *#184|metadata 1 ?#1361
DaemonSetSpec|minReadySeconds 4 ?i|revisionHistoryLimit 6 ^i|selector 1 ^#1358|template 2 #563|updateStrategy 3 ?#189
DaemonSetStatus|collisionCount 9 ^i|conditions 10 *?#185|currentNumberScheduled 1 i|desiredNumberScheduled 3 i|numberAvailable 7 ?i|numberMisscheduled 2 i|numberReady 4 i|numberUnavailable 8 ?i|observedGeneration 5 ?i|updatedNumberScheduled 6 ?i
DaemonSetUpdateStrategy|rollingUpdate 2 ^#201|type 1 ?s
Deployment|metadata 1 ?#1364|spec 2 ?#193|status 3 ?#194
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#190|metadata 1 ?#1361
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|selector 2 ^#1358|strategy 4 ?#195|template 3 #563
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#191|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#202|type 1 ?s
ReplicaSet|metadata 1 ?#1364|spec 2 ?#199|status 3 ?#200
ReplicaSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicaSetList|items 2 *#196|metadata 1 ?#1361
ReplicaSetSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ^#1358|template 3 ?#563
ReplicaSetStatus|availableReplicas 5 ?i|conditions 6 *?#197|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i|terminatingReplicas 7 ^i
RollingUpdateDaemonSet|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateStatefulSetStrategy|maxUnavailable 2 ^x|partition 1 ^i
Scale|metadata 1 ?#1364|spec 2 ?#205|status 3 ?#206
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?{}s|targetSelector 3 ?s
StatefulSet|metadata 1 ?#1364|spec 2 ?#212|status 3 ?#213
StatefulSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
StatefulSetList|items 2 *#207|metadata 1 ?#1361
StatefulSetOrdinals|start 1 i
StatefulSetPersistentVolumeClaimRetentionPolicy|whenDeleted 1 ?s|whenScaled 2 ?s
StatefulSetSpec|minReadySeconds 9 ?i|ordinals 11 ^#210|persistentVolumeClaimRetentionPolicy 10 ^#211|podManagementPolicy 6 ?s|replicas 1 ^i|revisionHistoryLimit 8 ^i|selector 2 ^#1358|serviceName 5 s|template 3 #563|updateStrategy 7 ?#214|volumeClaimTemplates 4 *?#523
StatefulSetStatus|availableReplicas 11 i|collisionCount 9 ^i|conditions 10 *?#208|currentReplicas 4 ?i|currentRevision 6 ?s|observedGeneration 1 ?i|readyReplicas 3 ?i|replicas 2 i|updateRevision 7 ?s|updatedReplicas 5 ?i
StatefulSetUpdateStrategy|rollingUpdate 2 ^#203|type 1 ?s
=authentication.k8s.io/v1
AttestationValue|items 1 *s
BoundObjectReference|apiVersion 2 ?s|kind 1 ?s|name 3 ?s|uid 4 ?s
ExtraValue|items 1 *s
SelfSubjectReview|metadata 1 ?#1364|status 2 ?#220
SelfSubjectReviewStatus|userInfo 1 ?#227
TokenRequest|metadata 1 ?#1364|spec 2 #222|status 3 ?#223
TokenRequestSpec|attestations 5 ?{}#216|audiences 1 *s|boundObjectRef 3 ^#217|expirationSeconds 4 ^i
TokenRequestStatus|expirationTimestamp 2 t|token 1 s
TokenReview|metadata 1 ?#1364|spec 2 #225|status 3 ?#226
TokenReviewSpec|audiences 2 *?s|token 1 ?s
TokenReviewStatus|audiences 4 *?s|authenticated 1 ?b|error 3 ?s|user 2 ?#227
UserInfo|extra 4 ?{}#218|groups 3 *?s|uid 2 ?s|username 1 ?s
=authentication.k8s.io/v1alpha1
SelfSubjectReview|metadata 1 ?#1364|status 2 ?#230
SelfSubjectReviewStatus|userInfo 1 ?#227
=authentication.k8s.io/v1beta1
ExtraValue|items 1 *s
SelfSubjectReview|metadata 1 ?#1364|status 2 ?#234
SelfSubjectReviewStatus|userInfo 1 ?#227
TokenReview|metadata 1 ?#1364|spec 2 #236|status 3 ?#237
TokenReviewSpec|audiences 2 *?s|token 1 ?s
TokenReviewStatus|audiences 4 *?s|authenticated 1 ?b|error 3 ?s|user 2 ?#238
UserInfo|extra 4 ?{}#232|groups 3 *?s|uid 2 ?s|username 1 ?s
=authorization.k8s.io/v1
ExtraValue|items 1 *s
FieldSelectorAttributes|rawSelector 1 ?s|requirements 2 *?#1350
LabelSelectorAttributes|rawSelector 1 ?s|requirements 2 *?#1359
LocalSubjectAccessReview|metadata 1 ?#1364|spec 2 #253|status 3 ?#254
NonResourceAttributes|path 1 ?s|verb 2 ?s
NonResourceRule|nonResourceURLs 2 *?s|verbs 1 *s
ResourceAttributes|fieldSelector 8 ^#241|group 3 ?s|labelSelector 9 ^#242|name 7 ?s|namespace 1 ?s|resource 5 ?s|subresource 6 ?s|verb 2 ?s|version 4 ?s
ResourceRule|apiGroups 2 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
SelfSubjectAccessReview|metadata 1 ?#1364|spec 2 #249|status 3 ?#254
SelfSubjectAccessReviewSpec|nonResourceAttributes 2 ^#244|resourceAttributes 1 ^#246
SelfSubjectRulesReview|metadata 1 ?#1364|spec 2 #251|status 3 ?#255
SelfSubjectRulesReviewSpec|namespace 1 ?s
SubjectAccessReview|metadata 1 ?#1364|spec 2 #253|status 3 ?#254
SubjectAccessReviewSpec|extra 5 ?{}#240|groups 4 *?s|nonResourceAttributes 2 ^#244|resourceAttributes 1 ^#246|uid 6 ?s|user 3 ?s
SubjectAccessReviewStatus|allowed 1 b|denied 4 ?b|evaluationError 3 ?s|reason 2 ?s
SubjectRulesReviewStatus|evaluationError 4 ?s|incomplete 3 b|nonResourceRules 2 *#245|resourceRules 1 *#247
=authorization.k8s.io/v1beta1
ExtraValue|items 1 *s
LocalSubjectAccessReview|metadata 1 ?#1364|spec 2 #268|status 3 ?#269
NonResourceAttributes|path 1 ?s|verb 2 ?s
NonResourceRule|nonResourceURLs 2 *?s|verbs 1 *s
ResourceAttributes|fieldSelector 8 ^#241|group 3 ?s|labelSelector 9 ^#242|name 7 ?s|namespace 1 ?s|resource 5 ?s|subresource 6 ?s|verb 2 ?s|version 4 ?s
ResourceRule|apiGroups 2 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
SelfSubjectAccessReview|metadata 1 ?#1364|spec 2 #264|status 3 ?#269
SelfSubjectAccessReviewSpec|nonResourceAttributes 2 ^#259|resourceAttributes 1 ^#261
SelfSubjectRulesReview|metadata 1 ?#1364|spec 2 #266|status 3 ?#270
SelfSubjectRulesReviewSpec|namespace 1 ?s
SubjectAccessReview|metadata 1 ?#1364|spec 2 #268|status 3 ?#269
SubjectAccessReviewSpec|extra 5 ?{}#257|group 4 *?s|nonResourceAttributes 2 ^#259|resourceAttributes 1 ^#261|uid 6 ?s|user 3 ?s
SubjectAccessReviewStatus|allowed 1 b|denied 4 ?b|evaluationError 3 ?s|reason 2 ?s
SubjectRulesReviewStatus|evaluationError 4 ?s|incomplete 3 b|nonResourceRules 2 *#260|resourceRules 1 *#262
=autoscaling/v1
ContainerResourceMetricSource|container 5 s|name 1 s|targetAverageUtilization 2 ^i|targetAverageValue 3 ^q
ContainerResourceMetricStatus|container 4 s|currentAverageUtilization 2 ^i|currentAverageValue 3 q|name 1 s
CrossVersionObjectReference|apiVersion 3 ?s|kind 1 s|name 2 s
ExternalMetricSource|metricName 1 s|metricSelector 2 ^#1358|targetAverageValue 4 ^q|targetValue 3 ^q
ExternalMetricStatus|currentAverageValue 4 ^q|currentValue 3 q|metricName 1 s|metricSelector 2 ^#1358
HorizontalPodAutoscaler|metadata 1 ?#1364|spec 2 ?#280|status 3 ?#281
HorizontalPodAutoscalerCondition|lastTransitionTime 3 ?t|message 5 ?s|observedGeneration 6 ^i|reason 4 ?s|status 2 s|type 1 s
HorizontalPodAutoscalerList|items 2 *#277|metadata 1 ?#1361
HorizontalPodAutoscalerSpec|maxReplicas 3 i|minReplicas 2 ^i|scaleTargetRef 1 #274|targetCPUUtilizationPercentage 4 ^i
HorizontalPodAutoscalerStatus|currentCPUUtilizationPercentage 5 ^i|currentReplicas 3 i|desiredReplicas 4 i|lastScaleTime 2 ^t|observedGeneration 1 ^i
MetricSpec|containerResource 7 ^#272|external 5 ^#275|object 2 ^#284|pods 3 ^#286|resource 4 ^#288|type 1 s
MetricStatus|containerResource 7 ^#273|external 5 ^#276|object 2 ^#285|pods 3 ^#287|resource 4 ^#289|type 1 s
ObjectMetricSource|averageValue 5 ^q|metricName 2 s|selector 4 ^#1358|target 1 #274|targetValue 3 q
ObjectMetricStatus|averageValue 5 ^q|currentValue 3 q|metricName 2 s|selector 4 ^#1358|target 1 #274
PodsMetricSource|metricName 1 s|selector 3 ^#1358|targetAverageValue 2 q
PodsMetricStatus|currentAverageValue 2 q|metricName 1 s|selector 3 ^#1358
ResourceMetricSource|name 1 s|targetAverageUtilization 2 ^i|targetAverageValue 3 ^q
ResourceMetricStatus|currentAverageUtilization 2 ^i|currentAverageValue 3 q|name 1 s
Scale|metadata 1 ?#1364|spec 2 ?#291|status 3 ?#292
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?s
=autoscaling/v2
ContainerResourceMetricSource|container 3 s|name 1 s|target 2 #310
ContainerResourceMetricStatus|container 3 s|current 2 #311|name 1 s
CrossVersionObjectReference|apiVersion 3 ?s|kind 1 s|name 2 s
ExternalMetricSource|metric 1 #307|target 2 #310
ExternalMetricStatus|current 2 #311|metric 1 #307
HPAScalingPolicy|periodSeconds 3 i|type 1 s|value 2 i
HPAScalingRules|policies 2 *?#299|selectPolicy 1 ^s|stabilizationWindowSeconds 3 ^i|tolerance 4 ^q
HorizontalPodAutoscaler|metadata 1 ?#1364|spec 2 ?#305|status 3 ?#306
HorizontalPodAutoscalerBehavior|scaleDown 2 ^#300|scaleUp 1 ^#300
HorizontalPodAutoscalerCondition|lastTransitionTime 3 ?t|message 5 ?s|observedGeneration 6 ^i|reason 4 ?s|status 2 s|type 1 s
HorizontalPodAutoscalerList|items 2 *#301|metadata 1 ?#1361
HorizontalPodAutoscalerSpec|behavior 5 ^#302|maxReplicas 3 i|metrics 4 *?#308|minReplicas 2 ^i|scaleTargetRef 1 #296
HorizontalPodAutoscalerStatus|conditions 6 *?#303|currentMetrics 5 *#309|currentReplicas 3 ?i|desiredReplicas 4 i|lastScaleTime 2 ^t|observedGeneration 1 ^i
MetricIdentifier|name 1 s|selector 2 ^#1358
MetricSpec|containerResource 7 ^#294|external 5 ^#297|object 2 ^#312|pods 3 ^#314|resource 4 ^#316|type 1 s
MetricStatus|containerResource 7 ^#295|external 5 ^#298|object 2 ^#313|pods 3 ^#315|resource 4 ^#317|type 1 s
MetricTarget|averageUtilization 4 ^i|averageValue 3 ^q|type 1 s|value 2 ^q
MetricValueStatus|averageUtilization 3 ^i|averageValue 2 ^q|value 1 ^q
ObjectMetricSource|describedObject 1 #296|metric 3 #307|target 2 #310
ObjectMetricStatus|current 2 #311|describedObject 3 #296|metric 1 #307
PodsMetricSource|metric 1 #307|target 2 #310
PodsMetricStatus|current 2 #311|metric 1 #307
ResourceMetricSource|name 1 s|target 2 #310
ResourceMetricStatus|current 2 #311|name 1 s
=batch/v1
CronJob|metadata 1 ?#1364|spec 2 ?#321|status 3 ?#322
CronJobList|items 2 *#319|metadata 1 ?#1361
CronJobSpec|concurrencyPolicy 3 ?s|failedJobsHistoryLimit 7 ^i|jobTemplate 5 #329|schedule 1 s|startingDeadlineSeconds 2 ^i|successfulJobsHistoryLimit 6 ^i|suspend 4 ^b|timeZone 8 ^s
CronJobStatus|active 1 *?#521|lastScheduleTime 4 ^t|lastSuccessfulTime 5 ^t
Job|metadata 1 ?#1364|spec 2 ?#327|status 3 ?#328
JobCondition|lastProbeTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
JobList|items 2 *#323|metadata 1 ?#1361
JobSchedulingConfiguration|disruptionMode 3 ^#1175|resourceClaims 4 *?#1177|schedulingConstraints 2 ^#1178|schedulingPolicy 1 ^#1179
JobSpec|activeDeadlineSeconds 3 ^i|backoffLimit 7 ^i|backoffLimitPerIndex 12 ^i|completionMode 9 ^s|completions 2 ^i|managedBy 15 ^s|manualSelector 5 ^b|maxFailedIndexes 13 ^i|parallelism 1 ^i|podFailurePolicy 11 ^#330|podReplacementPolicy 14 ^s|scheduling 17 ^#326|selector 4 ^#1358|successPolicy 16 ^#334|suspend 10 ^b|template 6 #563|ttlSecondsAfterFinished 8 ^i
JobStatus|active 4 ?i|completedIndexes 7 ?s|completionTime 3 ^t|conditions 1 *?#324|failed 6 ?i|failedIndexes 10 ^s|ready 9 ^i|startTime 2 ^t|succeeded 5 ?i|terminating 11 ^i|uncountedTerminatedPods 8 ^#336
JobTemplateSpec|metadata 1 ?#1364|spec 2 ?#327
PodFailurePolicy|rules 1 *#333
PodFailurePolicyOnExitCodesRequirement|containerName 1 ^s|operator 2 s|values 3 *i
PodFailurePolicyOnPodConditionsPattern|status 2 s|type 1 s
PodFailurePolicyRule|action 1 s|onExitCodes 2 ^#331|onPodConditions 3 *?#332
SuccessPolicy|rules 1 *#335
SuccessPolicyRule|succeededCount 2 ^i|succeededIndexes 1 ^s
UncountedTerminatedPods|failed 2 *?s|succeeded 1 *?s
=batch/v1beta1
CronJob|metadata 1 ?#1364|spec 2 ?#340|status 3 ?#341
CronJobList|items 2 *#338|metadata 1 ?#1361
CronJobSpec|concurrencyPolicy 3 ?s|failedJobsHistoryLimit 7 ^i|jobTemplate 5 #342|schedule 1 s|startingDeadlineSeconds 2 ^i|successfulJobsHistoryLimit 6 ^i|suspend 4 ^b|timeZone 8 ^s
CronJobStatus|active 1 *?#521|lastScheduleTime 4 ^t|lastSuccessfulTime 5 ^t
JobTemplateSpec|metadata 1 ?#1364|spec 2 ?#327
=certificates.k8s.io/v1
CertificateSigningRequest|metadata 1 ?#1364|spec 2 #347|status 3 ?#348
CertificateSigningRequestCondition|lastTransitionTime 5 ?t|lastUpdateTime 4 ?t|message 3 ?s|reason 2 ?s|status 6 s|type 1 s
CertificateSigningRequestList|items 2 *#344|metadata 1 ?#1361
CertificateSigningRequestSpec|expirationSeconds 8 ^i|extra 6 ?{}#352|groups 4 *?s|request 1 y|signerName 7 s|uid 3 ?s|usages 5 *?s|username 2 ?s
CertificateSigningRequestStatus|certificate 2 ?y|conditions 1 *?#345
ClusterTrustBundle|metadata 1 ?#1364|spec 2 #351
ClusterTrustBundleList|items 2 *#349|metadata 1 ?#1361
ClusterTrustBundleSpec|signerName 1 ?s|trustBundle 2 s
ExtraValue|items 1 *s
PodCertificateRequest|metadata 1 ?#1364|spec 2 #355|status 3 ?#356
PodCertificateRequestList|items 2 *#353|metadata 1 ?#1361
PodCertificateRequestSpec|maxExpirationSeconds 8 ^i|nodeName 6 s|nodeUID 7 s|podName 2 s|podUID 3 s|serviceAccountName 4 s|serviceAccountUID 5 s|signerName 1 s|stubPKCS10Request 12 y|unverifiedUserAnnotations 11 ?{}s
PodCertificateRequestStatus|beginRefreshAt 5 ^t|certificateChain 2 ?s|conditions 1 *?#1346|notAfter 6 ^t|notBefore 4 ^t
=certificates.k8s.io/v1alpha1
ClusterTrustBundle|metadata 1 ?#1364|spec 2 #360
ClusterTrustBundleList|items 2 *#358|metadata 1 ?#1361
ClusterTrustBundleSpec|signerName 1 ?s|trustBundle 2 s
PodCertificateRequest|metadata 1 ?#1364|spec 2 #363|status 3 ?#364
PodCertificateRequestList|items 2 *#361|metadata 1 ?#1361
PodCertificateRequestSpec|maxExpirationSeconds 8 ^i|nodeName 6 s|nodeUID 7 s|pkixPublicKey 9 y|podName 2 s|podUID 3 s|proofOfPossession 10 y|serviceAccountName 4 s|serviceAccountUID 5 s|signerName 1 s|stubPKCS10Request 12 y|unverifiedUserAnnotations 11 ?{}s
PodCertificateRequestStatus|beginRefreshAt 5 ^t|certificateChain 2 ?s|conditions 1 *?#1346|notAfter 6 ^t|notBefore 4 ^t
=certificates.k8s.io/v1beta1
CertificateSigningRequest|metadata 1 ?#1364|spec 2 #369|status 3 ?#370
CertificateSigningRequestCondition|lastTransitionTime 5 ?t|lastUpdateTime 4 ?t|message 3 ?s|reason 2 ?s|status 6 s|type 1 s
CertificateSigningRequestList|items 2 *#366|metadata 1 ?#1361
CertificateSigningRequestSpec|expirationSeconds 8 ^i|extra 6 ?{}#374|groups 4 *?s|request 1 y|signerName 7 ^s|uid 3 ?s|usages 5 *?s|username 2 ?s
CertificateSigningRequestStatus|certificate 2 ?y|conditions 1 *?#367
ClusterTrustBundle|metadata 1 ?#1364|spec 2 #373
ClusterTrustBundleList|items 2 *#371|metadata 1 ?#1361
ClusterTrustBundleSpec|signerName 1 ?s|trustBundle 2 s
ExtraValue|items 1 *s
PodCertificateRequest|metadata 1 ?#1364|spec 2 #377|status 3 ?#378
PodCertificateRequestList|items 2 *#375|metadata 1 ?#1361
PodCertificateRequestSpec|maxExpirationSeconds 8 ^i|nodeName 6 s|nodeUID 7 s|pkixPublicKey 9 y|podName 2 s|podUID 3 s|proofOfPossession 10 y|serviceAccountName 4 s|serviceAccountUID 5 s|signerName 1 s|stubPKCS10Request 12 y|unverifiedUserAnnotations 11 ?{}s
PodCertificateRequestStatus|beginRefreshAt 5 ^t|certificateChain 2 ?s|conditions 1 *?#1346|notAfter 6 ^t|notBefore 4 ^t
=coordination.k8s.io/v1
Lease|metadata 1 ?#1364|spec 2 ?#382
LeaseList|items 2 *#380|metadata 1 ?#1361
LeaseSpec|acquireTime 3 ^m|holderIdentity 1 ^s|leaseDurationSeconds 2 ^i|leaseTransitions 5 ^i|preferredHolder 7 ^s|renewTime 4 ^m|strategy 6 ^s
=coordination.k8s.io/v1alpha2
LeaseCandidate|metadata 1 ?#1364|spec 2 ?#386
LeaseCandidateList|items 2 *#384|metadata 1 ?#1361
LeaseCandidateSpec|binaryVersion 4 s|emulationVersion 5 ?s|leaseName 1 s|pingTime 2 ^m|renewTime 3 ^m|strategy 6 ?s
=coordination.k8s.io/v1beta1
Lease|metadata 1 ?#1364|spec 2 ?#393
LeaseCandidate|metadata 1 ?#1364|spec 2 ?#391
LeaseCandidateList|items 2 *#389|metadata 1 ?#1361
LeaseCandidateSpec|binaryVersion 4 s|emulationVersion 5 ?s|leaseName 1 s|pingTime 2 ^m|renewTime 3 ^m|strategy 6 ?s
LeaseList|items 2 *#388|metadata 1 ?#1361
LeaseSpec|acquireTime 3 ^m|holderIdentity 1 ^s|leaseDurationSeconds 2 ^i|leaseTransitions 5 ^i|preferredHolder 7 ^s|renewTime 4 ^m|strategy 6 ^s
=/v1
AWSElasticBlockStoreVolumeSource|fsType 2 ?s|partition 3 ?i|readOnly 4 ?b|volumeID 1 s
Affinity|nodeAffinity 1 ^#499|podAffinity 2 ^#536|podAntiAffinity 3 ^#538
AppArmorProfile|localhostProfile 2 ^s|type 1 s
AttachedVolume|devicePath 2 s|name 1 s
AvoidPods|preferAvoidPods 1 *?#568
AzureDiskVolumeSource|cachingMode 3 ^s|diskName 1 s|diskURI 2 s|fsType 4 ^s|kind 6 ^s|readOnly 5 ^b
AzureFilePersistentVolumeSource|readOnly 3 ?b|secretName 1 s|secretNamespace 4 ^s|shareName 2 s
AzureFileVolumeSource|readOnly 3 ?b|secretName 1 s|shareName 2 s
Binding|metadata 1 ?#1364|target 2 #521
CSIPersistentVolumeSource|controllerExpandSecretRef 9 ^#602|controllerPublishSecretRef 6 ^#602|driver 1 s|fsType 4 ?s|nodeExpandSecretRef 10 ^#602|nodePublishSecretRef 8 ^#602|nodeStageSecretRef 7 ^#602|readOnly 3 ?b|volumeAttributes 5 ?{}s|volumeHandle 2 s
CSIVolumeSource|driver 1 s|fsType 3 ^s|nodePublishSecretRef 5 ^#488|readOnly 2 ^b|volumeAttributes 4 ?{}s
Capabilities|add 1 *?s|drop 2 *?s
CephFSPersistentVolumeSource|monitors 1 *s|path 2 ?s|readOnly 6 ?b|secretFile 4 ?s|secretRef 5 ^#602|user 3 ?s
CephFSVolumeSource|monitors 1 *s|path 2 ?s|readOnly 6 ?b|secretFile 4 ?s|secretRef 5 ^#488|user 3 ?s
CinderPersistentVolumeSource|fsType 2 ?s|readOnly 3 ?b|secretRef 4 ^#602|volumeID 1 s
CinderVolumeSource|fsType 2 ?s|readOnly 3 ?b|secretRef 4 ^#488|volumeID 1 s
ClientIPConfig|timeoutSeconds 1 ^i
ClusterTrustBundleProjection|labelSelector 3 ^#1358|name 1 ^s|optional 5 ^b|path 4 s|signerName 2 ^s|user 6 ^i
ComponentCondition|error 4 ?s|message 3 ?s|status 2 s|type 1 s
ComponentStatus|conditions 2 *?#413|metadata 1 ?#1364
ComponentStatusList|items 2 *#414|metadata 1 ?#1361
ConfigMap|binaryData 3 ?{}y|data 2 ?{}s|immutable 4 ^b|metadata 1 ?#1364
ConfigMapEnvSource|localObjectReference 1 ~#488|optional 2 ^b
ConfigMapKeySelector|key 2 s|localObjectReference 1 ~#488|optional 3 ^b
ConfigMapList|items 2 *#416|metadata 1 ?#1361
ConfigMapNodeConfigSource|kubeletConfigKey 5 s|name 2 s|namespace 1 s|resourceVersion 4 ?s|uid 3 ?s
ConfigMapProjection|items 2 *?#477|localObjectReference 1 ~#488|optional 4 ^b
ConfigMapVolumeSource|defaultMode 3 ^i|defaultUser 5 ^i|items 2 *?#477|localObjectReference 1 ~#488|optional 4 ^b
Container|args 4 *?s|command 3 *?s|env 7 *?#447|envFrom 19 *?#446|image 2 ?s|imagePullPolicy 14 ?s|lifecycle 12 ^#478|livenessProbe 10 ^#570|name 1 s|ports 6 *?#426|readinessProbe 11 ^#570|resizePolicy 23 *?#427|resources 8 ?#589|restartPolicy 24 ^s|restartPolicyRules 25 *?#428|securityContext 15 ^#604|startupProbe 22 ^#570|stdin 16 ?b|stdinOnce 17 ?b|terminationMessagePath 13 ?s|terminationMessagePolicy 20 ?s|tty 18 ?b|volumeDevices 21 *?#629|volumeMounts 9 *?#632|workingDir 5 ?s
ContainerExtendedResourceRequest|containerName 1 s|requestName 3 s|resourceName 2 s
ContainerImage|names 1 *s|sizeBytes 2 ?i
ContainerPort|containerPort 3 i|hostIP 5 ?s|hostPort 2 ?i|name 1 ?s|protocol 4 ?s
ContainerResizePolicy|resourceName 1 s|restartPolicy 2 s
ContainerRestartRule|action 1 ?s|exitCodes 2 ^#429
ContainerRestartRuleOnExitCodes|operator 1 ?s|values 2 *?i
ContainerState|running 2 ^#431|terminated 3 ^#432|waiting 1 ^#433
ContainerStateRunning|startedAt 1 ?t
ContainerStateTerminated|containerID 7 ?s|exitCode 1 i|finishedAt 6 ?t|message 4 ?s|reason 3 ?s|signal 2 ?i|startedAt 5 ?t
ContainerStateWaiting|message 2 ?s|reason 1 ?s
ContainerStatus|allocatedResources 10 ?{}q|allocatedResourcesStatus 14 *?#590|containerID 8 ?s|image 6 s|imageID 7 s|lastState 3 ?#430|name 1 s|ready 4 b|resources 11 ^#589|restartCount 5 i|started 9 ^b|state 2 ?#430|stopSignal 15 ^s|user 13 ^#435|volumeMounts 12 *?#633
ContainerUser|linux 1 ^#484
DaemonEndpoint|Port 1 i
DownwardAPIProjection|items 1 *?#438
DownwardAPIVolumeFile|fieldRef 2 ^#520|mode 4 ^i|path 1 s|resourceFieldRef 3 ^#583|user 5 ^i
DownwardAPIVolumeSource|defaultMode 2 ^i|defaultUser 3 ^i|items 1 *?#438
EmptyDirVolumeSource|medium 1 ?s|mode 3 ^i|sizeLimit 2 ^q
EndpointAddress|hostname 3 ?s|ip 1 s|nodeName 4 ^s|targetRef 2 ^#521
EndpointPort|appProtocol 4 ^s|name 1 ?s|port 2 i|protocol 3 ?s
EndpointSubset|addresses 1 *?#441|notReadyAddresses 2 *?#441|ports 3 *?#442
Endpoints|metadata 1 ?#1364|subsets 2 *?#443
EndpointsList|items 2 *#444|metadata 1 ?#1361
EnvFromSource|configMapRef 2 ^#417|prefix 1 ?s|secretRef 3 ^#598
EnvVar|name 1 s|value 2 ?s|valueFrom 3 ^#448
EnvVarSource|configMapKeyRef 3 ^#418|fieldRef 1 ^#520|fileKeyRef 5 ^#459|resourceFieldRef 2 ^#583|secretKeyRef 4 ^#599
EphemeralContainer|ephemeralContainerCommon 1 ~#450|targetContainerName 2 ?s
EphemeralContainerCommon|args 4 *?s|command 3 *?s|env 7 *?#447|envFrom 19 *?#446|image 2 ?s|imagePullPolicy 14 ?s|lifecycle 12 ^#478|livenessProbe 10 ^#570|name 1 s|ports 6 *?#426|readinessProbe 11 ^#570|resizePolicy 23 *?#427|resources 8 ?#589|restartPolicy 24 ^s|restartPolicyRules 25 *?#428|securityContext 15 ^#604|startupProbe 22 ^#570|stdin 16 ?b|stdinOnce 17 ?b|terminationMessagePath 13 ?s|terminationMessagePolicy 20 ?s|tty 18 ?b|volumeDevices 21 *?#629|volumeMounts 9 *?#632|workingDir 5 ?s
EphemeralVolumeSource|volumeClaimTemplate 1 ^#528
Event|action 12 ?s|count 8 ?i|eventTime 10 ?m|firstTimestamp 6 ?t|involvedObject 2 #521|lastTimestamp 7 ?t|message 4 ?s|metadata 1 #1364|reason 3 ?s|related 13 ^#521|reportingComponent 14 s|reportingInstance 15 s|series 11 ^#454|source 5 ?#455|type 9 ?s
EventList|items 2 *#452|metadata 1 ?#1361
EventSeries|count 1 ?i|lastObservedTime 2 ?m
EventSource|component 1 ?s|host 2 ?s
EvictionResponder|name 1 s|priority 2 ^i
ExecAction|command 1 *?s
FCVolumeSource|fsType 3 ?s|lun 2 ^i|readOnly 4 ?b|targetWWNs 1 *?s|wwids 5 *?s
FileKeySelector|key 3 s|optional 4 ^b|path 2 s|volumeName 1 s
FlexPersistentVolumeSource|driver 1 s|fsType 2 ?s|options 5 ?{}s|readOnly 4 ?b|secretRef 3 ^#602
FlexVolumeSource|driver 1 s|fsType 2 ?s|options 5 ?{}s|readOnly 4 ?b|secretRef 3 ^#488
FlockerVolumeSource|datasetName 1 ?s|datasetUUID 2 ?s
GCEPersistentDiskVolumeSource|fsType 2 ?s|partition 3 ?i|pdName 1 s|readOnly 4 ?b
GRPCAction|mode 3 ^s|port 1 i|service 2 ^s
GitRepoVolumeSource|directory 3 ?s|repository 1 s|revision 2 ?s
GlusterfsPersistentVolumeSource|endpoints 1 s|endpointsNamespace 4 ^s|path 2 s|readOnly 3 ?b
GlusterfsVolumeSource|endpoints 1 s|path 2 s|readOnly 3 ?b
HTTPGetAction|host 3 ?s|httpHeaders 5 *?#469|path 1 ?s|port 2 x|protocol 6 ^s|scheme 4 ?s
HTTPHeader|name 1 s|value 2 s
HostAlias|hostnames 2 *?s|ip 1 s
HostIP|ip 1 s
HostPathVolumeSource|path 1 s|type 2 ^s
ISCSIPersistentVolumeSource|chapAuthDiscovery 8 ?b|chapAuthSession 11 ?b|fsType 5 ?s|initiatorName 12 ^s|iqn 2 s|iscsiInterface 4 ?s|lun 3 i|portals 7 *?s|readOnly 6 ?b|secretRef 10 ^#602|targetPortal 1 s
ISCSIVolumeSource|chapAuthDiscovery 8 ?b|chapAuthSession 11 ?b|fsType 5 ?s|initiatorName 12 ^s|iqn 2 s|iscsiInterface 4 ?s|lun 3 i|portals 7 *?s|readOnly 6 ?b|secretRef 10 ^#488|targetPortal 1 s
ImageVolumeSource|pullPolicy 2 ?s|reference 1 ?s
ImageVolumeStatus|imageRef 1 ?s
KeyToPath|key 1 s|mode 3 ^i|path 2 s|user 4 ^i
Lifecycle|postStart 1 ^#479|preStop 2 ^#479|stopSignal 3 ^s
LifecycleHandler|exec 1 ^#457|httpGet 2 ^#468|sleep 4 ^#616|tcpSocket 3 ^#620
LimitRange|metadata 1 ?#1364|spec 2 ?#483
LimitRangeItem|default 4 ?{}q|defaultRequest 5 ?{}q|max 2 ?{}q|maxLimitRequestRatio 6 ?{}q|min 3 ?{}q|type 1 s
LimitRangeList|items 2 *#480|metadata 1 ?#1361
LimitRangeSpec|limits 1 *#481
LinuxContainerUser|gid 2 i|supplementalGroups 3 *?i|uid 1 i
List|items 2 *r|metadata 1 #1361
LoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ipMode 3 ^s|ports 4 *?#565
LoadBalancerStatus|ingress 1 *?#486
LocalObjectReference|name 1 ?s
LocalVolumeSource|fsType 2 ^s|path 1 s
ModifyVolumeStatus|status 2 s|targetVolumeAttributesClassName 1 ?s
NFSVolumeSource|path 2 s|readOnly 3 ?b|server 1 s
Namespace|metadata 1 ?#1364|spec 2 ?#495|status 3 ?#496
NamespaceCondition|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
NamespaceList|items 2 *#492|metadata 1 ?#1361
NamespaceSpec|finalizers 1 *?s
NamespaceStatus|conditions 2 *?#493|phase 1 ?s
Node|metadata 1 ?#1364|spec 2 ?#516|status 3 ?#517
NodeAddress|address 2 s|type 1 s
NodeAffinity|preferredDuringSchedulingIgnoredDuringExecution 2 *?#569|requiredDuringSchedulingIgnoredDuringExecution 1 ^#513
NodeAllocatableMappedResources|name 1 s|quantity 2 ^q
NodeAllocatableOverheadResources|name 1 s|perContainer 3 ^q|perPod 2 ^q
NodeAllocatableResourceClaimStatus|containers 2 *?s|mapping 4 *?#500|overhead 5 *?#501|resourceClaimName 1 s
NodeCondition|lastHeartbeatTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
NodeConfigSource|configMap 2 ^#420
NodeConfigStatus|active 2 ^#504|assigned 1 ^#504|error 4 ?s|lastKnownGood 3 ^#504
NodeDaemonEndpoints|kubeletEndpoint 1 ?#436
NodeFeatures|supplementalGroupsPolicy 1 ^b
NodeList|items 2 *#497|metadata 1 ?#1361
NodePodPreemptionPolicy|disableResizePreemption 1 *?s
NodeProxyOptions|path 1 ?s
NodeRuntimeHandler|features 2 ^#512|name 1 s
NodeRuntimeHandlerFeatures|recursiveReadOnlyMounts 1 ^b|userNamespaces 2 ^b
NodeSelector|nodeSelectorTerms 1 *#515
NodeSelectorRequirement|key 1 s|operator 2 s|values 3 *?s
NodeSelectorTerm|matchExpressions 1 *?#514|matchFields 2 *?#514
NodeSpec|configSource 6 ^#504|externalID 2 ?s|podCIDR 1 ?s|podCIDRs 7 *?s|podPreemptionPolicy 8 ^#509|providerID 3 ?s|taints 5 *?#621|unschedulable 4 ?b
NodeStatus|addresses 5 *?#498|allocatable 2 ?{}q|capacity 1 ?{}q|conditions 4 *?#503|config 11 ^#505|daemonEndpoints 6 ?#506|declaredFeatures 14 *?s|features 13 ^#507|images 8 *?#425|nodeInfo 7 ?#519|phase 3 ?s|runtimeHandlers 12 *?#511|volumesAttached 10 *?#398|volumesInUse 9 *?s
NodeSwapStatus|capacity 1 ^i
NodeSystemInfo|architecture 10 s|bootID 3 s|containerRuntimeVersion 6 s|kernelVersion 4 s|kubeProxyVersion 8 s|kubeletVersion 7 s|machineID 1 s|operatingSystem 9 s|osImage 5 s|runningInUserNamespace 12 ^b|swap 11 ^#518|systemUUID 2 s
ObjectFieldSelector|apiVersion 1 ?s|fieldPath 2 s
ObjectReference|apiVersion 5 ?s|fieldPath 7 ?s|kind 1 ?s|name 3 ?s|namespace 2 ?s|resourceVersion 6 ?s|uid 4 ?s
PersistentVolume|metadata 1 ?#1364|spec 2 ?#532|status 3 ?#533
PersistentVolumeClaim|metadata 1 ?#1364|spec 2 ?#526|status 3 ?#527
PersistentVolumeClaimCondition|lastProbeTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|reason 5 ?s|status 2 s|type 1 s
PersistentVolumeClaimList|items 2 *#523|metadata 1 ?#1361
PersistentVolumeClaimSpec|accessModes 1 *?s|dataSource 7 ^#626|dataSourceRef 8 ^#627|resources 2 ?#636|selector 4 ^#1358|storageClassName 5 ^s|volumeAttributesClassName 9 ^s|volumeMode 6 ^s|volumeName 3 ?s
PersistentVolumeClaimStatus|accessModes 2 *?s|allocatedResourceStatuses 7 ?{}s|allocatedResources 5 ?{}q|capacity 3 ?{}q|conditions 4 *?#524|currentVolumeAttributesClassName 8 ^s|healthStatus 10 ^#631|modifyVolumeStatus 9 ^#490|phase 1 ?s
PersistentVolumeClaimTemplate|metadata 1 ?#1364|spec 2 #526
PersistentVolumeClaimVolumeSource|claimName 1 s|readOnly 2 ?b
PersistentVolumeList|items 2 *#522|metadata 1 ?#1361
PersistentVolumeSource|awsElasticBlockStore 2 ^#395|azureDisk 16 ^#400|azureFile 13 ^#401|cephfs 9 ^#407|cinder 8 ^#409|csi 22 ^#404|fc 10 ^#458|flexVolume 12 ^#460|flocker 11 ^#462|gcePersistentDisk 1 ^#463|glusterfs 4 ^#466|hostPath 3 ^#472|iscsi 7 ^#473|local 20 ^#489|nfs 5 ^#491|photonPersistentDisk 17 ^#534|portworxVolume 18 ^#566|quobyte 15 ^#573|rbd 6 ^#574|scaleIO 19 ^#592|storageos 21 ^#617|vsphereVolume 14 ^#639
PersistentVolumeSpec|accessModes 3 *?s|capacity 1 ?{}q|claimRef 4 ^#521|mountOptions 7 *?s|nodeAffinity 9 ^#634|persistentVolumeReclaimPolicy 5 ?s|persistentVolumeSource 2 ~#531|storageClassName 6 ?s|volumeAttributesClassName 10 ^s|volumeMode 8 ^s
PersistentVolumeStatus|lastPhaseTransitionTime 4 ^t|message 2 ?s|phase 1 ?s|reason 3 ?s
PhotonPersistentDiskVolumeSource|fsType 2 ?s|pdID 1 s
Pod|metadata 1 ?#1364|spec 2 ?#559|status 3 ?#560
PodAffinity|preferredDuringSchedulingIgnoredDuringExecution 2 *?#640|requiredDuringSchedulingIgnoredDuringExecution 1 *?#537
PodAffinityTerm|labelSelector 1 ^#1358|matchLabelKeys 5 *?s|mismatchLabelKeys 6 *?s|namespaceSelector 4 ^#1358|namespaces 2 *?s|topologyKey 3 s
PodAntiAffinity|preferredDuringSchedulingIgnoredDuringExecution 2 *?#640|requiredDuringSchedulingIgnoredDuringExecution 1 *?#537
PodAttachOptions|container 5 ?s|stderr 3 ?b|stdin 1 ?b|stdout 2 ?b|tty 4 ?b
PodCertificateProjection|certificateChainPath 6 ?s|credentialBundlePath 4 ?s|keyPath 5 ?s|keyType 2 ?s|maxExpirationSeconds 3 ^i|signerName 1 ?s|user 8 ^i|userAnnotations 7 ?{}s
PodCondition|lastProbeTime 3 ?t|lastTransitionTime 4 ?t|message 6 ?s|observedGeneration 7 ?i|reason 5 ?s|status 2 s|type 1 s
PodDNSConfig|nameservers 1 *?s|options 3 *?#543|searches 2 *?s
PodDNSConfigOption|name 1 ?s|value 2 ^s
PodExecOptions|command 6 *s|container 5 ?s|stderr 3 ?b|stdin 1 ?b|stdout 2 ?b|tty 4 ?b
PodExtendedResourceClaimStatus|requestMappings 1 *#424|resourceClaimName 2 s
PodIP|ip 1 s
PodList|items 2 *#535|metadata 1 ?#1361
PodLogOptions|container 1 ?s|follow 2 ?b|insecureSkipTLSVerifyBackend 9 ?b|limitBytes 8 ^i|previous 3 ?b|sinceSeconds 4 ^i|sinceTime 5 ^t|stream 10 ^s|tailLines 7 ^i|timestamps 6 ?b
PodOS|name 1 s
PodPortForwardOptions|ports 1 *?i
PodProxyOptions|path 1 ?s
PodReadinessGate|conditionType 1 s
PodResourceClaim|name 1 s|resourceClaimName 3 ^s|resourceClaimTemplateName 4 ^s
PodResourceClaimStatus|name 1 s|resourceClaimName 2 ^s
PodSchedulingGate|name 1 s
PodSchedulingGroup|podGroupName 1 ^s
PodSecurityContext|appArmorProfile 11 ^#397|fsGroup 5 ^i|fsGroupChangePolicy 9 ^s|runAsGroup 6 ^i|runAsNonRoot 3 ^b|runAsUser 2 ^i|seLinuxChangePolicy 13 ^s|seLinuxOptions 1 ^#591|seccompProfile 10 ^#596|supplementalGroups 4 *?i|supplementalGroupsPolicy 12 ^s|sysctls 7 *?#619|windowsOptions 8 ^#641
PodSignature|podController 1 ^#1365
PodSpec|activeDeadlineSeconds 5 ^i|affinity 18 ^#396|automountServiceAccountToken 21 ^b|containers 2 *#423|dnsConfig 26 ^#542|dnsPolicy 6 ?s|enableServiceLinks 30 ^b|ephemeralContainers 34 *?#449|evictionResponders 44 *?#456|hostAliases 23 *?#470|hostIPC 13 ?b|hostNetwork 11 ?b|hostPID 12 ?b|hostUsers 37 ^b|hostname 16 ?s|hostnameOverride 41 ^s|imagePullSecrets 15 *?#488|initContainers 20 *?#423|nodeName 10 ?s|nodeSelector 7 ?{}s|os 36 ^#549|overhead 32 ?{}q|preemptionPolicy 31 ^s|priority 25 ^i|priorityClassName 24 ?s|readinessGates 28 *?#552|resourceClaims 39 *?#553|resources 40 ^#589|restartPolicy 3 ?s|runtimeClassName 29 ^s|schedulerName 19 ?s|schedulingGates 38 *?#555|schedulingGroup 43 ^#556|securityContext 14 ^#557|serviceAccount 9 ?s|serviceAccountName 8 ?s|setHostnameAsFQDN 35 ^b|shareProcessNamespace 27 ^b|subdomain 17 ?s|terminationGracePeriodSeconds 4 ^i|tolerations 22 *?#622|topologySpreadConstraints 33 *?#625|volumes 1 *?#628|workloadRef 42 ^#642
PodStatus|allocatedResources 19 ?{}q|conditions 2 *?#541|containerStatuses 8 *?#434|ephemeralContainerStatuses 13 *?#434|extendedResourceClaimStatus 18 ^#545|hostIP 5 ?s|hostIPs 16 *?#471|initContainerStatuses 10 *?#434|message 3 ?s|nodeAllocatableResourceClaimStatuses 21 *?#502|nominatedNodeName 11 ?s|observedGeneration 17 ?i|phase 1 ?s|podIP 6 ?s|podIPs 12 *?#546|qosClass 9 ?s|reason 4 ?s|resize 14 ?s|resourceClaimStatuses 15 *?#554|resources 20 ^#589|startTime 7 ^t|volumeHealth 22 *?#564
PodTemplate|metadata 1 ?#1364|template 2 ?#563
PodTemplateList|items 2 *#561|metadata 1 ?#1361
PodTemplateSpec|metadata 1 ?#1364|spec 2 ?#559
PodVolumeHealth|healthConditions 2 *?#630|lastTransitionTime 3 ?t|name 1 s
PortStatus|error 3 ^s|port 1 i|protocol 2 s
PortworxVolumeSource|fsType 2 ?s|readOnly 3 ?b|volumeID 1 s
Preconditions|uid 1 ^s
PreferAvoidPodsEntry|evictionTime 2 ?t|message 4 ?s|podSignature 1 #558|reason 3 ?s
PreferredSchedulingTerm|preference 2 #515|weight 1 i
Probe|failureThreshold 6 ?i|handler 1 ~#571|initialDelaySeconds 2 ?i|periodSeconds 4 ?i|successThreshold 5 ?i|terminationGracePeriodSeconds 7 ^i|timeoutSeconds 3 ?i
ProbeHandler|exec 1 ^#457|grpc 4 ^#464|httpGet 2 ^#468|tcpSocket 3 ^#620
ProjectedVolumeSource|defaultMode 2 ^i|defaultUser 3 ^i|sources 1 *#635
QuobyteVolumeSource|group 5 ?s|readOnly 3 ?b|registry 1 s|tenant 6 ?s|user 4 ?s|volume 2 s
RBDPersistentVolumeSource|fsType 3 ?s|image 2 s|keyring 6 ?s|monitors 1 *s|pool 4 ?s|readOnly 8 ?b|secretRef 7 ^#602|user 5 ?s
RBDVolumeSource|fsType 3 ?s|image 2 s|keyring 6 ?s|monitors 1 *s|pool 4 ?s|readOnly 8 ?b|secretRef 7 ^#488|user 5 ?s
RangeAllocation|data 3 y|metadata 1 ?#1364|range 2 s
ReplicationController|metadata 1 ?#1364|spec 2 ?#580|status 3 ?#581
ReplicationControllerCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicationControllerList|items 2 *#577|metadata 1 ?#1361
ReplicationControllerSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ?{}s|template 3 ^#563
ReplicationControllerStatus|availableReplicas 5 ?i|conditions 6 *?#578|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i
ResourceClaim|name 1 s|request 2 ?s
ResourceFieldSelector|containerName 1 ?s|divisor 3 ?q|resource 2 s
ResourceHealth|health 2 ?s|message 6 ^s|resourceID 1 s
ResourceQuota|metadata 1 ?#1364|spec 2 ?#587|status 3 ?#588
ResourceQuotaList|items 2 *#585|metadata 1 ?#1361
ResourceQuotaSpec|hard 1 ?{}q|scopeSelector 3 ^#594|scopes 2 *?s
ResourceQuotaStatus|hard 1 ?{}q|used 2 ?{}q
ResourceRequirements|claims 3 *?#582|limits 1 ?{}q|requests 2 ?{}q
ResourceStatus|name 1 s|resources 2 *?#584
SELinuxOptions|level 4 ?s|role 2 ?s|type 3 ?s|user 1 ?s
ScaleIOPersistentVolumeSource|fsType 9 ?s|gateway 1 s|protectionDomain 5 ?s|readOnly 10 ?b|secretRef 3 ^#602|sslEnabled 4 ?b|storageMode 7 ?s|storagePool 6 ?s|system 2 s|volumeName 8 ?s
ScaleIOVolumeSource|fsType 9 ?s|gateway 1 s|protectionDomain 5 ?s|readOnly 10 ?b|secretRef 3 ^#488|sslEnabled 4 ?b|storageMode 7 ?s|storagePool 6 ?s|system 2 s|volumeName 8 ?s
ScopeSelector|matchExpressions 1 *?#595
ScopedResourceSelectorRequirement|operator 2 s|scopeName 1 s|values 3 *?s
SeccompProfile|localhostProfile 2 ^s|type 1 s
Secret|data 2 ?{}y|immutable 5 ^b|metadata 1 ?#1364|stringData 4 ?{}s|type 3 ?s
SecretEnvSource|localObjectReference 1 ~#488|optional 2 ^b
SecretKeySelector|key 2 s|localObjectReference 1 ~#488|optional 3 ^b
SecretList|items 2 *#597|metadata 1 ?#1361
SecretProjection|items 2 *?#477|localObjectReference 1 ~#488|optional 4 ^b
SecretReference|name 1 ?s|namespace 2 ?s
SecretVolumeSource|defaultMode 3 ^i|defaultUser 5 ^i|items 2 *?#477|optional 4 ^b|secretName 1 ?s
SecurityContext|allowPrivilegeEscalation 7 ^b|appArmorProfile 12 ^#397|capabilities 1 ^#406|privileged 2 ^b|procMount 9 ^s|readOnlyRootFilesystem 6 ^b|runAsGroup 8 ^i|runAsNonRoot 5 ^b|runAsUser 4 ^i|seLinuxOptions 3 ^#591|seccompProfile 11 ^#596|windowsOptions 10 ^#641
SerializedReference|reference 1 ?#521
Service|metadata 1 ?#1364|spec 2 ?#613|status 3 ?#614
ServiceAccount|automountServiceAccountToken 4 ^b|imagePullSecrets 3 *?#488|metadata 1 ?#1364|secrets 2 *?#521
ServiceAccountList|items 2 *#607|metadata 1 ?#1361
ServiceAccountTokenProjection|audience 1 ?s|expirationSeconds 2 ^i|path 3 s|user 4 ^i
ServiceList|items 2 *#606|metadata 1 ?#1361
ServicePort|appProtocol 6 ^s|name 1 ?s|nodePort 5 ?i|port 3 i|protocol 2 ?s|targetPort 4 ?x
ServiceProxyOptions|path 1 ?s
ServiceSpec|allocateLoadBalancerNodePorts 20 ^b|clusterIP 3 ?s|clusterIPs 18 *?s|externalIPs 5 *?s|externalName 10 ?s|externalTrafficPolicy 11 ?s|healthCheckNodePort 12 ?i|internalTrafficPolicy 22 ^s|ipFamilies 19 *?s|ipFamilyPolicy 17 ^s|loadBalancerClass 21 ^s|loadBalancerIP 8 ?s|loadBalancerSourceRanges 9 *?s|ports 1 *?#611|publishNotReadyAddresses 13 ?b|selector 2 ?{}s|sessionAffinity 7 ?s|sessionAffinityConfig 14 ^#615|trafficDistribution 23 ^s|type 4 ?s
ServiceStatus|conditions 2 *?#1346|loadBalancer 1 ?#487
SessionAffinityConfig|clientIP 1 ^#411
SleepAction|seconds 1 i
StorageOSPersistentVolumeSource|fsType 3 ?s|readOnly 4 ?b|secretRef 5 ^#521|volumeName 1 ?s|volumeNamespace 2 ?s
StorageOSVolumeSource|fsType 3 ?s|readOnly 4 ?b|secretRef 5 ^#488|volumeName 1 ?s|volumeNamespace 2 ?s
Sysctl|name 1 s|value 2 s
TCPSocketAction|host 2 ?s|port 1 x
Taint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
Toleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
TopologySelectorLabelRequirement|key 1 s|values 2 *s
TopologySelectorTerm|matchLabelExpressions 1 *?#623
TopologySpreadConstraint|labelSelector 4 ^#1358|matchLabelKeys 8 *?s|maxSkew 1 i|minDomains 5 ^i|nodeAffinityPolicy 6 ^s|nodeTaintsPolicy 7 ^s|topologyKey 2 s|whenUnsatisfiable 3 s
TypedLocalObjectReference|apiGroup 1 ^s|kind 2 s|name 3 s
TypedObjectReference|apiGroup 1 ^s|kind 2 s|name 3 s|namespace 4 ^s
Volume|name 1 s|volumeSource 2 ~#637
VolumeDevice|devicePath 2 s|name 1 s
VolumeHealthCondition|message 3 ?s|reason 2 s|status 1 s
VolumeHealthStatus|healthConditions 1 *?#630|lastTransitionTime 2 ?t
VolumeMount|bindMountOptions 8 *?s|mountPath 3 s|mountPropagation 5 ^s|name 1 s|readOnly 2 ?b|recursiveReadOnly 7 ^s|subPath 4 ?s|subPathExpr 6 ?s
VolumeMountStatus|mountPath 2 s|name 1 s|readOnly 3 ?b|recursiveReadOnly 4 ^s|volumeStatus 5 ^#638
VolumeNodeAffinity|required 1 ^#513
VolumeProjection|clusterTrustBundle 5 ^#412|configMap 3 ^#421|downwardAPI 2 ^#437|podCertificate 6 ^#540|secret 1 ^#601|serviceAccountToken 4 ^#609
VolumeResourceRequirements|limits 1 ?{}q|requests 2 ?{}q
VolumeSource|awsElasticBlockStore 4 ^#395|azureDisk 22 ^#400|azureFile 18 ^#402|cephfs 14 ^#408|cinder 13 ^#410|configMap 19 ^#422|csi 28 ^#405|downwardAPI 16 ^#439|emptyDir 2 ^#440|ephemeral 29 ^#451|fc 17 ^#458|flexVolume 12 ^#461|flocker 15 ^#462|gcePersistentDisk 3 ^#463|gitRepo 5 ^#465|glusterfs 9 ^#467|hostPath 1 ^#472|image 30 ^#475|iscsi 8 ^#474|nfs 7 ^#491|persistentVolumeClaim 10 ^#529|photonPersistentDisk 23 ^#534|portworxVolume 24 ^#566|projected 26 ^#572|quobyte 21 ^#573|rbd 11 ^#575|scaleIO 25 ^#593|secret 6 ^#603|storageos 27 ^#618|vsphereVolume 20 ^#639
VolumeStatus|image 1 ^#476
VsphereVirtualDiskVolumeSource|fsType 2 ?s|storagePolicyID 4 ?s|storagePolicyName 3 ?s|volumePath 1 s
WeightedPodAffinityTerm|podAffinityTerm 2 #537|weight 1 i
WindowsSecurityContextOptions|gmsaCredentialSpec 2 ^s|gmsaCredentialSpecName 1 ^s|hostProcess 4 ^b|runAsUserName 3 ^s
WorkloadReference|name 1 s|podGroup 2 s|podGroupReplicaKey 3 ?s
=discovery.k8s.io/v1
Endpoint|addresses 1 *s|conditions 2 ?#645|deprecatedTopology 5 ?{}s|hints 8 ^#646|hostname 3 ^s|nodeName 6 ^s|targetRef 4 ^#521|zone 7 ^s
EndpointConditions|ready 1 ^b|serving 2 ^b|terminating 3 ^b
EndpointHints|forNodes 2 *?#650|forZones 1 *?#651
EndpointPort|appProtocol 4 ^s|name 1 ^s|port 3 ^i|protocol 2 ^s
EndpointSlice|addressType 4 s|endpoints 2 *#644|metadata 1 ?#1364|ports 3 *#647
EndpointSliceList|items 2 *#648|metadata 1 ?#1361
ForNode|name 1 s
ForZone|name 1 s
=discovery.k8s.io/v1beta1
Endpoint|addresses 1 *s|conditions 2 ?#654|hints 7 ^#655|hostname 3 ^s|nodeName 6 ^s|targetRef 4 ^#521|topology 5 ?{}s
EndpointConditions|ready 1 ^b|serving 2 ^b|terminating 3 ^b
EndpointHints|forNodes 2 *?#659|forZones 1 *?#660
EndpointPort|appProtocol 4 ^s|name 1 ^s|port 3 ^i|protocol 2 ^s
EndpointSlice|addressType 4 s|endpoints 2 *#653|metadata 1 ?#1364|ports 3 *#656
EndpointSliceList|items 2 *#657|metadata 1 ?#1361
ForNode|name 1 s
ForZone|name 1 s
=events.k8s.io/v1
Event|action 6 ?s|deprecatedCount 15 ?i|deprecatedFirstTimestamp 13 ?t|deprecatedLastTimestamp 14 ?t|deprecatedSource 12 ?#455|eventTime 2 m|metadata 1 #1364|note 10 ?s|reason 7 ?s|regarding 8 ?#521|related 9 ^#521|reportingController 4 ?s|reportingInstance 5 ?s|series 3 ^#664|type 11 ?s
EventList|items 2 *#662|metadata 1 ?#1361
EventSeries|count 1 i|lastObservedTime 2 m
=events.k8s.io/v1beta1
Event|action 6 ?s|deprecatedCount 15 ?i|deprecatedFirstTimestamp 13 ?t|deprecatedLastTimestamp 14 ?t|deprecatedSource 12 ?#455|eventTime 2 m|metadata 1 #1364|note 10 ?s|reason 7 ?s|regarding 8 ?#521|related 9 ^#521|reportingController 4 ?s|reportingInstance 5 ?s|series 3 ^#668|type 11 ?s
EventList|items 2 *#666|metadata 1 ?#1361
EventSeries|count 1 i|lastObservedTime 2 m
=extensions/v1beta1
DaemonSet|metadata 1 ?#1364|spec 2 ?#673|status 3 ?#674
DaemonSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DaemonSetList|items 2 *#670|metadata 1 ?#1361
DaemonSetSpec|minReadySeconds 4 ?i|revisionHistoryLimit 6 ^i|selector 1 ^#1358|template 2 #563|templateGeneration 5 ?i|updateStrategy 3 ?#675
DaemonSetStatus|collisionCount 9 ^i|conditions 10 *?#671|currentNumberScheduled 1 i|desiredNumberScheduled 3 i|numberAvailable 7 ?i|numberMisscheduled 2 i|numberReady 4 i|numberUnavailable 8 ?i|observedGeneration 5 ?i|updatedNumberScheduled 6 ?i
DaemonSetUpdateStrategy|rollingUpdate 2 ^#710|type 1 ?s
Deployment|metadata 1 ?#1364|spec 2 ?#680|status 3 ?#681
DeploymentCondition|lastTransitionTime 7 ?t|lastUpdateTime 6 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
DeploymentList|items 2 *#676|metadata 1 ?#1361
DeploymentRollback|name 1 s|rollbackTo 3 #709|updatedAnnotations 2 ?{}s
DeploymentSpec|minReadySeconds 5 ?i|paused 7 ?b|progressDeadlineSeconds 9 ^i|replicas 1 ^i|revisionHistoryLimit 6 ^i|rollbackTo 8 ^#709|selector 2 ^#1358|strategy 4 ?#682|template 3 #563
DeploymentStatus|availableReplicas 4 ?i|collisionCount 8 ^i|conditions 6 *?#677|observedGeneration 1 ?i|readyReplicas 7 ?i|replicas 2 ?i|terminatingReplicas 9 ^i|unavailableReplicas 5 ?i|updatedReplicas 3 ?i
DeploymentStrategy|rollingUpdate 2 ^#711|type 1 ?s
HTTPIngressPath|backend 2 #687|path 1 ?s|pathType 3 ^s
HTTPIngressRuleValue|paths 1 *#683
IPBlock|cidr 1 s|except 2 *?s
Ingress|metadata 1 ?#1364|spec 2 ?#694|status 3 ?#695
IngressBackend|resource 3 ^#626|serviceName 1 ?s|servicePort 2 ?x
IngressList|items 2 *#686|metadata 1 ?#1361
IngressLoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ports 4 *?#691
IngressLoadBalancerStatus|ingress 1 *?#689
IngressPortStatus|error 3 ^s|port 1 i|protocol 2 s
IngressRule|host 1 ?s|ingressRuleValue 2 ~#693
IngressRuleValue|http 1 ^#684
IngressSpec|backend 1 ^#687|ingressClassName 4 ^s|rules 3 *?#692|tls 2 *?#696
IngressStatus|loadBalancer 1 ?#690
IngressTLS|hosts 1 *?s|secretName 2 ?s
NetworkPolicy|metadata 1 ?#1364|spec 2 ?#703
NetworkPolicyEgressRule|ports 1 *?#702|to 2 *?#701
NetworkPolicyIngressRule|from 2 *?#701|ports 1 *?#702
NetworkPolicyList|items 2 *#697|metadata 1 ?#1361
NetworkPolicyPeer|ipBlock 3 ^#685|namespaceSelector 2 ^#1358|podSelector 1 ^#1358
NetworkPolicyPort|endPort 3 ^i|port 2 ^x|protocol 1 ^s
NetworkPolicySpec|egress 3 *?#698|ingress 2 *?#699|podSelector 1 #1358|policyTypes 4 *?s
ReplicaSet|metadata 1 ?#1364|spec 2 ?#707|status 3 ?#708
ReplicaSetCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
ReplicaSetList|items 2 *#704|metadata 1 ?#1361
ReplicaSetSpec|minReadySeconds 4 ?i|replicas 1 ^i|selector 2 ^#1358|template 3 ?#563
ReplicaSetStatus|availableReplicas 5 ?i|conditions 6 *?#705|fullyLabeledReplicas 2 ?i|observedGeneration 3 ?i|readyReplicas 4 ?i|replicas 1 i|terminatingReplicas 7 ^i
RollbackConfig|revision 1 ?i
RollingUpdateDaemonSet|maxSurge 2 ^x|maxUnavailable 1 ^x
RollingUpdateDeployment|maxSurge 2 ^x|maxUnavailable 1 ^x
Scale|metadata 1 ?#1364|spec 2 ?#713|status 3 ?#714
ScaleSpec|replicas 1 ?i
ScaleStatus|replicas 1 i|selector 2 ?{}s|targetSelector 3 ?s
=flowcontrol.apiserver.k8s.io/v1
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1364|spec 2 ?#721|status 3 ?#722
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#718|metadata 1 ?#1361
FlowSchemaSpec|distinguisherMethod 3 ^#717|matchingPrecedence 2 i|priorityLevelConfiguration 1 #731|rules 4 *?#727
FlowSchemaStatus|conditions 1 *?#719
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#734|type 1 s
LimitedPriorityLevelConfiguration|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#724|nominalConcurrencyShares 1 ^i
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#726|resourceRules 2 *?#735|subjects 1 *#737
PriorityLevelConfiguration|metadata 1 ?#1364|spec 2 ?#732|status 3 ?#733
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#728|metadata 1 ?#1361
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#716|limited 2 ^#725|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#729
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#723|kind 1 s|serviceAccount 4 ^#736|user 2 ^#738
UserSubject|name 1 s
=flowcontrol.apiserver.k8s.io/v1beta1
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1364|spec 2 ?#745|status 3 ?#746
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#742|metadata 1 ?#1361
FlowSchemaSpec|distinguisherMethod 3 ^#741|matchingPrecedence 2 i|priorityLevelConfiguration 1 #755|rules 4 *?#751
FlowSchemaStatus|conditions 1 *?#743
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#758|type 1 s
LimitedPriorityLevelConfiguration|assuredConcurrencyShares 1 i|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#748
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#750|resourceRules 2 *?#759|subjects 1 *#761
PriorityLevelConfiguration|metadata 1 ?#1364|spec 2 ?#756|status 3 ?#757
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#752|metadata 1 ?#1361
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#740|limited 2 ^#749|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#753
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#747|kind 1 s|serviceAccount 4 ^#760|user 2 ^#762
UserSubject|name 1 s
=flowcontrol.apiserver.k8s.io/v1beta2
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1364|spec 2 ?#769|status 3 ?#770
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#766|metadata 1 ?#1361
FlowSchemaSpec|distinguisherMethod 3 ^#765|matchingPrecedence 2 i|priorityLevelConfiguration 1 #779|rules 4 *?#775
FlowSchemaStatus|conditions 1 *?#767
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#782|type 1 s
LimitedPriorityLevelConfiguration|assuredConcurrencyShares 1 i|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#772
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#774|resourceRules 2 *?#783|subjects 1 *#785
PriorityLevelConfiguration|metadata 1 ?#1364|spec 2 ?#780|status 3 ?#781
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#776|metadata 1 ?#1361
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#764|limited 2 ^#773|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#777
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#771|kind 1 s|serviceAccount 4 ^#784|user 2 ^#786
UserSubject|name 1 s
=flowcontrol.apiserver.k8s.io/v1beta3
ExemptPriorityLevelConfiguration|lendablePercent 2 ^i|nominalConcurrencyShares 1 ^i
FlowDistinguisherMethod|type 1 s
FlowSchema|metadata 1 ?#1364|spec 2 ?#793|status 3 ?#794
FlowSchemaCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
FlowSchemaList|items 2 *#790|metadata 1 ?#1361
FlowSchemaSpec|distinguisherMethod 3 ^#789|matchingPrecedence 2 i|priorityLevelConfiguration 1 #803|rules 4 *?#799
FlowSchemaStatus|conditions 1 *?#791
GroupSubject|name 1 s
LimitResponse|queuing 2 ^#806|type 1 s
LimitedPriorityLevelConfiguration|borrowingLimitPercent 4 ^i|lendablePercent 3 ^i|limitResponse 2 ?#796|nominalConcurrencyShares 1 i
NonResourcePolicyRule|nonResourceURLs 6 *s|verbs 1 *s
PolicyRulesWithSubjects|nonResourceRules 3 *?#798|resourceRules 2 *?#807|subjects 1 *#809
PriorityLevelConfiguration|metadata 1 ?#1364|spec 2 ?#804|status 3 ?#805
PriorityLevelConfigurationCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 ?s|type 1 ?s
PriorityLevelConfigurationList|items 2 *#800|metadata 1 ?#1361
PriorityLevelConfigurationReference|name 1 s
PriorityLevelConfigurationSpec|exempt 3 ^#788|limited 2 ^#797|type 1 s
PriorityLevelConfigurationStatus|conditions 1 *?#801
QueuingConfiguration|handSize 2 i|queueLengthLimit 3 i|queues 1 i
ResourcePolicyRule|apiGroups 2 *s|clusterScope 4 ?b|namespaces 5 *s|resources 3 *s|verbs 1 *s
ServiceAccountSubject|name 2 s|namespace 1 s
Subject|group 3 ^#795|kind 1 s|serviceAccount 4 ^#808|user 2 ^#810
UserSubject|name 1 s
=imagepolicy.k8s.io/v1alpha1
ImageReview|metadata 1 ?#1364|spec 2 #814|status 3 ?#815
ImageReviewContainerSpec|image 1 ?s
ImageReviewSpec|annotations 2 ?{}s|containers 1 *?#813|namespace 3 ?s
ImageReviewStatus|allowed 1 b|auditAnnotations 3 ?{}s|reason 2 ?s
=lifecycle.k8s.io/v1alpha1
Eviction|metadata 1 ?#1364|spec 2 #826|status 3 ?#827
EvictionList|items 2 *#817|metadata 1 ?#1361
EvictionPodReference|name 1 s|uid 2 s
EvictionRequest|metadata 1 ?#1364|spec 2 #823|status 3 ?#824
EvictionRequestList|items 2 *#820|metadata 1 ?#1361
EvictionRequestPodReference|name 1 s|uid 2 s
EvictionRequestSpec|intent 3 s|requester 2 s|target 1 #825
EvictionRequestStatus|conditions 1 *?#1346|observedGeneration 2 ^i
EvictionRequestTarget|pod 1 ^#822
EvictionSpec|target 1 #828
EvictionStatus|conditions 1 *?#1346|observedGeneration 2 ^i|requesters 3 *?#829|responders 5 *?#830|targetResponders 4 *?#831
EvictionTarget|pod 1 ^#819
Requester|intent 2 s|name 1 s
ResponderStatus|completionTime 5 ^t|expectedCompletionTime 4 ^t|heartbeatTime 3 ^t|message 6 ^s|name 1 s|startTime 2 ^t
TargetResponder|name 1 s|priority 2 ^i|state 3 s
=networking.k8s.io/v1
HTTPIngressPath|backend 2 #840|path 1 ?s|pathType 3 ^s
HTTPIngressRuleValue|paths 1 *#833
IPAddress|metadata 1 ?#1364|spec 2 ?#837
IPAddressList|items 2 *#835|metadata 1 ?#1361
IPAddressSpec|parentRef 1 ^#862
IPBlock|cidr 1 s|except 2 *?s
Ingress|metadata 1 ?#1364|spec 2 ?#852|status 3 ?#853
IngressBackend|resource 3 ^#626|service 4 ^#851
IngressClass|metadata 1 ?#1364|spec 2 ?#844
IngressClassList|items 2 *#841|metadata 1 ?#1361
IngressClassParametersReference|apiGroup 1 ^s|kind 2 s|name 3 s|namespace 5 ^s|scope 4 ^s
IngressClassSpec|controller 1 ?s|parameters 2 ^#843
IngressList|items 2 *#839|metadata 1 ?#1361
IngressLoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ports 4 *?#848
IngressLoadBalancerStatus|ingress 1 *?#846
IngressPortStatus|error 3 ^s|port 1 i|protocol 2 s
IngressRule|host 1 ?s|ingressRuleValue 2 ~#850
IngressRuleValue|http 1 ^#834
IngressServiceBackend|name 1 s|port 2 ?#863
IngressSpec|defaultBackend 1 ^#840|ingressClassName 4 ^s|rules 3 *?#849|tls 2 *?#854
IngressStatus|loadBalancer 1 ?#847
IngressTLS|hosts 1 *?s|secretName 2 ?s
NetworkPolicy|metadata 1 ?#1364|spec 2 ?#861
NetworkPolicyEgressRule|ports 1 *?#860|to 2 *?#859
NetworkPolicyIngressRule|from 2 *?#859|ports 1 *?#860
NetworkPolicyList|items 2 *#855|metadata 1 ?#1361
NetworkPolicyPeer|ipBlock 3 ^#838|namespaceSelector 2 ^#1358|podSelector 1 ^#1358
NetworkPolicyPort|endPort 3 ^i|port 2 ^x|protocol 1 ^s
NetworkPolicySpec|egress 3 *?#856|ingress 2 *?#857|podSelector 1 #1358|policyTypes 4 *?s
ParentReference|group 1 ?s|name 4 ?s|namespace 3 ?s|resource 2 ?s
ServiceBackendPort|name 1 ?s|number 2 ?i
ServiceCIDR|metadata 1 ?#1364|spec 2 ?#866|status 3 ?#867
ServiceCIDRList|items 2 *#864|metadata 1 ?#1361
ServiceCIDRSpec|cidrs 1 *?s
ServiceCIDRStatus|conditions 1 *?#1346
=networking.k8s.io/v1beta1
HTTPIngressPath|backend 2 #875|path 1 ?s|pathType 3 ^s
HTTPIngressRuleValue|paths 1 *#869
IPAddress|metadata 1 ?#1364|spec 2 ?#873
IPAddressList|items 2 *#871|metadata 1 ?#1361
IPAddressSpec|parentRef 1 ^#889
Ingress|metadata 1 ?#1364|spec 2 ?#886|status 3 ?#887
IngressBackend|resource 3 ^#626|serviceName 1 ?s|servicePort 2 ?x
IngressClass|metadata 1 ?#1364|spec 2 ?#879
IngressClassList|items 2 *#876|metadata 1 ?#1361
IngressClassParametersReference|apiGroup 1 ^s|kind 2 s|name 3 s|namespace 5 ^s|scope 4 ^s
IngressClassSpec|controller 1 ?s|parameters 2 ^#878
IngressList|items 2 *#874|metadata 1 ?#1361
IngressLoadBalancerIngress|hostname 2 ?s|ip 1 ?s|ports 4 *?#883
IngressLoadBalancerStatus|ingress 1 *?#881
IngressPortStatus|error 3 ^s|port 1 i|protocol 2 s
IngressRule|host 1 ?s|ingressRuleValue 2 ~#885
IngressRuleValue|http 1 ^#870
IngressSpec|backend 1 ^#875|ingressClassName 4 ^s|rules 3 *?#884|tls 2 *?#888
IngressStatus|loadBalancer 1 ?#882
IngressTLS|hosts 1 *?s|secretName 2 ?s
ParentReference|group 1 ?s|name 4 ?s|namespace 3 ?s|resource 2 ?s
ServiceCIDR|metadata 1 ?#1364|spec 2 ?#892|status 3 ?#893
ServiceCIDRList|items 2 *#890|metadata 1 ?#1361
ServiceCIDRSpec|cidrs 1 *?s
ServiceCIDRStatus|conditions 1 *?#1346
=node.k8s.io/v1
Overhead|podFixed 1 ?{}q
RuntimeClass|handler 2 s|metadata 1 ?#1364|overhead 3 ^#895|scheduling 4 ^#898
RuntimeClassList|items 2 *#896|metadata 1 ?#1361
Scheduling|nodeSelector 1 ?{}s|tolerations 2 *?#622
=node.k8s.io/v1alpha1
Overhead|podFixed 1 ?{}q
RuntimeClass|metadata 1 ?#1364|spec 2 #903
RuntimeClassList|items 2 *#901|metadata 1 ?#1361
RuntimeClassSpec|overhead 2 ^#900|runtimeHandler 1 s|scheduling 3 ^#904
Scheduling|nodeSelector 1 ?{}s|tolerations 2 *?#622
=node.k8s.io/v1beta1
Overhead|podFixed 1 ?{}q
RuntimeClass|handler 2 s|metadata 1 ?#1364|overhead 3 ^#906|scheduling 4 ^#909
RuntimeClassList|items 2 *#907|metadata 1 ?#1361
Scheduling|nodeSelector 1 ?{}s|tolerations 2 *?#622
=policy/v1
Eviction|deleteOptions 2 ^#1348|metadata 1 ?#1364
PodDisruptionBudget|metadata 1 ?#1364|spec 2 ?#914|status 3 ?#915
PodDisruptionBudgetList|items 2 *#912|metadata 1 ?#1361
PodDisruptionBudgetSpec|maxUnavailable 3 ^x|minAvailable 1 ^x|selector 2 ^#1358|unhealthyPodEvictionPolicy 4 ^s
PodDisruptionBudgetStatus|conditions 7 *?#1346|currentHealthy 4 i|desiredHealthy 5 i|disruptedPods 2 ?{}t|disruptionsAllowed 3 i|expectedPods 6 i|observedGeneration 1 ?i
=policy/v1beta1
Eviction|deleteOptions 2 ^#1348|metadata 1 ?#1364
PodDisruptionBudget|metadata 1 ?#1364|spec 2 ?#920|status 3 ?#921
PodDisruptionBudgetList|items 2 *#918|metadata 1 ?#1361
PodDisruptionBudgetSpec|maxUnavailable 3 ^x|minAvailable 1 ^x|selector 2 ^#1358|unhealthyPodEvictionPolicy 4 ^s
PodDisruptionBudgetStatus|conditions 7 *?#1346|currentHealthy 4 i|desiredHealthy 5 i|disruptedPods 2 ?{}t|disruptionsAllowed 3 i|expectedPods 6 i|observedGeneration 1 ?i
=rbac.authorization.k8s.io/v1
AggregationRule|clusterRoleSelectors 1 *?#1358
ClusterRole|aggregationRule 3 ^#923|metadata 1 ?#1364|rules 2 *#928
ClusterRoleBinding|metadata 1 ?#1364|roleRef 3 #933|subjects 2 *?#934
ClusterRoleBindingList|items 2 *#925|metadata 1 ?#1361
ClusterRoleList|items 2 *#924|metadata 1 ?#1361
PolicyRule|apiGroups 2 *?s|nonResourceURLs 5 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
Role|metadata 1 ?#1364|rules 2 *#928
RoleBinding|metadata 1 ?#1364|roleRef 3 #933|subjects 2 *?#934
RoleBindingList|items 2 *#930|metadata 1 ?#1361
RoleList|items 2 *#929|metadata 1 ?#1361
RoleRef|apiGroup 1 s|kind 2 s|name 3 s
Subject|apiGroup 2 ?s|kind 1 s|name 3 s|namespace 4 ?s
=rbac.authorization.k8s.io/v1alpha1
AggregationRule|clusterRoleSelectors 1 *?#1358
ClusterRole|aggregationRule 3 ^#936|metadata 1 ?#1364|rules 2 *#941
ClusterRoleBinding|metadata 1 ?#1364|roleRef 3 #946|subjects 2 *?#947
ClusterRoleBindingList|items 2 *#938|metadata 1 ?#1361
ClusterRoleList|items 2 *#937|metadata 1 ?#1361
PolicyRule|apiGroups 3 *?s|nonResourceURLs 6 *?s|resourceNames 5 *?s|resources 4 *?s|verbs 1 *s
Role|metadata 1 ?#1364|rules 2 *#941
RoleBinding|metadata 1 ?#1364|roleRef 3 #946|subjects 2 *?#947
RoleBindingList|items 2 *#943|metadata 1 ?#1361
RoleList|items 2 *#942|metadata 1 ?#1361
RoleRef|apiGroup 1 s|kind 2 s|name 3 s
Subject|apiVersion 2 ?s|kind 1 s|name 3 s|namespace 4 ?s
=rbac.authorization.k8s.io/v1beta1
AggregationRule|clusterRoleSelectors 1 *?#1358
ClusterRole|aggregationRule 3 ^#949|metadata 1 ?#1364|rules 2 *#954
ClusterRoleBinding|metadata 1 ?#1364|roleRef 3 #959|subjects 2 *?#960
ClusterRoleBindingList|items 2 *#951|metadata 1 ?#1361
ClusterRoleList|items 2 *#950|metadata 1 ?#1361
PolicyRule|apiGroups 2 *?s|nonResourceURLs 5 *?s|resourceNames 4 *?s|resources 3 *?s|verbs 1 *s
Role|metadata 1 ?#1364|rules 2 *#954
RoleBinding|metadata 1 ?#1364|roleRef 3 #959|subjects 2 *?#960
RoleBindingList|items 2 *#956|metadata 1 ?#1361
RoleList|items 2 *#955|metadata 1 ?#1361
RoleRef|apiGroup 1 s|kind 2 s|name 3 s
Subject|apiGroup 2 ?s|kind 1 s|name 3 s|namespace 4 ?s
=resource.k8s.io/v1
AllocatedDeviceStatus|conditions 4 *#1346|data 5 ^r|device 3 s|driver 1 s|networkData 6 ^#997|pool 2 s|shareID 7 ^s
AllocationResult|allocationTimestamp 5 ^t|devices 1 ?#972|nodeSelector 3 ^#513
CELDeviceSelector|expression 1 s
CapacityRequestPolicy|default 1 ^q|validRange 4 ^#966|validValues 3 *?q
CapacityRequestPolicyRange|max 2 ^q|min 1 ^q|step 3 ^q
CapacityRequirements|requests 1 ?{}q
Counter|value 1 q
CounterSet|counters 2 ?{}#968|name 1 s
Device|allNodes 7 ^b|allowMultipleAllocations 12 ^b|attributes 2 ?{}#973|bindingConditions 10 *?s|bindingFailureConditions 11 *?s|bindsToNode 9 ^b|capacity 3 ?{}#974|consumesCounters 4 *?#983|name 1 s|nodeAllocatableResources 14 ?{}#1000|nodeName 5 ^s|nodeSelector 6 ^#513|taints 8 *?#989
DeviceAllocationConfiguration|deviceConfiguration 3 ~#981|requests 2 *?s|source 1 s
DeviceAllocationResult|config 2 *?#971|results 1 *?#986
DeviceAttribute|bool 3 ^b|bools 7 *?b|int 2 ^i|ints 6 *?i|string 4 ^s|strings 8 *?s|version 5 ^s|versions 9 *?s
DeviceCapacity|requestPolicy 2 ^#965|value 1 q
DeviceClaim|config 3 *?#976|constraints 2 *?#982|requests 1 *#985
DeviceClaimConfiguration|deviceConfiguration 2 ~#981|requests 1 *?s
DeviceClass|metadata 1 ?#1364|spec 2 #980
DeviceClassConfiguration|deviceConfiguration 1 ~#981
DeviceClassList|items 2 *#977|metadata 1 ?#1361
DeviceClassSpec|config 2 *?#978|extendedResourceName 4 ^s|selectors 1 *?#987
DeviceConfiguration|opaque 1 ^#1001
DeviceConstraint|distinctAttribute 3 ^s|matchAttribute 2 ^s|requests 1 *?s
DeviceCounterConsumption|compatibilityGroups 3 *?s|counterSet 1 s|counters 2 ?{}#968
DeviceDerivedAttribute|expression 2 s|name 1 s
DeviceRequest|exactly 2 ^#996|firstAvailable 3 *?#988|name 1 s
DeviceRequestAllocationResult|adminAccess 5 ^b|bindingConditions 7 *?s|bindingFailureConditions 8 *?s|consumedCapacity 10 ?{}q|device 4 s|driver 2 s|pool 3 s|request 1 s|shareID 9 ^s|skipNodeOperations 11 *?s|tolerations 6 *?#995
DeviceSelector|cel 1 ^#964
DeviceSubRequest|allocationMode 4 ?s|capacity 7 ^#967|count 5 ?i|derivedAttributes 8 *?#984|deviceClassName 2 s|name 1 s|selectors 3 *?#987|tolerations 6 *?#995
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceTaintRule|metadata 1 ?#1364|spec 2 #992|status 3 ?#993
DeviceTaintRuleList|items 2 *#990|metadata 1 ?#1361
DeviceTaintRuleSpec|deviceSelector 1 ^#994|taint 2 ?#989
DeviceTaintRuleStatus|conditions 1 *?#1346
DeviceTaintSelector|device 4 ^s|driver 2 ^s|pool 3 ^s
DeviceToleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
ExactDeviceRequest|adminAccess 5 ^b|allocationMode 3 ?s|capacity 7 ^#967|count 4 ?i|derivedAttributes 8 *?#984|deviceClassName 1 s|selectors 2 *?#987|tolerations 6 *?#995
NetworkDeviceData|hardwareAddress 3 ?s|interfaceName 1 ?s|ips 2 *?s
NodeAllocatableMapping|capacityKey 1 ^s|capacityMultiplier 2 ^q|deviceMultiplier 3 ^q
NodeAllocatableOverhead|perContainer 2 ^q|perPod 1 ^q
NodeAllocatableResource|mapping 3 ^#998|overhead 4 ^#999
OpaqueDeviceConfiguration|driver 1 s|parameters 2 r
ResourceClaim|metadata 1 ?#1364|spec 2 #1005|status 3 ?#1006
ResourceClaimConsumerReference|apiGroup 1 ?s|name 4 s|resource 3 s|uid 5 s
ResourceClaimList|items 2 *#1002|metadata 1 ?#1361
ResourceClaimSpec|devices 1 #975
ResourceClaimStatus|allocation 1 ^#963|devices 4 *?#962|reservedFor 2 *?#1003
ResourceClaimTemplate|metadata 1 ?#1364|spec 2 #1009
ResourceClaimTemplateList|items 2 *#1007|metadata 1 ?#1361
ResourceClaimTemplateSpec|metadata 1 ?#1364|spec 2 #1005
ResourcePool|generation 2 i|name 1 s|resourceSliceCount 3 i
ResourceSlice|metadata 1 ?#1364|spec 2 #1013
ResourceSliceList|items 2 *#1011|metadata 1 ?#1361
ResourceSliceSpec|allNodes 5 ^b|devices 6 *?#970|driver 1 s|nodeName 3 ^s|nodeSelector 4 ^#513|partitionTypeAttribute 9 ^s|perDeviceNodeSelection 7 ^b|pool 2 #1010|sharedCounters 8 *?#969|skipNodeOperations 10 *?s
=resource.k8s.io/v1alpha3
CELDeviceSelector|expression 1 s
DeviceSelector|cel 1 ^#1015
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceTaintRule|metadata 1 ?#1364|spec 2 #1020|status 3 ?#1021
DeviceTaintRuleList|items 2 *#1018|metadata 1 ?#1361
DeviceTaintRuleSpec|deviceSelector 1 ^#1022|taint 2 ?#1017
DeviceTaintRuleStatus|conditions 1 *?#1346
DeviceTaintSelector|device 4 ^s|driver 2 ^s|pool 3 ^s|deviceClassName 1 ^s|selectors 5 *?#1016
PartitionTypeStatus|allocatable 3 ^i|attribute 4 ?s|total 2 ^i|type 1 ?s
PoolStatus|allocatedDevices 5 ^i|availableDevices 6 ^i|driver 1 ?s|generation 9 i|nodeName 3 ^s|partitionSummary 11 *?#1023|poolName 2 ?s|resourceSliceCount 8 ^i|shareableSummary 13 ^#1030|totalDevices 4 ^i|unavailableDevices 7 ^i|validationError 10 ^s
ResourcePoolStatusRequest|metadata 1 ?#1364|spec 2 #1027|status 3 ^#1028
ResourcePoolStatusRequestList|items 2 *#1025|metadata 1 ?#1361
ResourcePoolStatusRequestSpec|defaultPartitionTypeAttribute 4 ^s|driver 1 s|limit 3 ^i|poolName 2 ^s
ResourcePoolStatusRequestStatus|conditions 3 *?#1346|poolCount 6 ^i|pools 2 *?#1024
ShareableCapacityStatus|available 4 ^q|consumed 3 ^q|name 1 ?s|total 2 ^q
ShareableSummaryStatus|capacity 3 *?#1029|fullyAvailableDevices 1 ^i|partiallyAvailableDevices 2 ^i
=resource.k8s.io/v1beta1
AllocatedDeviceStatus|conditions 4 *#1346|data 5 ^r|device 3 s|driver 1 s|networkData 6 ^#1062|pool 2 s|shareID 7 ^s
AllocationResult|allocationTimestamp 5 ^t|devices 1 ?#1043|nodeSelector 3 ^#513
BasicDevice|allNodes 6 ^b|allowMultipleAllocations 11 ^b|attributes 1 ?{}#1044|bindingConditions 9 *?s|bindingFailureConditions 10 *?s|bindsToNode 8 ^b|capacity 2 ?{}#1045|consumesCounters 3 *?#1054|nodeAllocatableResources 14 ?{}#1065|nodeName 4 ^s|nodeSelector 5 ^#513|taints 7 *?#1060
CELDeviceSelector|expression 1 s
CapacityRequestPolicy|default 1 ^q|validRange 4 ^#1037|validValues 3 *?q
CapacityRequestPolicyRange|max 2 ^q|min 1 ^q|step 3 ^q
CapacityRequirements|requests 1 ?{}q
Counter|value 1 q
CounterSet|counters 2 ?{}#1039|name 1 s
Device|basic 2 ^#1034|name 1 s
DeviceAllocationConfiguration|deviceConfiguration 3 ~#1052|requests 2 *?s|source 1 s
DeviceAllocationResult|config 2 *?#1042|results 1 *?#1057
DeviceAttribute|bool 3 ^b|bools 7 *?b|int 2 ^i|ints 6 *?i|string 4 ^s|strings 8 *?s|version 5 ^s|versions 9 *?s
DeviceCapacity|requestPolicy 2 ^#1036|value 1 q
DeviceClaim|config 3 *?#1047|constraints 2 *?#1053|requests 1 *#1056
DeviceClaimConfiguration|deviceConfiguration 2 ~#1052|requests 1 *?s
DeviceClass|metadata 1 ?#1364|spec 2 #1051
DeviceClassConfiguration|deviceConfiguration 1 ~#1052
DeviceClassList|items 2 *#1048|metadata 1 ?#1361
DeviceClassSpec|config 2 *?#1049|extendedResourceName 4 ^s|selectors 1 *?#1058
DeviceConfiguration|opaque 1 ^#1066
DeviceConstraint|distinctAttribute 3 ^s|matchAttribute 2 ^s|requests 1 *?s
DeviceCounterConsumption|compatibilityGroups 3 *?s|counterSet 1 s|counters 2 ?{}#1039
DeviceDerivedAttribute|expression 2 s|name 1 s
DeviceRequest|adminAccess 6 ^b|allocationMode 4 ?s|capacity 9 ^#1038|count 5 ?i|derivedAttributes 10 *?#1055|deviceClassName 2 s|firstAvailable 7 *?#1059|name 1 s|selectors 3 *?#1058|tolerations 8 *?#1061
DeviceRequestAllocationResult|adminAccess 5 ^b|bindingConditions 7 *?s|bindingFailureConditions 8 *?s|consumedCapacity 10 ?{}q|device 4 s|driver 2 s|pool 3 s|request 1 s|shareID 9 ^s|skipNodeOperations 11 *?s|tolerations 6 *?#1061
DeviceSelector|cel 1 ^#1035
DeviceSubRequest|allocationMode 4 ?s|capacity 8 ^#1038|count 5 ?i|derivedAttributes 9 *?#1055|deviceClassName 2 s|name 1 s|selectors 3 *?#1058|tolerations 7 *?#1061
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceToleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
NetworkDeviceData|hardwareAddress 3 ?s|interfaceName 1 ?s|ips 2 *?s
NodeAllocatableMapping|capacityKey 1 ^s|capacityMultiplier 2 ^q|deviceMultiplier 3 ^q
NodeAllocatableOverhead|perContainer 2 ^q|perPod 1 ^q
NodeAllocatableResource|mapping 3 ^#1063|overhead 4 ^#1064
OpaqueDeviceConfiguration|driver 1 s|parameters 2 r
ResourceClaim|metadata 1 ?#1364|spec 2 #1070|status 3 ?#1071
ResourceClaimConsumerReference|apiGroup 1 ?s|name 4 s|resource 3 s|uid 5 s
ResourceClaimList|items 2 *#1067|metadata 1 ?#1361
ResourceClaimSpec|devices 1 #1046
ResourceClaimStatus|allocation 1 ^#1033|devices 4 *?#1032|reservedFor 2 *?#1068
ResourceClaimTemplate|metadata 1 ?#1364|spec 2 #1074
ResourceClaimTemplateList|items 2 *#1072|metadata 1 ?#1361
ResourceClaimTemplateSpec|metadata 1 ?#1364|spec 2 #1070
ResourcePool|generation 2 i|name 1 s|resourceSliceCount 3 i
ResourceSlice|metadata 1 ?#1364|spec 2 #1078
ResourceSliceList|items 2 *#1076|metadata 1 ?#1361
ResourceSliceSpec|allNodes 5 ?b|devices 6 *?#1041|driver 1 s|nodeName 3 ?s|nodeSelector 4 ^#513|partitionTypeAttribute 9 ^s|perDeviceNodeSelection 7 ^b|pool 2 #1075|sharedCounters 8 *?#1040|skipNodeOperations 10 *?s
=resource.k8s.io/v1beta2
AllocatedDeviceStatus|conditions 4 *#1346|data 5 ^r|device 3 s|driver 1 s|networkData 6 ^#1115|pool 2 s|shareID 7 ^s
AllocationResult|allocationTimestamp 5 ^t|devices 1 ?#1090|nodeSelector 3 ^#513
CELDeviceSelector|expression 1 s
CapacityRequestPolicy|default 1 ^q|validRange 4 ^#1084|validValues 3 *?q
CapacityRequestPolicyRange|max 2 ^q|min 1 ^q|step 3 ^q
CapacityRequirements|requests 1 ?{}q
Counter|value 1 q
CounterSet|counters 2 ?{}#1086|name 1 s
Device|allNodes 7 ^b|allowMultipleAllocations 12 ^b|attributes 2 ?{}#1091|bindingConditions 10 *?s|bindingFailureConditions 11 *?s|bindsToNode 9 ^b|capacity 3 ?{}#1092|consumesCounters 4 *?#1101|name 1 s|nodeAllocatableResources 14 ?{}#1118|nodeName 5 ^s|nodeSelector 6 ^#513|taints 8 *?#1107
DeviceAllocationConfiguration|deviceConfiguration 3 ~#1099|requests 2 *?s|source 1 s
DeviceAllocationResult|config 2 *?#1089|results 1 *?#1104
DeviceAttribute|bool 3 ^b|bools 7 *?b|int 2 ^i|ints 6 *?i|string 4 ^s|strings 8 *?s|version 5 ^s|versions 9 *?s
DeviceCapacity|requestPolicy 2 ^#1083|value 1 q
DeviceClaim|config 3 *?#1094|constraints 2 *?#1100|requests 1 *#1103
DeviceClaimConfiguration|deviceConfiguration 2 ~#1099|requests 1 *?s
DeviceClass|metadata 1 ?#1364|spec 2 #1098
DeviceClassConfiguration|deviceConfiguration 1 ~#1099
DeviceClassList|items 2 *#1095|metadata 1 ?#1361
DeviceClassSpec|config 2 *?#1096|extendedResourceName 4 ^s|selectors 1 *?#1105
DeviceConfiguration|opaque 1 ^#1119
DeviceConstraint|distinctAttribute 3 ^s|matchAttribute 2 ^s|requests 1 *?s
DeviceCounterConsumption|compatibilityGroups 3 *?s|counterSet 1 s|counters 2 ?{}#1086
DeviceDerivedAttribute|expression 2 s|name 1 s
DeviceRequest|exactly 2 ^#1114|firstAvailable 3 *?#1106|name 1 s
DeviceRequestAllocationResult|adminAccess 5 ^b|bindingConditions 7 *?s|bindingFailureConditions 8 *?s|consumedCapacity 10 ?{}q|device 4 s|driver 2 s|pool 3 s|request 1 s|shareID 9 ^s|skipNodeOperations 11 *?s|tolerations 6 *?#1113
DeviceSelector|cel 1 ^#1082
DeviceSubRequest|allocationMode 4 ?s|capacity 7 ^#1085|count 5 ?i|derivedAttributes 8 *?#1102|deviceClassName 2 s|name 1 s|selectors 3 *?#1105|tolerations 6 *?#1113
DeviceTaint|effect 3 s|key 1 s|timeAdded 4 ^t|value 2 ?s
DeviceTaintRule|metadata 1 ?#1364|spec 2 #1110|status 3 ?#1111
DeviceTaintRuleList|items 2 *#1108|metadata 1 ?#1361
DeviceTaintRuleSpec|deviceSelector 1 ^#1112|taint 2 ?#1107
DeviceTaintRuleStatus|conditions 1 *?#1346
DeviceTaintSelector|device 4 ^s|driver 2 ^s|pool 3 ^s
DeviceToleration|effect 4 ?s|key 1 ?s|operator 2 ?s|tolerationSeconds 5 ^i|value 3 ?s
ExactDeviceRequest|adminAccess 5 ^b|allocationMode 3 ?s|capacity 7 ^#1085|count 4 ?i|derivedAttributes 8 *?#1102|deviceClassName 1 s|selectors 2 *?#1105|tolerations 6 *?#1113
NetworkDeviceData|hardwareAddress 3 ?s|interfaceName 1 ?s|ips 2 *?s
NodeAllocatableMapping|capacityKey 1 ^s|capacityMultiplier 2 ^q|deviceMultiplier 3 ^q
NodeAllocatableOverhead|perContainer 2 ^q|perPod 1 ^q
NodeAllocatableResource|mapping 3 ^#1116|overhead 4 ^#1117
OpaqueDeviceConfiguration|driver 1 s|parameters 2 r
ResourceClaim|metadata 1 ?#1364|spec 2 #1123|status 3 ?#1124
ResourceClaimConsumerReference|apiGroup 1 ?s|name 4 s|resource 3 s|uid 5 s
ResourceClaimList|items 2 *#1120|metadata 1 ?#1361
ResourceClaimSpec|devices 1 #1093
ResourceClaimStatus|allocation 1 ^#1081|devices 4 *?#1080|reservedFor 2 *?#1121
ResourceClaimTemplate|metadata 1 ?#1364|spec 2 #1127
ResourceClaimTemplateList|items 2 *#1125|metadata 1 ?#1361
ResourceClaimTemplateSpec|metadata 1 ?#1364|spec 2 #1123
ResourcePool|generation 2 i|name 1 s|resourceSliceCount 3 i
ResourceSlice|metadata 1 ?#1364|spec 2 #1131
ResourceSliceList|items 2 *#1129|metadata 1 ?#1361
ResourceSliceSpec|allNodes 5 ^b|devices 6 *?#1088|driver 1 s|nodeName 3 ^s|nodeSelector 4 ^#513|partitionTypeAttribute 9 ^s|perDeviceNodeSelection 7 ^b|pool 2 #1128|sharedCounters 8 *?#1087|skipNodeOperations 10 *?s
=scheduling.k8s.io/v1
PriorityClass|description 4 ?s|globalDefault 3 ?b|metadata 1 ?#1364|preemptionPolicy 5 ^s|value 2 i
PriorityClassList|items 2 *#1133|metadata 1 ?#1361
=scheduling.k8s.io/v1alpha3
AllCompositeDisruptionMode
AllDisruptionMode
BasicSchedulingPolicy
CompositeBasicSchedulingPolicy
CompositeDisruptionMode|all 2 ^#1136|single 1 ^#1160
CompositeGangSchedulingPolicy|minGroupCount 1 i
CompositePodGroup|metadata 1 ?#1364|spec 2 #1146|status 3 ?#1147
CompositePodGroupList|items 2 *#1142|metadata 1 ?#1361
CompositePodGroupSchedulingConstraints|topology 1 *?#1162
CompositePodGroupSchedulingPolicy|basic 1 ^#1139|gang 2 ^#1141
CompositePodGroupSpec|disruptionMode 5 ^#1140|parentCompositePodGroupName 1 ^s|preemptionPolicy 8 ^s|priority 7 ^i|priorityClassName 6 ?s|schedulingConstraints 4 ^#1144|schedulingPolicy 3 #1145|workloadRef 2 ^#1181
CompositePodGroupStatus|conditions 1 *?#1346
CompositePodGroupTemplate|compositePodGroupTemplates 9 *?#1148|disruptionMode 4 ^#1140|name 1 s|podGroupTemplates 8 *?#1159|preemptionPolicy 7 ^s|priority 6 ^i|priorityClassName 5 ?s|schedulingConstraints 3 ^#1144|schedulingPolicy 2 #1145
DisruptionMode|all 2 ^#1137|single 1 ^#1161
GangSchedulingPolicy|minCount 1 i
PodGroup|metadata 1 ?#1364|spec 2 #1157|status 3 ?#1158
PodGroupList|items 2 *#1151|metadata 1 ?#1361
PodGroupResourceClaim|name 1 s|resourceClaimName 2 ^s|resourceClaimTemplateName 3 ^s
PodGroupResourceClaimStatus|name 1 s|resourceClaimName 2 ^s
PodGroupSchedulingConstraints|topology 1 *?#1162
PodGroupSchedulingPolicy|basic 1 ^#1138|gang 2 ^#1150
PodGroupSpec|disruptionMode 6 ^#1149|parentCompositePodGroupName 1 ^s|preemptionPolicy 9 ^s|priority 8 ^i|priorityClassName 7 ?s|resourceClaims 5 *?#1153|schedulingConstraints 4 ^#1155|schedulingPolicy 3 #1156|workloadRef 2 ^#1181
PodGroupStatus|conditions 1 *?#1346|resourceClaimStatuses 2 *?#1154
PodGroupTemplate|disruptionMode 5 ^#1149|name 1 s|preemptionPolicy 8 ^s|priority 7 ^i|priorityClassName 6 ?s|resourceClaims 4 *?#1153|schedulingConstraints 3 ^#1155|schedulingPolicy 2 #1156
SingleCompositeDisruptionMode
SingleDisruptionMode
TopologyConstraint|key 1 s
TypedLocalObjectReference|apiGroup 1 ?s|kind 2 s|name 3 s
Workload|metadata 1 ?#1364|spec 2 #1182
WorkloadCompositePodGroupAllDisruptionMode
WorkloadCompositePodGroupBasicSchedulingPolicy
WorkloadCompositePodGroupDisruptionMode|all 2 ^#1165|single 1 ^#1171
WorkloadCompositePodGroupGangSchedulingPolicy|minGroupCount 1 ^i
WorkloadCompositePodGroupSchedulingConstraints|topology 1 *?#1162
WorkloadCompositePodGroupSchedulingPolicy|basic 1 ^#1166|gang 2 ^#1168
WorkloadCompositePodGroupSingleDisruptionMode
WorkloadList|items 2 *#1164|metadata 1 ?#1361
WorkloadPodGroupAllDisruptionMode
WorkloadPodGroupBasicSchedulingPolicy
WorkloadPodGroupDisruptionMode|all 2 ^#1173|single 1 ^#1180
WorkloadPodGroupGangSchedulingPolicy|minCount 1 ^i
WorkloadPodGroupResourceClaim|name 1 s|resourceClaimName 2 ^s|resourceClaimTemplateName 3 ^s
WorkloadPodGroupSchedulingConstraints|topology 1 *?#1162
WorkloadPodGroupSchedulingPolicy|basic 1 ^#1174|gang 2 ^#1176
WorkloadPodGroupSingleDisruptionMode
WorkloadReference|templateName 2 s|workloadName 1 s
WorkloadSpec|compositePodGroupTemplates 3 *?#1148|controllerRef 1 ^#1163|podGroupTemplates 2 *#1159
=scheduling.k8s.io/v1beta1
AllCompositeDisruptionMode
AllDisruptionMode
BasicSchedulingPolicy
CompositeBasicSchedulingPolicy
CompositeDisruptionMode|all 2 ^#1184|single 1 ^#1206
CompositeGangSchedulingPolicy|minGroupCount 1 i
CompositePodGroupSchedulingConstraints|topology 1 *?#1208
CompositePodGroupSchedulingPolicy|basic 1 ^#1187|gang 2 ^#1189
CompositePodGroupTemplate|compositePodGroupTemplates 9 *?#1192|disruptionMode 4 ^#1188|name 1 s|podGroupTemplates 8 *?#1203|preemptionPolicy 7 ^s|priority 6 ^i|priorityClassName 5 ?s|schedulingConstraints 3 ^#1190|schedulingPolicy 2 #1191
DisruptionMode|all 2 ^#1185|single 1 ^#1207
GangSchedulingPolicy|minCount 1 i
PodGroup|metadata 1 ?#1364|spec 2 #1201|status 3 ?#1202
PodGroupList|items 2 *#1195|metadata 1 ?#1361
PodGroupResourceClaim|name 1 s|resourceClaimName 2 ^s|resourceClaimTemplateName 3 ^s
PodGroupResourceClaimStatus|name 1 s|resourceClaimName 2 ^s
PodGroupSchedulingConstraints|topology 1 *?#1208
PodGroupSchedulingPolicy|basic 1 ^#1186|gang 2 ^#1194
PodGroupSpec|disruptionMode 6 ^#1193|parentCompositePodGroupName 1 ^s|preemptionPolicy 9 ^s|priority 8 ^i|priorityClassName 7 ?s|resourceClaims 5 *?#1197|schedulingConstraints 4 ^#1199|schedulingPolicy 3 #1200|workloadRef 2 ^#1212
PodGroupStatus|conditions 1 *?#1346|resourceClaimStatuses 2 *?#1198
PodGroupTemplate|disruptionMode 5 ^#1193|name 1 s|preemptionPolicy 8 ^s|priority 7 ^i|priorityClassName 6 ?s|resourceClaims 4 *?#1197|schedulingConstraints 3 ^#1199|schedulingPolicy 2 #1200
PriorityClass|description 4 ?s|globalDefault 3 ?b|metadata 1 ?#1364|preemptionPolicy 5 ^s|value 2 i
PriorityClassList|items 2 *#1204|metadata 1 ?#1361
SingleCompositeDisruptionMode
SingleDisruptionMode
TopologyConstraint|key 1 s
TypedLocalObjectReference|apiGroup 1 ?s|kind 2 s|name 3 s
Workload|metadata 1 ?#1364|spec 2 #1213
WorkloadList|items 2 *#1210|metadata 1 ?#1361
WorkloadReference|templateName 2 s|workloadName 1 s
WorkloadSpec|compositePodGroupTemplates 3 *?#1192|controllerRef 1 ^#1209|podGroupTemplates 2 *#1203
=storage.k8s.io/v1
CSIDriver|metadata 1 ?#1364|spec 2 #1217
CSIDriverList|items 2 *#1215|metadata 1 ?#1361
CSIDriverSpec|attachRequired 1 ^b|fsGroupPolicy 5 ^s|nodeAllocatableUpdatePeriodSeconds 9 ^i|podInfoOnMount 2 ^b|preventPodSchedulingIfMissing 11 ^b|requiresRepublish 7 ^b|seLinuxMount 8 ^b|serviceAccountTokenInSecrets 10 ^b|storageCapacity 4 ^b|tokenRequests 6 *?#1229|volumeLifecycleModes 3 *?s
CSINode|metadata 1 ?#1364|spec 2 #1221|status 3 ?#1222
CSINodeDriver|allocatable 4 ^#1238|name 1 s|nodeID 2 s|topologyKeys 3 *s
CSINodeList|items 2 *#1218|metadata 1 ?#1361
CSINodeSpec|drivers 1 *#1219
CSINodeStatus|storageHealth 1 *?#1227
CSIStorageCapacity|capacity 4 ^q|maximumVolumeSize 5 ^q|metadata 1 ?#1364|nodeTopology 2 ^#1358|storageClassName 3 s
CSIStorageCapacityList|items 2 *#1223|metadata 1 ?#1361
StorageClass|allowVolumeExpansion 6 ^b|allowedTopologies 8 *?#624|metadata 1 ?#1364|mountOptions 5 *?s|parameters 3 ?{}s|provisioner 2 s|reclaimPolicy 4 ^s|volumeBindingMode 7 ^s
StorageClassList|items 2 *#1225|metadata 1 ?#1361
StorageHealth|healthConditions 2 *?#1228|name 1 s
StorageHealthCondition|accessMode 4 ^s|lastTransitionTime 6 ?t|message 3 ?s|reason 2 s|status 1 s|volumeMode 5 ^s
TokenRequest|audience 1 s|expirationSeconds 2 ^i
VolumeAttachment|metadata 1 ?#1364|spec 2 #1233|status 3 ?#1234
VolumeAttachmentList|items 2 *#1230|metadata 1 ?#1361
VolumeAttachmentSource|inlineVolumeSpec 2 ^#532|persistentVolumeName 1 ^s
VolumeAttachmentSpec|attacher 1 s|nodeName 3 s|source 2 #1232
VolumeAttachmentStatus|attachError 3 ^#1237|attached 1 b|attachmentMetadata 2 ?{}s|detachError 4 ^#1237
VolumeAttributesClass|driverName 2 s|metadata 1 ?#1364|parameters 3 ?{}s
VolumeAttributesClassList|items 2 *#1235|metadata 1 ?#1361
VolumeError|errorCode 3 ^i|message 2 ?s|time 1 ?t
VolumeNodeResources|count 1 ^i
=storage.k8s.io/v1alpha1
CSIStorageCapacity|capacity 4 ^q|maximumVolumeSize 5 ^q|metadata 1 ?#1364|nodeTopology 2 ^#1358|storageClassName 3 s
CSIStorageCapacityList|items 2 *#1240|metadata 1 ?#1361
VolumeAttachment|metadata 1 ?#1364|spec 2 #1245|status 3 ?#1246
VolumeAttachmentList|items 2 *#1242|metadata 1 ?#1361
VolumeAttachmentSource|inlineVolumeSpec 2 ^#532|persistentVolumeName 1 ^s
VolumeAttachmentSpec|attacher 1 s|nodeName 3 s|source 2 #1244
VolumeAttachmentStatus|attachError 3 ^#1249|attached 1 b|attachmentMetadata 2 ?{}s|detachError 4 ^#1249
VolumeAttributesClass|driverName 2 s|metadata 1 ?#1364|parameters 3 ?{}s
VolumeAttributesClassList|items 2 *#1247|metadata 1 ?#1361
VolumeError|errorCode 3 ^i|message 2 ?s|time 1 ?t
=storage.k8s.io/v1beta1
CSIDriver|metadata 1 ?#1364|spec 2 #1253
CSIDriverList|items 2 *#1251|metadata 1 ?#1361
CSIDriverSpec|attachRequired 1 ^b|fsGroupPolicy 5 ^s|nodeAllocatableUpdatePeriodSeconds 9 ^i|podInfoOnMount 2 ^b|preventPodSchedulingIfMissing 11 ^b|requiresRepublish 7 ^b|seLinuxMount 8 ^b|serviceAccountTokenInSecrets 10 ^b|storageCapacity 4 ^b|tokenRequests 6 *?#1265|volumeLifecycleModes 3 *?s
CSINode|metadata 1 ?#1364|spec 2 #1257|status 3 ?#1258
CSINodeDriver|allocatable 4 ^#1274|name 1 s|nodeID 2 s|topologyKeys 3 *s
CSINodeList|items 2 *#1254|metadata 1 ?#1361
CSINodeSpec|drivers 1 *#1255
CSINodeStatus|storageHealth 1 *?#1263
CSIStorageCapacity|capacity 4 ^q|maximumVolumeSize 5 ^q|metadata 1 ?#1364|nodeTopology 2 ^#1358|storageClassName 3 s
CSIStorageCapacityList|items 2 *#1259|metadata 1 ?#1361
StorageClass|allowVolumeExpansion 6 ^b|allowedTopologies 8 *?#624|metadata 1 ?#1364|mountOptions 5 *?s|parameters 3 ?{}s|provisioner 2 s|reclaimPolicy 4 ^s|volumeBindingMode 7 ^s
StorageClassList|items 2 *#1261|metadata 1 ?#1361
StorageHealth|healthConditions 2 *?#1264|name 1 s
StorageHealthCondition|accessMode 4 ^s|lastTransitionTime 6 ?t|message 3 ?s|reason 2 s|status 1 s|volumeMode 5 ^s
TokenRequest|audience 1 s|expirationSeconds 2 ^i
VolumeAttachment|metadata 1 ?#1364|spec 2 #1269|status 3 ?#1270
VolumeAttachmentList|items 2 *#1266|metadata 1 ?#1361
VolumeAttachmentSource|inlineVolumeSpec 2 ^#532|persistentVolumeName 1 ^s
VolumeAttachmentSpec|attacher 1 s|nodeName 3 s|source 2 #1268
VolumeAttachmentStatus|attachError 3 ^#1273|attached 1 b|attachmentMetadata 2 ?{}s|detachError 4 ^#1273
VolumeAttributesClass|driverName 2 s|metadata 1 ?#1364|parameters 3 ?{}s
VolumeAttributesClassList|items 2 *#1271|metadata 1 ?#1361
VolumeError|errorCode 3 ^i|message 2 ?s|time 1 ?t
VolumeNodeResources|count 1 ^i
=storagemigration.k8s.io/v1
StorageVersionMigration|metadata 1 ?#1364|spec 2 ?#1278|status 3 ?#1279
StorageVersionMigrationList|items 2 *#1276|metadata 1 ?#1361
StorageVersionMigrationSpec|resource 1 #1353
StorageVersionMigrationStatus|conditions 1 *?#1346|resourceVersion 2 ?s
=storagemigration.k8s.io/v1alpha1
GroupVersionResource|group 1 ?s|version 2 ?s|resource 3 ?s
MigrationCondition|type 1 s|status 2 s|lastUpdateTime 3 ?t|reason 4 ?s|message 5 ?s|observedGeneration 6 ?i
StorageVersionMigration|metadata 1 ?#1364|spec 2 ?#1285|status 3 ?#1286
StorageVersionMigrationList|items 2 *#1283|metadata 1 ?#1361
StorageVersionMigrationSpec|resource 1 #1281|continueToken 2 ?s
StorageVersionMigrationStatus|conditions 1 *?#1282|resourceVersion 2 ?s
=storagemigration.k8s.io/v1beta1
StorageVersionMigration|metadata 1 ?#1364|spec 2 ?#1290|status 3 ?#1291
StorageVersionMigrationList|items 2 *#1288|metadata 1 ?#1361
StorageVersionMigrationSpec|resource 1 #1353
StorageVersionMigrationStatus|conditions 1 *?#1346|resourceVersion 2 ?s
=apiextensions.k8s.io/v1
ConversionRequest|desiredAPIVersion 2 s|objects 3 *r|uid 1 s
ConversionResponse|convertedObjects 2 *r|result 3 #1374|uid 1 s
ConversionReview|request 1 ^#1293|response 2 ^#1294
CustomResourceColumnDefinition|description 4 ?s|format 3 ?s|jsonPath 6 s|name 1 s|priority 5 ?i|type 2 s
CustomResourceConversion|strategy 1 s|webhook 2 ^#1315
CustomResourceDefinition|metadata 1 ?#1364|spec 2 #1302|status 3 ?#1303
CustomResourceDefinitionCondition|lastTransitionTime 3 ?t|message 5 ?s|observedGeneration 6 ?i|reason 4 ?s|status 2 s|type 1 s
CustomResourceDefinitionList|items 2 *#1298|metadata 1 ?#1361
CustomResourceDefinitionNames|categories 6 *?s|kind 4 s|listKind 5 ?s|plural 1 s|shortNames 3 *?s|singular 2 ?s
CustomResourceDefinitionSpec|conversion 9 ^#1297|group 1 s|names 3 #1301|preserveUnknownFields 10 ?b|scope 4 s|versions 7 *#1304
CustomResourceDefinitionStatus|acceptedNames 2 #1301|conditions 1 *#1299|observedGeneration 4 ?i|storedVersions 3 *s
CustomResourceDefinitionVersion|additionalPrinterColumns 6 *?#1296|deprecated 7 ?b|deprecationWarning 8 ^s|name 1 s|schema 4 ^#1308|selectableFields 9 *?#1311|served 2 b|storage 3 b|subresources 5 ^#1307
CustomResourceSubresourceScale|labelSelectorPath 3 ^s|specReplicasPath 1 s|statusReplicasPath 2 s
CustomResourceSubresourceStatus
CustomResourceSubresources|scale 2 ^#1305|status 1 ^#1306
CustomResourceValidation|openAPIV3Schema 1 ^#1310
ExternalDocumentation|description 1 ?s|url 2 ?s
JSONSchemaProps|additionalItems 33 ^B|additionalProperties 30 ^B|allOf 25 *?#1310|anyOf 27 *?#1310|default 8 ^r|definitions 34 ?{}#1310|dependencies 32 ?{}S|description 4 ?s|enum 20 *?r|example 36 ^r|exclusiveMaximum 10 ?b|exclusiveMinimum 12 ?b|externalDocs 35 ^#1309|format 6 ?s|id 1 ?s|items 24 ^A|maxItems 16 ^i|maxLength 13 ^i|maxProperties 21 ^i|maximum 9 ^d|minItems 17 ^i|minLength 14 ^i|minProperties 22 ^i|minimum 11 ^d|multipleOf 19 ^d|not 28 ^#1310|nullable 37 ?b|oneOf 26 *?#1310|pattern 15 ?s|patternProperties 31 ?{}#1310|properties 29 ?{}#1310|$ref 3 ^s|required 23 *?s|$schema 2 ?s|title 7 ?s|type 5 ?s|uniqueItems 18 ?b|x-kubernetes-embedded-resource 39 ?b|x-kubernetes-int-or-string 40 ?b|x-kubernetes-list-map-keys 41 *?s|x-kubernetes-list-type 42 ^s|x-kubernetes-map-type 43 ^s|x-kubernetes-preserve-unknown-fields 38 ^b|x-kubernetes-validations 44 *?#1313
SelectableField|jsonPath 1 s
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
ValidationRule|fieldPath 5 ?s|message 2 ?s|messageExpression 3 ?s|optionalOldSelf 6 ^b|reason 4 ^s|rule 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#1312|url 3 ^s
WebhookConversion|clientConfig 2 ^#1314|conversionReviewVersions 3 *s
=apiextensions.k8s.io/v1beta1
ConversionRequest|desiredAPIVersion 2 s|objects 3 *r|uid 1 s
ConversionResponse|convertedObjects 2 *r|result 3 #1374|uid 1 s
ConversionReview|request 1 ^#1317|response 2 ^#1318
CustomResourceColumnDefinition|JSONPath 6 s|description 4 ?s|format 3 ?s|name 1 s|priority 5 ?i|type 2 s
CustomResourceConversion|conversionReviewVersions 3 *?s|strategy 1 s|webhookClientConfig 2 ^#1338
CustomResourceDefinition|metadata 1 ?#1364|spec 2 #1326|status 3 ?#1327
CustomResourceDefinitionCondition|lastTransitionTime 3 ?t|message 5 ?s|observedGeneration 6 ?i|reason 4 ?s|status 2 s|type 1 s
CustomResourceDefinitionList|items 2 *#1322|metadata 1 ?#1361
CustomResourceDefinitionNames|categories 6 *?s|kind 4 s|listKind 5 ?s|plural 1 s|shortNames 3 *?s|singular 2 ?s
CustomResourceDefinitionSpec|additionalPrinterColumns 8 *?#1320|conversion 9 ^#1321|group 1 s|names 3 #1325|preserveUnknownFields 10 ^b|scope 4 s|selectableFields 11 *?#1335|subresources 6 ^#1331|validation 5 ^#1332|version 2 ?s|versions 7 *?#1328
CustomResourceDefinitionStatus|acceptedNames 2 #1325|conditions 1 *#1323|observedGeneration 4 ?i|storedVersions 3 *s
CustomResourceDefinitionVersion|additionalPrinterColumns 6 *?#1320|deprecated 7 ?b|deprecationWarning 8 ^s|name 1 s|schema 4 ^#1332|selectableFields 9 *?#1335|served 2 b|storage 3 b|subresources 5 ^#1331
CustomResourceSubresourceScale|labelSelectorPath 3 ^s|specReplicasPath 1 s|statusReplicasPath 2 s
CustomResourceSubresourceStatus
CustomResourceSubresources|scale 2 ^#1329|status 1 ^#1330
CustomResourceValidation|openAPIV3Schema 1 ^#1334
ExternalDocumentation|description 1 ?s|url 2 ?s
JSONSchemaProps|additionalItems 33 ^B|additionalProperties 30 ^B|allOf 25 *?#1334|anyOf 27 *?#1334|default 8 ^r|definitions 34 ?{}#1334|dependencies 32 ?{}S|description 4 ?s|enum 20 *?r|example 36 ^r|exclusiveMaximum 10 ?b|exclusiveMinimum 12 ?b|externalDocs 35 ^#1333|format 6 ?s|id 1 ?s|items 24 ^A|maxItems 16 ^i|maxLength 13 ^i|maxProperties 21 ^i|maximum 9 ^d|minItems 17 ^i|minLength 14 ^i|minProperties 22 ^i|minimum 11 ^d|multipleOf 19 ^d|not 28 ^#1334|nullable 37 ?b|oneOf 26 *?#1334|pattern 15 ?s|patternProperties 31 ?{}#1334|properties 29 ?{}#1334|$ref 3 ^s|required 23 *?s|$schema 2 ?s|title 7 ?s|type 5 ?s|uniqueItems 18 ?b|x-kubernetes-embedded-resource 39 ?b|x-kubernetes-int-or-string 40 ?b|x-kubernetes-list-map-keys 41 *?s|x-kubernetes-list-type 42 ^s|x-kubernetes-map-type 43 ^s|x-kubernetes-preserve-unknown-fields 38 ^b|x-kubernetes-validations 44 *?#1337
SelectableField|jsonPath 1 s
ServiceReference|name 2 s|namespace 1 s|path 3 ^s|port 4 ^i
ValidationRule|fieldPath 5 ?s|message 2 ?s|messageExpression 3 ?s|optionalOldSelf 6 ^b|reason 4 ^s|rule 1 s
WebhookClientConfig|caBundle 2 ?y|service 1 ^#1336|url 3 ^s
=meta.k8s.io/v1
APIGroup|name 1 s|preferredVersion 3 ?#1355|serverAddressByClientCIDRs 4 *?#1372|versions 2 *#1355
APIGroupList|groups 1 *#1340
APIResource|categories 7 *?s|group 8 ?s|kind 3 s|name 1 s|namespaced 2 b|shortNames 5 *?s|singularName 6 s|storageVersionHash 10 ?s|verbs 4 #1381|version 9 ?s
APIResourceList|groupVersion 1 s|resources 2 *#1342
APIVersions|serverAddressByClientCIDRs 2 *#1372|versions 1 *s
ApplyOptions|dryRun 1 *?s|fieldManager 3 s|force 2 b
Condition|lastTransitionTime 4 t|message 6 s|observedGeneration 3 ?i|reason 5 s|status 2 s|type 1 s
CreateOptions|dryRun 1 *?s|fieldManager 3 ?s|fieldValidation 4 ?s
DeleteOptions|dryRun 5 *?s|gracePeriodSeconds 1 ^i|ignoreStoreReadErrorWithClusterBreakingPotential 6 ^b|orphanDependents 3 ^b|preconditions 2 ^#1370|propagationPolicy 4 ^s
Duration|duration 1 i
FieldSelectorRequirement|key 1 s|operator 2 s|values 3 *?s
GetOptions|resourceVersion 1 ?s
GroupKind|group 1 s|kind 2 s
GroupResource|group 1 s|resource 2 s
GroupVersion|group 1 s|version 2 s
GroupVersionForDiscovery|groupVersion 1 s|version 2 s
GroupVersionKind|group 1 s|kind 3 s|version 2 s
GroupVersionResource|group 1 s|resource 3 s|version 2 s
LabelSelector|matchExpressions 2 *?#1359|matchLabels 1 ?{}s
LabelSelectorRequirement|key 1 s|operator 2 s|values 3 *?s
List|items 2 *r|metadata 1 ?#1361
ListMeta|continue 3 ?s|remainingItemCount 4 ^i|resourceVersion 2 ?s|selfLink 1 ?s|shardInfo 5 ^#1373
ListOptions|allowWatchBookmarks 9 ?b|continue 8 ?s|fieldSelector 2 ?s|labelSelector 1 ?s|limit 7 ?i|resourceVersion 4 ?s|resourceVersionMatch 10 ?s|sendInitialEvents 11 ^b|shardSelector 15 ?s|timeoutSeconds 5 ^i|watch 3 ?b
ManagedFieldsEntry|apiVersion 3 ?s|fieldsType 6 ?s|fieldsV1 7 ^r|manager 1 ?s|operation 2 ?s|subresource 8 ?s|time 4 ^t
ObjectMeta|annotations 12 ?{}s|creationTimestamp 8 !t|deletionGracePeriodSeconds 10 ^i|deletionTimestamp 9 ^t|finalizers 14 *?s|generateName 2 ?s|generation 7 ?i|labels 11 ?{}s|managedFields 17 *?#1363|name 1 ?s|namespace 3 ?s|ownerReferences 13 *?#1365|resourceVersion 6 ?s|selfLink 4 ?s|uid 5 ?s
OwnerReference|apiVersion 5 s|blockOwnerDeletion 7 ^b|controller 6 ^b|kind 1 s|name 3 s|uid 4 s
PartialObjectMetadata|metadata 1 ?#1364
PartialObjectMetadataList|items 2 *#1366|metadata 1 ?#1361
Patch
PatchOptions|dryRun 1 *?s|fieldManager 3 ?s|fieldValidation 4 ?s|force 2 ^b
Preconditions|resourceVersion 2 ^s|uid 1 ^s
RootPaths|paths 1 *s
ServerAddressByClientCIDR|clientCIDR 1 s|serverAddress 2 s
ShardInfo|selector 1 s
Status|code 6 ?i|details 5 ^#1376|message 3 ?s|metadata 1 ?#1361|reason 4 ?s|status 2 ?s
StatusCause|field 3 ?s|message 2 ?s|reason 1 ?s
StatusDetails|causes 4 *?#1375|group 2 ?s|kind 3 ?s|name 1 ?s|retryAfterSeconds 5 ?i|uid 6 ?s
TableOptions|includeObject 1 ?s
Timestamp|nanos 2 i|seconds 1 i
TypeMeta|apiVersion 2 ?s|kind 1 ?s
UpdateOptions|dryRun 1 *?s|fieldManager 2 ?s|fieldValidation 3 ?s
Verbs|items 1 *s
WatchEvent|object 2 r|type 1 s
=meta.k8s.io/v1beta1
PartialObjectMetadataList|items 1 *#1366|metadata 2 ?#1361
=apiregistration.k8s.io/v1
APIService|metadata 1 ?#1364|spec 2 ?#1389|status 3 ?#1390
APIServiceCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
APIServiceList|items 2 *#1386|metadata 1 ?#1361
APIServiceSpec|caBundle 5 ?y|group 2 ?s|groupPriorityMinimum 7 i|insecureSkipTLSVerify 4 ?b|service 1 ^#1391|version 3 ?s|versionPriority 8 i
APIServiceStatus|conditions 1 *?#1387
ServiceReference|name 2 ?s|namespace 1 ?s|port 3 ^i
=apiregistration.k8s.io/v1beta1
APIService|metadata 1 ?#1364|spec 2 ?#1396|status 3 ?#1397
APIServiceCondition|lastTransitionTime 3 ?t|message 5 ?s|reason 4 ?s|status 2 s|type 1 s
APIServiceList|items 2 *#1393|metadata 1 ?#1361
APIServiceSpec|caBundle 5 ?y|group 2 ?s|groupPriorityMinimum 7 i|insecureSkipTLSVerify 4 ?b|service 1 ^#1398|version 3 ?s|versionPriority 8 i
APIServiceStatus|conditions 1 *?#1394
ServiceReference|name 2 ?s|namespace 1 ?s|port 3 ^i`;
