import { X509Certificate } from 'node:crypto';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { authorities, clientIdentities } from './certificate-specs.ts';
import { advanceRotation, applyRotationPhase, beginRotation } from './rotation.ts';
import { ensureTree } from './tree.ts';

const nowMs = Date.parse('2030-01-01T00:00:00Z');
let folder: string;
const read = (file: string) => readFile(join(folder, file), 'utf8');

/** The files that a daemon starting now would load. */
async function started(atMs = nowMs) {
  await ensureTree(folder, [clientIdentities.admin], atMs);
  const trusted = (await read('ca.crt')).split(/(?=-----BEGIN)/).map((text) => new X509Certificate(text));
  const own = new X509Certificate(await read('clients/admin.crt'));
  return { own, accepts: (other: X509Certificate) => trusted.some(({ publicKey }) => other.verify(publicKey)) };
}

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-rotation-'));
  await started();
});
afterEach(() => rm(folder, { recursive: true }));

test('daemons of neighbouring phases accept each other; in the end nothing old is accepted or kept', async () => {
  const files = await readdir(folder);
  const daemons = [await started()];
  await beginRotation(folder, authorities, nowMs);
  do {
    daemons.push(await started());
  } while ((await advanceRotation(folder)) !== undefined);
  expect(daemons.map(({ accepts }) => daemons.map(({ own }) => accepts(own)))).toEqual([
    [true, true, false, false],
    [true, true, true, true],
    [true, true, true, true],
    [false, false, true, true],
  ]);
  expect(await readdir(folder)).toEqual(files);
});

test("after a crash between a CA's key and its certificate, the rotation resumes", async () => {
  await beginRotation(folder, authorities, nowMs);
  const before = await started();
  const bundle = await read('ca.crt');
  await advanceRotation(folder);
  await applyRotationPhase(folder);
  await writeFile(join(folder, 'ca.crt'), bundle);
  expect(await beginRotation(folder, authorities, nowMs)).toBe('reissue');
  expect(before.accepts((await started()).own)).toBe(true);
});

test.each([
  [3640, 'expires soon', 'trust'],
  [3660, 'expired', 'reissue'],
])('an authority of %i days (%s) is replaced, beginning with %s', async (days, reason, phase) => {
  const atMs = nowMs + days * 86_400_000;
  await expect(started(atMs)).rejects.toThrow(reason);
  expect(await beginRotation(folder, authorities, atMs)).toBe(phase);
  const { own, accepts } = await started(atMs);
  expect(accepts(own)).toBe(true);
});
