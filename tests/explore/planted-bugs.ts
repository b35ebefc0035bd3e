/** Mistakes that `search.ts` edits into the source as it loads. The lab knows nothing of them. */
export const plantedBugs = [
  {
    name: "a vote ignores the candidate's log",
    file: 'store/src/raft/election.ts',
    edit: ['state.log.isUpToDate(message.lastIndex, message.lastTerm)', 'true'],
  },
  {
    name: 'a follower does not compare the term of the previous entry',
    file: 'store/src/raft/replication.ts',
    edit: ['!log.matches(message.prevIndex, message.prevTerm)', 'message.prevIndex > log.lastIndex'],
  },
  {
    name: 'the watch cache drops changes of Pending pods',
    file: 'apiserver/src/cache/resource-cache.ts',
    edit: [
      'if (!wasUnreadable && !isUnreadable)',
      `if (!(change.previous && change.current?.bytes.includes('"phase":"Pending"')))`,
    ],
    experiment: '44-second-binding',
  },
  {
    name: 'an object that leaves a selection is not reported',
    file: 'apiserver/src/cache/watcher.ts',
    edit: ["return matchedBefore ? 'DELETED'", "return matchedBefore && current === undefined ? 'DELETED'"],
    experiment: '44-second-binding',
  },
  {
    name: "the scheduler ignores the CPU of a node's other pods",
    file: 'scheduler/src/plugins/node-resources-fit.ts',
    edit: ['cpu <= at(allocatable.cpu, row) - at(requested.cpu, row)', 'cpu <= at(allocatable.cpu, row)'],
  },
  {
    name: 'the scheduler retries no pod when room becomes free',
    file: 'scheduler/src/cluster/cluster.ts',
    edit: ['queue.onEvent(event, clock.monotonicMs()) > 0', 'false'],
  },
  {
    name: 'a ReplicaSet counts its terminating pods',
    file: 'controller-manager/src/controllers/replica-set/plan.ts',
    edit: ['const active = claimed.owned.filter(isPodActive)', 'const active = claimed.owned'],
    experiment: '14-node-dies',
  },
  {
    name: 'an endpoint is ready although its pod is not',
    file: 'controller-manager/src/controllers/endpoint-slice/desired.ts',
    edit: ['(serving && !terminating)', '!terminating'],
  },
  {
    name: 'the kubelet gives no grace period',
    file: 'kubelet/src/pods/pod-termination.ts',
    edit: ['graceAfterHookMs(kill.graceMs, signalledAtMs - startedAtMs)', '0'],
  },
  {
    name: 'the kubelet restarts containers whose policy is Never',
    file: 'kubelet/src/pods/plan/restart.ts',
    edit: ["if (policy === 'Never') return false", "if (policy === 'Never') return true"],
  },
];
