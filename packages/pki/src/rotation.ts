import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { loadKeyPair, writeAtomically } from '@wherry/daemon';
import type { CertificateSpec } from './certificate-specs.ts';
import { endsAtMs, type Pair } from './check-certificate.ts';
import { readIfExists, readPair } from './files.ts';
import { issue } from './issue.ts';

/** The phases of Kubernetes' "Manual Rotation of CA Certificates". Daemons in adjacent phases trust each other. */
export const rotationPhases = ['trust', 'reissue', 'drop'] as const;
export type RotationPhase = (typeof rotationPhases)[number];

interface Replacement {
  readonly name: string;
  readonly old: Pair;
  readonly next: Pair;
}

/**
 * The whole state of a rotation, in one file so that each step is one atomic rename. The CA files are derived from it.
 */
interface Rotation {
  readonly phase: RotationPhase;
  readonly successions: readonly Replacement[];
}

/**
 * Generates replacements for these CAs, unless a rotation is in progress. `ensureTree` applies the current phase.
 * @returns the current phase
 */
export async function beginRotation(
  folder: string,
  specs: readonly CertificateSpec[],
  nowMs: number,
): Promise<RotationPhase> {
  const existing = await readRotation(folder);
  if (existing !== undefined) {
    return existing.phase;
  }
  const successions = await Promise.all(
    specs.map(async (spec) => {
      const old = await readPair(folder, spec.name);
      if (old === undefined) {
        throw new Error(`Cannot replace ${join(folder, spec.name)}.crt: it is missing`);
      }
      return { name: spec.name, old, next: issue(spec, undefined, nowMs) };
    }),
  );
  // An expired CA has no working connections to preserve, so the trust phase is skipped.
  const phase = successions.some(({ old }) => endsAtMs(old.cert) <= nowMs) ? 'reissue' : 'trust';
  await writeRotation(folder, { phase, successions });
  return phase;
}

/**
 * Moves to the next phase. Call it once every daemon has loaded the files of the current one.
 * @returns the next phase, or undefined when the rotation is complete
 */
export async function advanceRotation(folder: string): Promise<RotationPhase | undefined> {
  const rotation = await readRotation(folder);
  if (rotation === undefined) {
    return undefined;
  }
  const phase = rotationPhases[rotationPhases.indexOf(rotation.phase) + 1];
  if (phase === undefined) {
    await rm(statePath(folder));
  } else {
    await writeRotation(folder, { ...rotation, phase });
  }
  return phase;
}

/**
 * Writes the CA files for the current phase.
 * @returns whether a rotation is in progress
 */
export async function applyRotationPhase(folder: string): Promise<boolean> {
  const rotation = await readRotation(folder);
  if (rotation === undefined) {
    return false;
  }
  for (const replacement of rotation.successions) {
    const { cert, key } = filesForPhase(rotation.phase, replacement);
    await writeAtomically(join(folder, `${replacement.name}.key`), key, 0o600);
    await writeAtomically(join(folder, `${replacement.name}.crt`), cert, 0o644);
  }
  return true;
}

/** Every certificate in a CA file is trusted; the first one signs. */
function filesForPhase(phase: RotationPhase, { old, next }: Replacement): Pair {
  if (phase === 'drop') {
    return next;
  }
  const [signer, other] = phase === 'trust' ? [old, next] : [next, old];
  return { key: signer.key, cert: `${signer.cert.trimEnd()}\n${other.cert}` };
}

const statePath = (folder: string): string => join(folder, 'rotation.json');

async function readRotation(folder: string): Promise<Rotation | undefined> {
  const text = await readIfExists(statePath(folder));
  if (text === undefined) {
    return undefined;
  }
  try {
    const rotation: Rotation = JSON.parse(text);
    // Checked before they replace the CAs' files.
    const pairs = rotation.successions.flatMap(({ old, next }) => [old, next]);
    for (const { cert, key } of pairs) {
      loadKeyPair(cert, key);
    }
    if (!rotationPhases.includes(rotation.phase)) {
      throw new Error('its phase is wrong');
    }
    return rotation;
  } catch (cause) {
    throw new Error(`Cannot read ${statePath(folder)} (delete it, and begin the rotation again)`, { cause });
  }
}

function writeRotation(folder: string, rotation: Rotation): Promise<void> {
  return writeAtomically(statePath(folder), `${JSON.stringify(rotation, undefined, 2)}\n`, 0o600);
}
