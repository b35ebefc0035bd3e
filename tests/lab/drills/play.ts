import { strict as assert } from 'node:assert';
import { loadDrill } from '../../../packages/cli/src/drills/catalog.ts';
import type { TestMachines } from '../../containers/machines/test-machines.ts';
import { repository } from '../../harness/repository.ts';

/** @returns the standard output of a command of `wherry lab challenge` that must exit with `code` */
export async function exits(machines: TestMachines, code: number, words: string): Promise<string> {
  const result = await machines.attempt(`lab challenge ${words}`);
  assert.equal(result.code, code, `${words} exited with ${result.code}:\n${result.stderr}${result.stdout}`);
  return result.stdout;
}

/** A drill shows all its signs, fails a check of its own, and passes all checks after its solution. */
export async function play(machines: TestMachines, name: string, seed: number, flags: string): Promise<void> {
  const drill = loadDrill({ root: repository }, name, seed);
  await exits(machines, 0, `start ${name} --seed ${seed} ${flags}`);
  const verdict = await exits(machines, 2, 'check --wait 0s --verbose');
  await exits(machines, 0, 'solution --apply');
  const explanation = await exits(machines, 0, 'check --wait 6m --verbose');

  // Only now, so that the next drill can use the repaired cluster.
  const hasOwnSymptom = drill.check.some(({ symptom }) => verdict.includes(symptom));
  assert.ok(hasOwnSymptom, `The drill's own checks passed before the repair:\n${verdict}`);
  const hasAllSigns = drill.signs.every(({ means }) => explanation.includes(`→ ${means}`));
  assert.ok(hasAllSigns, `A sign did not appear:\n${explanation}`);
}
