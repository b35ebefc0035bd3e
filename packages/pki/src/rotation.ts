import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { endsAtMs, type Pair } from './examine.ts';
import { readIfThere, readPair, writeDurably } from './files.ts';
import type { CertificateWish } from './wish.ts';

/** As in Kubernetes' "Manual Rotation of CA Certificates". Daemons of neighbouring phases accept each other. */
export const rotationPhases = ['trust', 'reissue', 'drop'] as const;
export type RotationPhase = (typeof rotationPhases)[number];

interface Succession {
  readonly name: string;
  readonly old: Pair;
  readonly next: Pair;
}

/** One file holds all of it, so that each step is one rename; the authorities' own files follow from it. */
interface Rotation {
  readonly phase: RotationPhase;
  readonly successions: readonly Succession[];
}

/**
 * Makes successors for these authorities, unless a rotation is under way. `ensureTree` carries a phase out.
 * @returns the phase that the folder is in
 */
export async function beginRotation(
  folder: string,
  wishes: readonly CertificateWish[],
  nowMs: number,
): Promise<RotationPhase> {
  const begun = await readRotation(folder);
  if (begun !== undefined) return begun.phase;
  const { issue } = await import('./issue.ts');
  const successions = await Promise.all(
    wishes.map(async (wish) => {
      const old = await readPair(folder, wish.name);
      if (old === undefined) throw new Error(`Cannot replace ${join(folder, wish.name)}.crt: it is missing`);
      return { name: wish.name, old, next: await issue(wish, undefined, nowMs) };
    }),
  );
  // Under an authority that has ended nothing works, and so nothing has to be kept working.
  const phase = successions.some(({ old }) => endsAtMs(old.cert) <= nowMs) ? 'reissue' : 'trust';
  await writeRotation(folder, { phase, successions });
  return phase;
}

/** To be called when everybody has taken up the present phase. @returns the next; undefined: the rotation is over */
export async function advanceRotation(folder: string): Promise<RotationPhase | undefined> {
  const rotation = await readRotation(folder);
  if (rotation === undefined) return undefined;
  const phase = rotationPhases[rotationPhases.indexOf(rotation.phase) + 1];
  if (phase === undefined) await rm(recordIn(folder));
  else await writeRotation(folder, { ...rotation, phase });
  return phase;
}

/** Makes the authorities' files be as the phase wants them. @returns whether a rotation is under way */
export async function followRotation(folder: string): Promise<boolean> {
  const rotation = await readRotation(folder);
  if (rotation === undefined) return false;
  for (const succession of rotation.successions) {
    const { cert, key } = filesIn(rotation.phase, succession);
    await writeDurably(join(folder, `${succession.name}.key`), key, 0o600);
    await writeDurably(join(folder, `${succession.name}.crt`), cert, 0o644);
  }
  return true;
}

/** All certificates of a file are trusted; the first one signs. */
function filesIn(phase: RotationPhase, { old, next }: Succession): Pair {
  if (phase === 'drop') return next;
  const [signer, other] = phase === 'trust' ? [old, next] : [next, old];
  return { key: signer.key, cert: `${signer.cert.trimEnd()}\n${other.cert}` };
}

const recordIn = (folder: string): string => join(folder, 'rotation.json');

async function readRotation(folder: string): Promise<Rotation | undefined> {
  const text = await readIfThere(recordIn(folder));
  return text === undefined ? undefined : JSON.parse(text);
}

function writeRotation(folder: string, rotation: Rotation): Promise<void> {
  return writeDurably(recordIn(folder), `${JSON.stringify(rotation, undefined, 2)}\n`, 0o600);
}
