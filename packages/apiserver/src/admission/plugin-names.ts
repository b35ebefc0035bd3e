// The names for --help, where upstream's manual tells the reader to look. `admissionPlugins` asserts that they are right.

/** The plugins are listed in the order in which they run. With --optional-node-restriction, NodeRestriction is off. */
export const defaultPlugins: readonly string[] = `
  NamespaceLifecycle LimitRanger ServiceAccount NodeRestriction TaintNodesByCondition PodSecurity Priority
  DefaultTolerationSeconds DefaultStorageClass StorageObjectInUseProtection PodGroupProtection
  PersistentVolumeClaimResize RuntimeClass CertificateApproval CertificateSigning ClusterTrustBundleAttest
  CertificateSubjectRestriction DefaultIngressClass PodTopologyLabels NodeDeclaredFeatureValidator PodResizeValidator
  MutatingAdmissionPolicy MutatingAdmissionWebhook ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota`
  .trim()
  .split(/\s+/);

export const optionalPlugins: readonly string[] = `
  AlwaysAdmit AlwaysDeny AlwaysPullImages DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration
  ImagePolicyWebhook LimitPodHardAntiAffinityTopology NamespaceAutoProvision NamespaceExists
  OwnerReferencesPermissionEnforcement PodNodeSelector PodTolerationRestriction`
  .trim()
  .split(/\s+/);
