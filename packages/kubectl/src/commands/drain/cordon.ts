// Upstream: k8s.io/kubectl/pkg/drain/cordon.go.
import { resources } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { patchAndReport } from '../../objects/write.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { CordonFlags } from './command.ts';

export function cordonAll(
  context: Context,
  verb: 'cordon' | 'uncordon',
  names: readonly string[],
  flags: CordonFlags,
): Promise<void> {
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    for (const name of await nodeNames(session, verb, names, flags)) {
      await errors.attempt(async () => cordon(session, name, verb === 'cordon', flags));
    }
  });
}

export async function nodeNames(
  session: Session,
  verb: string,
  names: readonly string[],
  { selector }: CordonFlags,
): Promise<readonly string[]> {
  if (names.length > 0 && selector) {
    throw new CommandError('cannot specify both a node name and a --selector option');
  }
  if (names.length > 0) {
    return names.map((name) => name.replace(/^(nodes?|no)\//, ''));
  }
  if (!selector) {
    throw new CommandError(`USAGE: ${verb} NODE [flags]\nSee 'wherry ${verb} -h' for help and examples`);
  }
  const { items } = await session.client.list(resources.nodes, { labelSelector: selector });
  return items.map(({ metadata }) => metadata.name);
}

export async function cordon(
  session: Session,
  name: string,
  unschedulable: boolean,
  flags: CordonFlags,
): Promise<void> {
  const node = await session.client.get(resources.nodes, name);
  const resource = await session.discovery.find('nodes');
  const verb = unschedulable ? 'cordoned' : 'uncordoned';
  if ((node.spec?.unschedulable ?? false) === unschedulable) {
    return report(session, flags, resource, node, `already ${verb}`);
  }
  const patch = { type: 'strategic', body: { spec: { unschedulable: unschedulable ? true : null } } } as const;
  await patchAndReport(session, { resource, namespace: undefined, name }, flags, { object: node, patch, done: verb });
}
