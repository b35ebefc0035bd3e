// The waits of kube-apiserver that Wherry does not have.
import type { UpstreamWait } from './upstream-wait.ts';

export const apiserverWaits: readonly UpstreamWait[] = [
  {
    name: 'admission-policy-refresh',
    source: 'k8s.io/apiserver/pkg/admission/plugin/policy/generic/policy_source.go, policyRefreshIntervalDefault',
    length: 'every second',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'A new admission policy or binding takes effect at once in Wherry, and up to a second later upstream.',
    },
  },
  {
    name: 'admission-discovery',
    source: 'k8s.io/apiserver/pkg/server/options/admission.go, discoveryRESTMapper',
    length: 'every 30 s',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's admission knows a new kind at once. Upstream's needs up to 30 s, for example for the parameters of a policy.",
    },
  },
  {
    name: 'eviction-conflict',
    source: 'pkg/registry/core/pod/storage/eviction.go, EvictionsRetry',
    length: '0.5 s, up to 20 times',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry repeats an eviction at once after a conflict. Upstream waits half a second.',
    },
  },
  {
    name: 'definition-established',
    source: 'k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go, updateCustomResourceDefinition',
    length: '5 s if --apiserver-count is above 1',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's API server takes no --apiserver-count above 1, which upstream has deprecated.",
    },
  },
  {
    name: 'aggregated-discovery',
    source: 'k8s.io/kube-aggregator/pkg/apiserver/handler_discovery.go, Run',
    length: 'every minute',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry reads the discovery of an extension API server at each check of its availability, so every 30 s.',
    },
  },
];
