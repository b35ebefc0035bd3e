import type { Cases } from '../pod-case.ts';
import { changes } from './changes.ts';
import { deletion, exits, hooks, restarts } from './life.ts';
import { node } from './node.ts';
import { admission, image, network, resources } from './placement.ts';
import { probes, streams } from './probes.ts';
import { command, env, security } from './process.ts';
import { runtime } from './runtime.ts';
import { seeded } from './seeded.ts';
import { csi, imageVolumes, persistent } from './storage.ts';
import { volumes } from './volumes.ts';

export const groups: Readonly<Record<string, Cases>> = {
  exits,
  restarts,
  hooks,
  deletion,
  probes,
  streams,
  env,
  command,
  security,
  volumes,
  persistent,
  csi,
  'image-volumes': imageVolumes,
  runtime,
  node,
  network,
  resources,
  admission,
  image,
  changes,
  seeded: seeded(1, 42),
};
