// What is accepted in the cases of the other oracles.
import { type Accepted, ofStep } from './entry.ts';

export const acceptedOfOracles: readonly Accepted[] = [
  {
    signs: /^apiserver logs informer started for/,
    reason: "Upstream starts an informer for a policy's parameters. Wherry reads them from its watch cache",
  },
  {
    signs:
      /^apiserver logs (Couldn't parse request|Error - invalid timeout|Failed to convert options|Unhandled Error: requested \[)/,
    reason: "Wherry tells a malformed request's mistake to its client, and does not log it",
  },
  {
    signs: /^apiserver (logs (Terminating all watchers|failed to prepare current)|.*(dropped|oracle)\.example\.com)/,
    instead: 'code=500,component=apiserver,group=dropped.example.com',
    reason:
      'Upstream starts a converted cache for each version of a CRD, and answers 429 meanwhile. Wherry converts when a client reads',
  },
  {
    signs: /code=500,.*resource=configmaps,.*verb=WATCH/,
    instead: 'code=400',
    reason: 'A resourceVersion that is not a number gets 400',
  },
  {
    signs:
      /moves (apiextensions_apiserver_validation_ratcheting|apiserver_cel_|kube_apiserver_pod_logs_insecure|plugin_manager_total|job_controller_jobs_by_external)/,
    reason: 'Wherry lacks these. They move whenever the feature is used, and tell of no failure',
  },
  {
    signs: /moves authentication_token_cache_fetch_total/,
    instead: 'authentication_attempts{result=error}',
    reason: "Wherry's metrics of the token cache count only the tokens that go to a webhook",
  },
  ofStep(/Unhandled Error: failed calling webhook "ignored/, 'Failed calling webhook, failing open'),
  {
    signs: /^controller-manager logs (Deleting ServiceCIDR no longer|Waiting for an external)/,
    reason: 'These tell of no failure. Wherry logs its writes as plans, or has the event or condition alone',
  },
  {
    signs:
      /^controller-manager logs (Failed to get node|Unhandled Error: (ReplicaSet has no controller|daemonset-corners\/ID))/,
    reason: 'Wherry handles these without an error: an unscheduled pod, an ownerless ReplicaSet and a long name',
  },
  ofStep(/Unhandled Error: pods "refused-"/, 'daemonset-corners/refused failed with'),
  {
    signs: /extension_point=PostFilter.*status=Error/,
    instead: 'scheduler_unschedulable_pods{plugin=VolumeRestrictions',
    reason: 'No PostFilter fails for a pod whose claim is missing',
  },
  ofStep(/^kubelet logs Failed to generate sandbox config/, 'CreatePodSandbox for pod failed'),
  ofStep(/^kubelet logs Failed to prepare subPath/, 'start failed in pod local-sub-path-link-out'),
  {
    signs: /^kubelet logs (Failed to pull image|PullImage from|.*image-absent_).* … connection refused/,
    instead: 'PullImage from image service failed',
    reason: "The oracle's registry answers 404 to Wherry's node, and the official node cannot reach it",
  },
  {
    signs: /^kubelet logs ExecSync .* … deadline exceeded/,
    instead: 'ExecSync cmd from runtime service failed',
    reason: "The words are containerd's, and Wherry's node runs on Docker",
  },
  {
    signs: /^kubelet logs Unable to retrieve pull secret/,
    reason: 'Wherry reads pull secrets only when it needs them, and this image is present',
  },
  {
    signs:
      /^kubelet logs (MountVolume.MountDevice succeeded|UnmountDevice succeeded|operationExecutor.UnmountDevice started|kubernetes.io\/csi$)/,
    reason: 'These are the steps of a volume or a driver that works',
  },
];
