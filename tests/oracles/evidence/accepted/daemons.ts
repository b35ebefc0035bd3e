// What is accepted in the scenarios of one daemon.
import { type Accepted, ofStep } from './entry.ts';

export const acceptedOfDaemons: readonly Accepted[] = [
  ofStep(/logs (CIDR assignment for node|Failed to update node PodCIDR)/, 'Error processing node work item … refused'),
  ofStep(/logs Error removing protection finalizer from PVC/, 'PVC leaving/default failed with … refused'),
  ofStep(/logs Failed to sync PDB/, 'Error syncing PodDisruptionBudget, requeuing … refused'),
  ofStep(/logs Unable to get all supported/, 'Deletion of namespace failed'),
  ofStep(/Unhandled Error: pods "job-/, 'syncing job … refused'),
  ofStep(/logs (Failed to taint NoSchedule|Unhandled Error: unable to remove)/, 'Error updating node … refused'),
  ofStep(/logs (Plugin [Ff]ailed|Error selecting node for pod)/, 'Error scheduling pod; retrying'),
  ofStep(/logs Could not add DisruptionTarget/, 'Error occurred during async preemption of the last victim … refused'),
  ofStep(/Unhandled Error: failed calling webhook "open/, 'Failed calling webhook, failing open'),
  {
    signs: /^controller-manager logs Operation for/,
    instead: 'AttachVolume.Attach failed for volume "disks.data" … refused',
    reason: "Wherry retries a node's attachments through its work queue, and has no table of pending operations",
  },
  {
    signs: /logs (Event\b|Error finding provisioning plugin|Status after running PostFilter)/,
    reason: 'The line repeats an event, which Wherry records and does not log',
  },
  {
    signs: /extension_point=(PreEnqueue|PreScore|Permit|PreBindPreFlight|PostBind)/,
    reason: "Wherry's scheduler has no such step",
  },
  {
    signs: /moves scheduler_(event_handling|plugin_evaluation|queueing_hint|preemption_goroutines)/,
    reason: "These measure the work of upstream's framework and goroutines, and move without a failure too",
  },
  {
    signs: /moves apiserver_(flowcontrol_|admission_step_admission_duration_seconds_summary|audit_level)/,
    reason: 'Wherry lacks these. They move with any request of that user or level, or repeat a histogram that it has',
  },
  {
    signs:
      /logs (Adding GroupVersion|OpenAPI AggregationController|no RequestInfo|Unhandled Error: (Error updating APIService|loading OpenAPI))/,
    instead: 'v1.extension.example.com failed with',
    reason:
      'Wherry fetches discovery and OpenAPI within its check of availability, and only from a server that passes it',
  },
  {
    signs:
      /logs (Warning|cacher|failed to prepare current)|storage_decode_errors|conversion_webhook_\w+\{result=success/,
    instead: 'conversion_webhook_call_failure',
    reason:
      'Upstream keeps a converted cache for each version, which also counts empty lists as conversions. Wherry converts when a client reads',
  },
  {
    signs: /^scheduler moves rest_client_requests_total\{code=403,method=PUT/,
    instead: 'rest_client_requests_total{code=403,method=PATCH',
    reason: "Wherry patches a claim's selected node",
  },
  {
    signs: /extension_point=PostFilter.*status=Error/,
    instead: 'FailedScheduling of Pod claimless',
    reason: 'No PostFilter fails for a pod whose claim is missing',
  },
  {
    signs: /cidrset_cidrs_releases_total/,
    instead: 'CIDRAssignmentFailed',
    reason: 'Wherry takes a CIDR by writing it into the Node, so after a refused write there is none to release',
  },
];
