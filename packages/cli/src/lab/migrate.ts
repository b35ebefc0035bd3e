// Turns the saved runs and studies of earlier releases into today's. Up to 0.7.0, a command without `--failures` meant `mitigated`.
import type { RunResult, Study } from '@wherry/lab';

const hasOption = (command: string, name: string): boolean => new RegExp(` --${name}[ =]`).test(command);

/** A command that names a cluster takes the mode from that cluster. */
function asMitigated(command: string): string {
  const hasMode = ['failures', 'cluster', 'kubeconfig'].some((name) => hasOption(command, name));
  if (hasMode) {
    return command;
  }
  return command.replace(/ lab run /, ' lab run --failures mitigated ');
}

/** Up to 0.2 there was only the mitigated mode, and no record names it. The mode of another Kubernetes is unknown. */
export function migrateRun(run: RunResult): RunResult {
  if (run.failures !== undefined || hasOption(run.command, 'kubeconfig')) {
    return run;
  }
  return { ...run, failures: 'mitigated', command: asMitigated(run.command) };
}

/** A study has its mode as text, and its commands as the user gave them. */
export function migrateStudy(study: Study): Study {
  if (!study.mode.split(', ').includes('failures mitigated')) {
    return study;
  }
  const runs = study.runs.map((run) => ({ ...run, command: asMitigated(run.command) }));
  return { ...study, command: asMitigated(study.command), runs };
}
