import type { ApiObject } from '@wherry/api';
import type { Context } from '../command-line/context.ts';
import { dryRunSuffix } from '../command-line/dry-run.ts';
import type { WriteFlags } from '../command-line/flags.ts';
import { displayName, parseOutput, printObjects } from '../printers/printer.ts';
import type { DiscoveredResource } from '../session/discovery.ts';
import type { Terminal } from '../terminal/terminal.ts';

/** The terminals on which a YAML document has been printed. */
const continued = new WeakSet<Terminal>();

/** Prints the operation (`deployment.apps/web scaled`), or the object if --output is set. */
export async function report(
  context: Context,
  flags: WriteFlags,
  resource: DiscoveredResource,
  object: ApiObject,
  operation: string,
): Promise<void> {
  const format = parseOutput(flags.output, context.machine);
  if (format.kind !== 'table') {
    const separator = format.kind === 'yaml' && continued.has(context.terminal) ? '---\n' : '';
    continued.add(context.terminal);
    const options = { managedFields: flags.showManagedFields === true };
    return context.terminal.write(separator + printObjects(format, [{ resource, object }], true, options));
  }
  const name = displayName(resource, object.metadata?.name ?? '');
  context.terminal.out(`${name} ${operation}${dryRunSuffix(flags.dryRun)}`);
}
