// The parts of a time that are the experiment's own, and so the same on every Kubernetes.

export const ownReasons = {
  work: 'the daemons answered each other without waiting',
  wait: 'the experiment waited',
  waitInVain: 'the experiment waited in vain for a condition',
  poll: 'until the experiment looked again',
  nextWrite: 'until the next write of the lab',
  fault: 'the fault lasted',
  delay: 'the fault delayed it',
} as const;

export const OWN_REASONS: readonly string[] = Object.values(ownReasons);
