// etcdctl changes the store's members without telling cluster.json, and leaves a removed member's data in place.

import { type ClusterLayout, type Context, hasRecord, withLockInTurn } from '@wherry/clusters/home';
import { adoptAddedMember } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { hintFor, holdOn } from '@wherry/presets';
import { findDaemon } from '../daemons/records.ts';
import { faultsInForce } from '../state/fault-records.ts';
import { storeAccess } from './access.ts';
import { readSlots } from './membership.ts';

/**
 * Implements `Cluster.adoptStoreMember`. The store is asked only after a failed start, since a member usually starts
 * when the store is in trouble.
 */
export async function adoptStoreMember(
  context: Context,
  layout: ClusterLayout,
  name: string,
  failure: unknown,
): Promise<boolean> {
  context.signal.throwIfAborted();
  const slots = name.startsWith('store-') && hasRecord(layout, 'cluster') ? readSlots(layout) : [];
  const slot = slots.find((each) => each.name === name);
  if (slot === undefined || slots.length === 1) {
    return false;
  }
  const isAlive = (findDaemon(layout, name)?.state ?? 'gone') !== 'gone';
  const hold = holdOn(faultsInForce(layout, context.clock.now()), { name, kind: 'store' });
  if ((isAlive && slot.isMember) || hold !== undefined) {
    return false;
  }
  const access = storeAccess(context, { name: layout.name });
  const found = await withLockInTurn(context, layout, () => adoptAddedMember(access, slot)).catch((cause: unknown) => {
    throw new Failure(`${describeError(failure)}. Cannot ask the store whether ${name} is a member`, { cause });
  });
  if (found === 'no-member') {
    const add = hintFor(layout, `store member add ${slot.peerUrl}`);
    throw new Failure(`Cannot start ${name}: it is not a member of the store. Add it with ${add}`);
  }
  return found === 'adopted';
}
