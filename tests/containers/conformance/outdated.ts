/** Tests of 1.20 that every newer Kubernetes fails, by a part of their names. */
export const outdated: Readonly<Record<string, string>> = {
  'ServiceAccounts should allow opting out of API token automount': 'since 1.24 accounts have no Secrets',
  'ServiceAccounts should mount an API token into pods': 'since 1.24 accounts have no Secrets',
  'Kubectl version should check is all data is printed': 'kubectl prints its version in another form since 1.28',
  'Events API should ensure that an event can be fetched, patched': 'notes of events are immutable',
  'update strategy is RollingUpdate': 'it expects "creationTimestamp":null in templates, which is gone since 1.34',
  'lifecycle of Pods and PodStatus': 'it does not try again after a conflict with the kubelet, as it does since 1.22',
  'creating Ingress API operations':
    'it does not try again after a conflict with an ingress controller, as it does now',
  'works for CRD with validation schema': 'unknown fields are told with their whole path since 1.25',
  'should create service with ipv4,v6 cluster ip': 'a Service with two IP families has to say its policy by now',
  'should create service with ipv6,v4 cluster ip': 'a Service with two IP families has to say its policy by now',
};
