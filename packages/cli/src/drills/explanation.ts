// What the student reads after a drill.
import type { Drill, DrillStep } from '@wherry/lab';
import { ETCDCTL_EXPORTS, type Observation } from './scripts.ts';

export const indent = (text: string): string => text.replace(/^(?=.)/gm, '  ');

/** @param chapter where the drill's chapter is on this host */
export function explain(drill: Drill, observations: readonly Observation[], chapter: string): string {
  const signs = drill.signs.map(({ at, run, shows, means }, index) => {
    const { isSeen = false, output = '' } = observations[index] ?? {};
    return `${at.at(-1)}# ${run}\n${output}\n${isSeen ? `→ ${means}` : `✗ No line matched ${shows}`}`;
  });
  return [
    `${drill.name}: ${drill.title}`,
    'What was broken:',
    indent(drill.cause),
    'The signs, each with one line of its output at the start:',
    ...signs.map(indent),
    'One way to repair it:',
    indent(listSteps(drill.solution)),
    `The chapter that explains it: ${chapter}`,
  ].join('\n\n');
}

/** Lists the steps as they are typed, with a comment wherever the machine changes. */
function listSteps(steps: readonly DrillStep[]): string {
  const needsEtcdctl = steps.some(({ run }) => run.includes('etcdctl'));
  const lines = needsEtcdctl ? ['# In each shell:', ETCDCTL_EXPORTS] : [];
  for (const [index, { run, at, repeats }] of steps.entries()) {
    if (at.join() !== steps[index - 1]?.at.join()) {
      lines.push(`# On ${at.join(', ')}:`);
    }
    lines.push(repeats ? `until ${run}; do sleep 2; done` : run);
  }
  return lines.join('\n');
}
