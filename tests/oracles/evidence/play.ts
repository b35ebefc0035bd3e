// Plays a scenario of one daemon.
import { setTimeout as sleep } from 'node:timers/promises';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { fetchOfficial } from '../../harness/official-programs.ts';
import type { Capture, Captures, SideName } from './capture.ts';
import { Stage } from './stage.ts';

/** Longer than the 20 s between two runs of the pod garbage collector, and two of the volume binder's resyncs. */
const OBSERVED_MS = 35_000;

/** @param isEnough lets Wherry be observed until it has shown this much, if the scenario has no end of its own */
export type Player = (side: SideName, isEnough?: (capture: Capture) => boolean) => Promise<Captures>;

export const onStage =
  (setUp: (stage: Stage) => Promise<void>): Player =>
  async (side, isEnough) => {
    const official = side === 'official' ? await fetchOfficial() : undefined;
    await using stage = await Stage.open(official);
    await setUp(stage);
    const endMs = Date.now() + DEADLINE_MS;
    for (;;) {
      await sleep(isEnough === undefined ? OBSERVED_MS : 4_000);
      const capture = await stage.capture();
      if (isEnough === undefined || isEnough(capture) || Date.now() > endMs) {
        return { [side]: capture };
      }
    }
  };
