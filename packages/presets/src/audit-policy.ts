/**
 * Records who changed what, which `wherry why` needs; it costs a few microseconds per write. The file is written only
 * once, so a user can edit it in the cluster's folder and restart the API servers.
 */
export const auditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # Written every few seconds, and of no use for finding causes.
  - level: None
    resources:
      - { group: coordination.k8s.io, resources: [leases] }
      - { group: "", resources: [events] }
      - { group: events.k8s.io, resources: [events] }
  - level: Metadata
    verbs: [create, update, patch, delete, deletecollection]
  # Shows when the control plane and the kubelets have to list again.
  - level: Metadata
    verbs: [list, watch]
    users: [system:kube-scheduler, system:kube-controller-manager]
    resources: [{ group: "", resources: [pods] }]
    namespaces: [""]
  - level: Metadata
    verbs: [list, watch]
    userGroups: [system:nodes]
    resources: [{ group: "", resources: [pods] }]
    namespaces: [""]
`;
