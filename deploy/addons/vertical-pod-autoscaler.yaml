# Upstream's two CRDs and the daemon's RBAC, for `wherry up --vertical-pod-autoscaler`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: verticalpodautoscalers.autoscaling.k8s.io
  annotations:
    api-approved.kubernetes.io: 'https://github.com/kubernetes/kubernetes/pull/63797'
spec:
  group: autoscaling.k8s.io
  scope: Namespaced
  names:
    kind: VerticalPodAutoscaler
    listKind: VerticalPodAutoscalerList
    plural: verticalpodautoscalers
    singular: verticalpodautoscaler
    shortNames: [vpa]
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            metadata: { type: object }
            spec:
              type: object
              properties:
                targetRef:
                  type: object
                  properties:
                    apiVersion: { type: string }
                    kind: { type: string }
                    name: { type: string }
                  required: [kind, name]
                  x-kubernetes-map-type: atomic
                updatePolicy:
                  type: object
                  properties:
                    updateMode:
                      type: string
                      enum: ['Off', Initial, Recreate, InPlaceOrRecreate, Auto]
                    minReplicas: { type: integer, format: int32 }
                    evictionRequirements:
                      type: array
                      items:
                        type: object
                        properties:
                          resources:
                            type: array
                            items: { type: string }
                          changeRequirement:
                            type: string
                            enum: [TargetHigherThanRequests, TargetLowerThanRequests]
                        required: [resources, changeRequirement]
                resourcePolicy:
                  type: object
                  properties:
                    containerPolicies:
                      type: array
                      items:
                        type: object
                        properties:
                          containerName: { type: string }
                          mode:
                            type: string
                            enum: [Auto, 'Off']
                          minAllowed:
                            type: object
                            additionalProperties:
                              anyOf:
                                - { type: integer }
                                - { type: string }
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          maxAllowed:
                            type: object
                            additionalProperties:
                              anyOf:
                                - { type: integer }
                                - { type: string }
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          controlledResources:
                            type: array
                            items: { type: string }
                          controlledValues:
                            type: string
                            enum: [RequestsAndLimits, RequestsOnly]
                recommenders:
                  type: array
                  items:
                    type: object
                    properties:
                      name: { type: string }
                    required: [name]
              required: [targetRef]
            status:
              type: object
              properties:
                recommendation:
                  type: object
                  properties:
                    containerRecommendations:
                      type: array
                      items:
                        type: object
                        properties:
                          containerName: { type: string }
                          target:
                            type: object
                            additionalProperties:
                              anyOf:
                                - { type: integer }
                                - { type: string }
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          lowerBound:
                            type: object
                            additionalProperties:
                              anyOf:
                                - { type: integer }
                                - { type: string }
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          upperBound:
                            type: object
                            additionalProperties:
                              anyOf:
                                - { type: integer }
                                - { type: string }
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          uncappedTarget:
                            type: object
                            additionalProperties:
                              anyOf:
                                - { type: integer }
                                - { type: string }
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                        required: [target]
                conditions:
                  type: array
                  items:
                    type: object
                    properties:
                      type: { type: string }
                      status: { type: string }
                      lastTransitionTime: { type: string, format: date-time, nullable: true }
                      reason: { type: string }
                      message: { type: string }
                    required: [type, status]
          required: [spec]
      subresources:
        status: {}
      additionalPrinterColumns:
        - { name: Mode, jsonPath: '.spec.updatePolicy.updateMode', type: string }
        - { name: CPU, jsonPath: '.status.recommendation.containerRecommendations[0].target.cpu', type: string }
        - { name: Mem, jsonPath: '.status.recommendation.containerRecommendations[0].target.memory', type: string }
        - name: Provided
          jsonPath: '.status.conditions[?(@.type==''RecommendationProvided'')].status'
          type: string
        - { name: Age, jsonPath: '.metadata.creationTimestamp', type: date }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: verticalpodautoscalercheckpoints.autoscaling.k8s.io
  annotations:
    api-approved.kubernetes.io: 'https://github.com/kubernetes/kubernetes/pull/63797'
spec:
  group: autoscaling.k8s.io
  scope: Namespaced
  names:
    kind: VerticalPodAutoscalerCheckpoint
    listKind: VerticalPodAutoscalerCheckpointList
    plural: verticalpodautoscalercheckpoints
    singular: verticalpodautoscalercheckpoint
    shortNames: [vpacheckpoint]
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            metadata: { type: object }
            spec:
              type: object
              properties:
                vpaObjectName: { type: string }
                containerName: { type: string }
            status:
              type: object
              properties:
                lastUpdateTime: { type: string, format: date-time, nullable: true }
                version: { type: string }
                cpuHistogram:
                  type: object
                  properties:
                    referenceTimestamp: { type: string, format: date-time, nullable: true }
                    bucketWeights: { type: object, x-kubernetes-preserve-unknown-fields: true }
                    totalWeight: { type: number }
                memoryHistogram:
                  type: object
                  properties:
                    referenceTimestamp: { type: string, format: date-time, nullable: true }
                    bucketWeights: { type: object, x-kubernetes-preserve-unknown-fields: true }
                    totalWeight: { type: number }
                firstSampleStart: { type: string, format: date-time, nullable: true }
                lastSampleStart: { type: string, format: date-time, nullable: true }
                totalSamplesCount: { type: integer }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: wherry:vertical-pod-autoscaler
rules:
  - apiGroups: [autoscaling.k8s.io]
    resources: [verticalpodautoscalers]
    verbs: [get, list, watch]
  - apiGroups: [autoscaling.k8s.io]
    resources: [verticalpodautoscalers/status]
    verbs: [patch]
  - apiGroups: [autoscaling.k8s.io]
    resources: [verticalpodautoscalercheckpoints]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [metrics.k8s.io]
    resources: [pods]
    verbs: [get, list]
  - apiGroups: ['']
    resources: [pods, limitranges]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods, pods/resize]
    verbs: [patch]
  - apiGroups: ['']
    resources: [pods/eviction]
    verbs: [create]
  - apiGroups: ['']
    resources: [events]
    verbs: [create, patch]
  # To find the pods of an autoscaler's target.
  - apiGroups: ['']
    resources: [replicationcontrollers]
    verbs: [get]
  - apiGroups: [apps]
    resources: [daemonsets, deployments, replicasets, statefulsets]
    verbs: [get]
  - apiGroups: [batch]
    resources: [cronjobs, jobs]
    verbs: [get]
  - apiGroups: ['*']
    resources: ['*/scale']
    verbs: [get]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [mutatingwebhookconfigurations]
    verbs: [create]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [mutatingwebhookconfigurations]
    verbs: [patch]
    resourceNames: [vpa-webhook-config]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: wherry:vertical-pod-autoscaler
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: wherry:vertical-pod-autoscaler
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: 'wherry:vertical-pod-autoscaler' }
