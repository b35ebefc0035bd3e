import { Failure } from '@wherry/kubectl/failure';
import { bugs } from '@wherry/presets';

/** Applies `--bug name` and `--bug name-` to the recorded bugs. @throws Failure for an unknown name */
export function changeBugs(recorded: readonly string[] = [], changes: readonly string[] = []): readonly string[] {
  const unknown = changes.find((change) => !bugs.some(({ name }) => change === name || change === `${name}-`));
  if (unknown !== undefined) throw new Failure(`There is no bug "${unknown}": see "wherry lab bugs"`);
  return [...new Set([...recorded, ...changes])].filter((name) => !name.endsWith('-') && !changes.includes(`${name}-`));
}
