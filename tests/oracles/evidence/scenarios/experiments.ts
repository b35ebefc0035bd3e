// Experiments of the lab, on whole clusters with etcd and the kubelet.
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { playAlone } from '../../../../scripts/measure/play.ts';
import { officialFolder } from '../../../../scripts/measure/programs.ts';
import { experiments, isOverload, officialFlag, whyNotOfficial } from '../../../../scripts/measure/records.ts';
import type { Captures, SideName } from '../capture.ts';

const folder = join(import.meta.dirname, '../experiments');

const player =
  (name: string, components: string) =>
  async (side: SideName): Promise<Captures> => {
    const programs =
      side === 'official' ? [`--official=${components}`, `--official-dir=${await officialFolder()}`] : [];
    const { facts, capture } = await playAlone({ name }, ['--seed=1', ...programs]);
    const failed = Object.keys(facts.steps).find((step) => !facts.steps[step]);
    if (failed !== undefined) {
      throw new Error(`${name} stopped at the step "${failed}" on the ${side} side`);
    }
    return { [side]: { ...capture, observed: facts.observed } };
  };

/** Load decides what an overload shows, so those experiments are left out. */
export const builtInExperiments = Object.fromEntries(
  experiments
    .filter((experiment) => whyNotOfficial(experiment) === undefined && !isOverload(experiment))
    .map((experiment) => [`experiment/${experiment.name}`, player(experiment.name, officialFlag(experiment))]),
);

export const ownExperiments = Object.fromEntries(
  readdirSync(folder).map((file) => [`cluster/${basename(file, '.yaml')}`, player(join(folder, file), 'all,kubelet')]),
);
