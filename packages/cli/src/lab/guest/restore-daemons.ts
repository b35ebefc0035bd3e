import { jsonEqual } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Cluster } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import { processCluster } from '../../processes/process-cluster.ts';
import { readFaults } from '../../state/fault-records.ts';
import type { ClusterLayout } from '../../state/layout.ts';
import { withLockInTurn } from '../../state/lock.ts';
import { requireConfig, writeConfig } from '../../state/stored-config.ts';
import type { FoundDaemons } from './visit-record.ts';

/** How long a daemon may take to exit after a fatal fault. */
const EXIT_DELAY_MS = 3_000;
const daemonVerbs = ['up', 'down', 'daemon', 'node', 'fault', 'store', 'pki'];

/** Ends a run's faults, and gives the daemons the flags and the states that they had before it. */
export async function restoreDaemons(context: Context, layout: ClusterLayout, found: FoundDaemons): Promise<void> {
  const { verbs, hasFaults, states, extraFlags } = found;
  if (!hasFaults && !verbs.some((verb) => daemonVerbs.includes(verb))) {
    return;
  }
  const cluster = processCluster(context, layout);
  for (const { id, owner } of readFaults(layout).toReversed()) {
    if (!found.faults.includes(id) && (owner.startsWith('lab ') || verbs.includes('fault'))) {
      await succeed(cluster, ['fault', 'clear', id]);
    }
  }
  await context.clock.sleep(EXIT_DELAY_MS);

  const members = await cluster.members();
  for (const { name, state } of members) {
    if (state === 'paused' && states[name] === 'running' && verbs.includes('daemon')) {
      await cluster.resume(name);
    }
  }
  const hasOtherFlags = verbs.includes('up') && !jsonEqual(requireConfig(layout).extraFlags ?? {}, extraFlags);
  if (hasOtherFlags) {
    await withLockInTurn(context, layout, () => writeConfig(layout, { ...requireConfig(layout), extraFlags }));
  }
  const stateOf = (name: string) => members.find((member) => member.name === name && !member.backingOff)?.state;
  const exited = Object.keys(states).filter((name) => states[name] === 'running' && stateOf(name) === 'gone');
  const isMissing = Object.keys(states).some((name) => !members.some((member) => member.name === name));
  // Only `up` starts a node, and the daemons of a cluster that is down.
  const isStopped = (verbs.includes('down') && isMissing) || (verbs.includes('node') && exited.length > 0);
  // It also renews the certificates that were given a short life.
  if (hasOtherFlags || isStopped || verbs.includes('pki')) {
    await succeed(cluster, ['up']);
  } else {
    for (const name of exited) {
      await cluster.start(name);
    }
  }
  await stopAgain(cluster, found);
}

/** `up` has also started what the cluster's user had stopped. */
async function stopAgain(cluster: Cluster, { verbs, states }: FoundDaemons): Promise<void> {
  if (!verbs.some((verb) => daemonVerbs.includes(verb))) {
    return;
  }
  for (const { name, state } of await cluster.members()) {
    if (state === 'running' && states[name] === 'gone') {
      await cluster.kill(name);
    } else if (state === 'running' && states[name] === 'paused') {
      await cluster.pause(name);
    }
  }
}

async function succeed(cluster: Cluster, words: readonly string[]): Promise<void> {
  const { code, output } = await cluster.command(words);
  if (code !== 0) {
    throw new Failure(`"wherry ${words.join(' ')}" failed: ${output.trim().split('\n').at(-1)}`);
  }
}
