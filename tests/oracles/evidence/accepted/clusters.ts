// What is accepted in experiments.
import { type Accepted, ofStep } from './entry.ts';

export const acceptedOfClusters: readonly Accepted[] = [
  {
    signs:
      /logs (Shutting down|Stopped listening|\[graceful-termination\]|Requested to terminate|Ending |.* is exiting|quota evaluator worker|Failed to remove file watch|Unable to record event)/,
    reason: "Upstream logs the end of each of a program's parts. Wherry logs once that it stops, and why",
  },
  {
    signs:
      /^store logs (received signal|clos(ed|ing) |stopp(ed|ing) |skipped leadership|No snapshot found|recover|restarting local|restored last|server has (already been|stopped)|setting up serving|started as single|enabled backend quota|(set|updated) cluster version|Bootstrapping WAL|[Cc]onstructed a|Skipping snapshot|ignore already)/,
    reason: 'These are the steps by which etcd starts and stops, and come without a failure too',
  },
  {
    signs: /^store logs (compact tree index|trace\[|storing new hash|(finished )?defragmenting|sending database)/,
    reason: "These are etcd's steps within a compaction, defragmentation or backup. Wherry logs the whole",
  },
  {
    signs: /^store (logs (serving )?\/health|moves etcd_server_health_failures)/,
    reason: "Wherry has these, but the lab asks etcd at /health and Wherry's store at /healthz",
  },
  {
    signs: /^store logs failed to (get version|reach the peer URL|find remote peer)/,
    reason:
      "They come from etcd's polling of its peers' versions and its HTTP streams. Wherry's peers have one connection",
  },
  {
    signs: /^apiserver moves rest_client_request/,
    reason: "Wherry's API server reads its own cache, where upstream's sends requests to itself",
  },
  {
    signs:
      /^store (logs (ID (switched to|\[commit)|(added new|removed) remote peer|applied a configuration|leadership transfer|promote member|resolved URL|skipped attributes|(add|remov)(ed|ing) (old )?peers|restor(ed|ing) |.*[sS]napshot)|moves etcd_(server_learner_promote|(debugging_)?snap_|disk_backend_snapshot))/,
    instead: 'store logs members changed',
    reason: "These are etcd's steps within a change of members that succeeds, with the snapshot for the new one",
  },
  {
    signs: /^apiserver logs Unhandled Error: unable to update peer endpoint leases/,
    instead: 'unable to sync kubernetes service',
    reason: 'Only the gate UnknownVersionInteroperabilityProxy has these leases, and Wherry leaves it out',
  },
  ofStep(/^apiserver logs Unhandled Error: FinishRequest/, 'Post-timeout activity'),
  ofStep(/^apiserver logs Warning/, 'watch chan error'),
  ofStep(
    /^kubelet logs (Couldn't get (configMap|secret)|Error preparing data for projected)/,
    'kubelet logs Operation for',
  ),
  {
    signs: /^scheduler logs (Leaderelection lost|Failed to release lock|Unable to write event)/,
    instead: 'scheduler logs leaderelection lost',
    reason:
      'A scheduler that has lost its Lease exits at once, without a release or an event. In JSON its last words are the reason of the line "stopping"',
  },
  {
    signs: /^kubelet (logs Warning|moves rest_client_request_retries_total\{code=<error>)/,
    reason: "They come from Go's transport, which cancels requests and repeats a GET whose connection was reset",
  },
  {
    signs:
      /^kubelet logs (Error while processing event|Failed to process watch event|Partial failure issuing cadvisor|Container not found in pod's|Failed to ensure process in container)/,
    reason: "Upstream's kubelet and its cAdvisor log these about containers that come and go. They tell of no failure",
  },
];
