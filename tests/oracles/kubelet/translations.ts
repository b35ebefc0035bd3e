// What is rewritten before two observations are compared, because any pod can have it, also that of a new seed.

import type { Observation, PodEvent } from './observe.ts';
import type { Fields } from './pod-case.ts';

export interface Pair {
  readonly official: Observation;
  readonly wherry: Observation;
}

export interface Translation {
  readonly reason: string;
  /** A case that differs without it, and fails once it does not. Absent where that depends on timing. */
  readonly witness?: string;
  /** Changes copies of the observations. */
  readonly apply: (pair: Pair) => Pair;
}

type Side = keyof Pair;

const withEvents =
  (side: Side, change: (events: readonly PodEvent[], pair: Pair) => readonly PodEvent[]) =>
  (pair: Pair): Pair => ({ ...pair, [side]: { ...pair[side], events: change(pair[side].events, pair) } });

const reworded = (side: Side, words: RegExp, newer: string) =>
  withEvents(side, (events) => events.map((event) => ({ ...event, message: event.message.replace(words, newer) })));

const withoutEvents = (side: Side, drops: (event: PodEvent, pair: Pair) => boolean) =>
  withEvents(side, (events, pair) => events.filter((event) => !drops(event, pair)));

const withOutput =
  (side: Side, change: (text: string) => string) =>
  (pair: Pair): Pair => {
    const output = Object.entries(pair[side].output).map(([name, text]) => [name, change(text)]);
    return { ...pair, [side]: { ...pair[side], output: Object.fromEntries(output) } };
  };

const onBothSides = (make: (side: Side) => Translation['apply']) => (pair: Pair) =>
  make('wherry')(make('official')(pair));

const statusLists = ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses'];

/** Calls `change` with copies of both sides' statuses of each container, at each recorded step. */
const withContainers =
  (change: (official: Record<string, unknown>, wherry: Record<string, unknown>) => void) =>
  (pair: Pair): Pair => {
    const copy = structuredClone(pair);
    const containersOf = ({ earlier = [], status }: Observation): readonly Fields[] =>
      [...earlier, status].flatMap((one) => statusLists.flatMap((list) => (one[list] ?? []) as Fields[]));
    const ours = containersOf(copy.wherry);
    for (const [at, theirs] of containersOf(copy.official).entries()) {
      change(theirs, ours[at] ?? {});
    }
    return copy;
  };

export const translations: readonly Translation[] = [
  {
    reason: 'containerd names an image in full, and Docker without the default registry',
    witness: 'user-numeric-group',
    apply: withContainers((official, wherry) => {
      if (official['image'] === `docker.io/${wherry['image']}`) {
        official['image'] = wherry['image'];
      }
    }),
  },
  {
    reason: 'containerd 1.6 does not report the user; `id` in the container is compared',
    witness: 'user-numeric-group',
    apply: withContainers((official, wherry) => {
      if (official['user'] === undefined) {
        delete wherry['user'];
      }
    }),
  },
  {
    reason: 'containerd drops a carriage return at the end of a line of the log, and Wherry keeps every byte',
    witness: 'node-logs',
    apply: withOutput('wherry', (text) => text.replaceAll('\r\n', '\n')),
  },
  {
    reason: 'Docker 20.10 does not grant PERFMON, BPF and CHECKPOINT_RESTORE as part of ALL',
    witness: 'context-privileged',
    apply: onBothSides((side) => withOutput(side, (text) => text.replace(/^(Cap\w+:\t00000)1ff/gm, '$103f'))),
  },
  {
    reason:
      "Upstream names the stage of a failed mount and the PersistentVolume; Wherry has one stage, and names the pod's volume",
    witness: 'local-absent',
    apply: onBothSides((side) =>
      reworded(
        side,
        /^(MountVolume\..*? for volume "[^"]*" : |Unable to attach or mount volumes: .*?\]: )(NodeAffinity check failed: |.* lifecycle mode: )?/,
        'MOUNT FAILED: ',
      ),
    ),
  },
  {
    reason: 'Upstream forgets how the earlier run of a container ended, once it has removed that run',
    apply: withContainers((official, wherry) => {
      const isForgotten = Number(official['restartCount']) > 0 && JSON.stringify(official['lastState']) === '{}';
      if (isForgotten) {
        wherry['lastState'] = {};
      }
    }),
  },
  {
    reason: 'A busy kubelet may sync a pod only when its back-off is over, unless its status shows the back-off',
    apply: onBothSides((side) =>
      withoutEvents(
        side,
        ({ reason, message }, { official }) =>
          reason === 'BackOff' &&
          message.startsWith('Back-off restarting') &&
          !JSON.stringify([official.earlier, official.status]).includes('CrashLoopBackOff'),
      ),
    ),
  },
  {
    reason: "Upstream's mount may come before its watch of an object has begun, or after that has ended",
    apply: withoutEvents(
      'official',
      ({ reason, message }) =>
        reason === 'FailedMount' &&
        /(object "[^"]*"\/"[^"]*" not registered|failed to sync (secret|configmap) cache: timed out waiting for the condition)$/.test(
          message,
        ),
    ),
  },
  {
    reason: "Upstream's mount of an ephemeral volume may come before its claim is created and bound",
    apply: withoutEvents(
      'official',
      ({ reason, message }) =>
        reason === 'FailedMount' &&
        /PVC [\w-]+\/claim-ephemeral-v: (PVC is not bound|failed to fetch PVC .* not found)$/.test(message),
    ),
  },
  {
    reason: 'The shell of the script around runc writes a line of its own at times',
    apply: withOutput('official', (text) => text.replace(/^sh: 0: getcwd\(\) failed.*\n/gm, '')),
  },
  {
    reason: "Upstream writes a resolver's options in a random order",
    apply: onBothSides((side) =>
      withOutput(side, (text) => text.replace(/(?<=^options ).*/gm, (options) => options.split(' ').sort().join(' '))),
    ),
  },
];
