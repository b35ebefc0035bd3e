import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { repository } from '../../harness/repository.ts';
import { scenarios } from './scenarios/index.ts';
import { type Evidence, Stage } from './stage.ts';

/** Longer than the 20 s between two runs of the pod garbage collector, and two of the volume binder's resyncs. */
export const OBSERVED_MS = 35_000;
export const logFolder = join(repository, '.cache/evidence-oracle');

export interface Observation {
  /** The folder of the official programs; Wherry's run without it. */
  readonly official?: string;
  readonly forMsMax: number;
  /** Ends the observation early. */
  readonly isEnough?: (evidence: Evidence) => boolean;
}

/** Plays a scenario on one side. The log of its daemon stays in `logFolder`. */
export async function play(name: string, { official, forMsMax, isEnough }: Observation): Promise<Evidence> {
  await using stage = await Stage.open(official);
  try {
    await scenarios[name](stage);
    const endMs = Date.now() + forMsMax;
    for (;;) {
      await sleep(isEnough === undefined ? forMsMax : 2_000);
      const evidence = await stage.evidence();
      if (isEnough === undefined || isEnough(evidence) || Date.now() > endMs) return evidence;
    }
  } finally {
    const file = join(logFolder, `${name}.${official === undefined ? 'wherry' : 'official'}.log`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, [...stage.logs.values()].map((read) => read()).join(''));
  }
}
