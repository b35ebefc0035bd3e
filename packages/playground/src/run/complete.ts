import { completeLine } from '@wherry/simulation/lab';
import type { Run } from './run.ts';

/** Names come from the console's memory, so completing changes nothing. */
export async function complete(run: Run, line: string, files: readonly string[]): Promise<readonly string[]> {
  const [, start] = /\blab run (\S*)$/.exec(line) ?? [];
  if (start !== undefined) {
    return [...run.experiments.experiments().map(({ name }) => name), ...files].filter((name) =>
      name.startsWith(start),
    );
  }
  const objects = [...run.monitor.objects.journal.latest.values()];
  const names = (wanted: string, namespace: string): readonly string[] =>
    objects
      .filter(({ resource, item }) => resource.resource === wanted && [namespace, ''].includes(item.namespace))
      .map(({ item }) => item.name);
  return completeLine(line, { names, daemons: [...run.cluster.processes.keys()], files, commands: ['lab'] });
}
