import { type Experiment, needsOf } from '@wherry/lab';

/** They change flags and files, which the end of a run cannot put back. */
const COMMANDS_OF_LAB_PROJECTS = ['up', 'down', 'store', 'pki'];

/**
 * Why an experiment cannot be a guest on a project, as the end of a sentence.
 * @param nodes the names of its workers
 */
export function whyNoGuest(experiment: Experiment, nodes: readonly string[], hasHooks: boolean): string | undefined {
  for (const [subject, need] of needsOf(experiment)) {
    if (typeof need !== 'string' && COMMANDS_OF_LAB_PROJECTS.includes(need.command)) {
      return `${subject} would change what its Compose file and its volumes hold`;
    }
    if (!hasHooks && (need === 'hooks' || need === 'engine-link')) {
      return `${subject} needs fault hooks, which "WHERRY_FAULT_INJECTION=true docker compose up -d --wait" switches on`;
    }
  }
  const steps = JSON.stringify(experiment.steps);
  if (steps.includes('--lose-data')) {
    return '"daemon kill --lose-data" would take the data in one of its volumes';
  }
  const missing = steps.match(/(?<!hollow-)\bnode-\d+\b/g)?.find((node) => !nodes.includes(node));
  return missing && `it names ${missing}, and the nodes there are ${nodes.join(', ')}`;
}
