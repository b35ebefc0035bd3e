import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KUBERNETES_MINOR } from '@wherry/formats';
import { repository } from '../../harness/repository.ts';
import type { Observation } from './observe.ts';
import { fixtures, type PodCase } from './pod-case.ts';

export type SideName = 'official' | 'wherry';

export interface NamedCase {
  readonly name: string;
  readonly podCase: PodCase;
}

export const folder = join(repository, '.cache/kubelet-oracle');
mkdirSync(folder, { recursive: true });

const fileOf = (side: SideName, name: string): string => join(folder, `${name}.${side}.json`);
export const digestOf = (podCase: PodCase): string =>
  createHash('sha256')
    .update(JSON.stringify([KUBERNETES_MINOR, fixtures, podCase]))
    .digest('hex');

/** The last observation, unless the case has changed since. */
export function kept(side: SideName, { name, podCase }: NamedCase): Observation | undefined {
  if (!existsSync(fileOf(side, name))) {
    return undefined;
  }
  const { digest, observation } = JSON.parse(readFileSync(fileOf(side, name), 'utf8'));
  return digest === digestOf(podCase) ? observation : undefined;
}

/** Without an observation, the earlier one is deleted. */
export function keep(side: SideName, { name, podCase }: NamedCase, observation: Observation | undefined): void {
  if (observation === undefined) {
    rmSync(fileOf(side, name), { force: true });
  } else {
    writeFileSync(fileOf(side, name), JSON.stringify({ digest: digestOf(podCase), observation }, null, 1));
  }
}
