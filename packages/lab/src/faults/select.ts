import type { Member } from '../cluster.ts';

/**
 * The daemons that go by a name: one daemon (`store-2`), all of a kind (`store`), a node's (`node-1`), who leads
 * (`store-leader`), who does not (`store-followers`) or one of these (`store-follower`), or several with commas between.
 * @throws Error when there are none
 */
export function select(members: readonly Member[], target: string): readonly Member[] {
  const found = target.split(',').flatMap((name) => named(members, name));
  return [...new Set(found)];
}

/** Those of them that run. @throws Error when none does */
export function running(members: readonly Member[], target: string): readonly Member[] {
  const found = select(members, target).filter(({ state }) => state === 'running');
  if (found.length === 0) throw new Error(`"${target}" does not run`);
  return found;
}

function named(members: readonly Member[], name: string): readonly Member[] {
  const role = /^(.+)-(leader|followers?)$/.exec(name);
  const found = members.filter((member) => {
    if (role !== null)
      return member.kind === role[1] && member.leader === (role[2] === 'leader') && member.state === 'running';
    return member.name === name || member.kind === name || member.node === name;
  });
  if (found.length > 0) return role?.[2] === 'follower' ? found.slice(0, 1) : found;
  const names = members.map((member) => member.name).join(', ');
  throw new Error(`There is no "${name}" in this cluster: it has ${names === '' ? 'no daemons' : names}`);
}
