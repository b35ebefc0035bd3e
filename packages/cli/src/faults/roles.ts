import type { Member } from '@wherry/lab';

/**
 * A sample of all daemons waits only briefly for each, and so takes a busy leader for a follower. If a fault names a
 * role of a kind that seems to have no leader, this asks the daemons of that kind with more patience.
 */
export function withLeadersFor(
  targets: readonly string[],
  members: readonly Member[],
  leads: (name: string) => Promise<boolean>,
): Promise<readonly Member[]> {
  const names = targets.flatMap((target) => target.split(','));
  const isInDoubt = (kind: string): boolean =>
    ['leader', 'follower', 'followers'].some((role) => names.includes(`${kind}-${role}`)) &&
    !members.some((member) => member.kind === kind && member.leader);
  return Promise.all(
    members.map(async (member) =>
      member.state === 'running' && isInDoubt(member.kind) ? { ...member, leader: await leads(member.name) } : member,
    ),
  );
}
