// Upstream: k8s.io/kubectl/pkg/cmd/auth/cani.go and whoami.go.
import type {
  ApiObject,
  Resource,
  SelfSubjectAccessReview,
  SelfSubjectReview,
  SelfSubjectRulesReview,
} from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import { type Context, outcomeOf } from '../../command-line/context.ts';
import { ruleRows } from '../../describers/access.ts';
import { CommandError } from '../../errors/command-error.ts';
import { isServerError } from '../../errors/error-text.ts';
import { report } from '../../objects/report.ts';
import { alignColumns } from '../../printers/columns.ts';
import { parseOutput } from '../../printers/printer.ts';
import type { DiscoveredResource } from '../../session/discovery.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { CanIFlags, WhoAmIFlags } from './command.ts';

function reviewResource<T extends ApiObject>(
  resource: string,
  kind: string,
  group = 'authorization.k8s.io',
): Resource<T> {
  return { group, version: 'v1', resource, kind, namespaced: false };
}

export function canI(context: Context, args: readonly string[], flags: CanIFlags): Promise<void> {
  return withSession(context, flags, async (session) => {
    if (flags.list === true) {
      return listRules(session, flags);
    }
    const [verb, resourceArg, name, ...more] = args;
    if (verb === undefined || resourceArg === undefined || more.length > 0) {
      throw new CommandError(
        "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'wherry auth can-i -h' for help and examples.",
      );
    }
    const spec = resourceArg.startsWith('/')
      ? { nonResourceAttributes: { verb, path: resourceArg } }
      : { resourceAttributes: await resourceAttributes(session, verb, resourceArg, name, flags) };
    const request: SelfSubjectAccessReview = { spec };
    const { status } = await session.client.create(
      reviewResource<SelfSubjectAccessReview>('selfsubjectaccessreviews', 'SelfSubjectAccessReview'),
      request,
    );
    const reason = status?.reason === undefined || status.reason === '' ? '' : ` - ${status.reason}`;
    const evaluationError = status?.evaluationError === undefined ? '' : ` - ${status.evaluationError}`;
    if (flags.quiet !== true) {
      context.terminal.out(status?.allowed === true ? 'yes' : `no${reason}${evaluationError}`);
    }
    if (status?.allowed !== true) {
      outcomeOf(context).exitCode = 1;
    }
  });
}

async function resourceAttributes(
  session: Session,
  verb: string,
  resourceArg: string,
  nameArg: string | undefined,
  flags: CanIFlags,
) {
  const [type = '', slashName] = resourceArg.split('/');
  const name = nameArg ?? slashName;
  const found = await findResource(session, type);
  if (flags.allNamespaces !== true && found?.namespaced === false && flags.quiet !== true) {
    session.terminal.err(
      `Warning: resource '${found.resource}' is not namespace scoped${found.group === '' ? '' : ` in group '${found.group}'`}\n`,
    );
  }
  const namespace = flags.allNamespaces === true ? undefined : session.namespace;
  return {
    verb,
    group: found?.group ?? (type === '*' ? '*' : ''),
    resource: found?.resource ?? type,
    ...withoutUndefined({ namespace, name, subresource: flags.subresource }),
  };
}

/** An unknown resource type is only a warning, because RBAC rules may still name it. */
async function findResource(session: Session, type: string): Promise<DiscoveredResource | undefined> {
  if (type === '*') {
    return undefined;
  }
  try {
    return await session.discovery.find(type);
  } catch (error) {
    if (!(error instanceof CommandError)) {
      throw error;
    }
    session.terminal.err(`Warning: the server doesn't have a resource type '${type}'\n`);
    return undefined;
  }
}

async function listRules(session: Session, flags: CanIFlags): Promise<void> {
  const request: SelfSubjectRulesReview = { spec: { namespace: session.namespace } };
  const { status } = await session.client.create(
    reviewResource<SelfSubjectRulesReview>('selfsubjectrulesreviews', 'SelfSubjectRulesReview'),
    request,
  );
  const rows = ruleRows([...(status?.resourceRules ?? []), ...(status?.nonResourceRules ?? [])]);
  const heading = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];
  for (const line of alignColumns(flags.headers ? [heading, ...rows] : rows)) {
    session.terminal.out(line);
  }
  if (status?.incomplete === true) {
    session.terminal.err(`warning: the list may be incomplete: ${status.evaluationError ?? ''}`);
  }
}

export function whoAmI(context: Context, flags: WhoAmIFlags): Promise<void> {
  return withSession(context, flags, async (session) => {
    const response = await createSelfSubjectReview(session);
    const format = parseOutput(flags.output, context.machine);
    if (format.kind !== 'table') {
      return report(session, { ...flags, dryRun: 'none' }, await session.discovery.ofObject(response), response, '');
    }
    const { username = '', uid = '', groups = [], extra = {} } = response.status?.userInfo ?? {};
    const rows = [
      ['ATTRIBUTE', 'VALUE'],
      ['Username', username],
      ...(uid === '' ? [] : [['UID', uid]]),
      ...(groups.length === 0 ? [] : [['Groups', `[${groups.join(' ')}]`]]),
      ...Object.entries(extra).map(([key, values]) => [`Extra: ${key}`, `[${values.join(' ')}]`]),
    ];
    for (const line of alignColumns(rows)) {
      context.terminal.out(line);
    }
  });
}

async function createSelfSubjectReview(session: Session): Promise<SelfSubjectReview> {
  try {
    const type = reviewResource<SelfSubjectReview>('selfsubjectreviews', 'SelfSubjectReview', 'authentication.k8s.io');
    return await session.client.create(type, {});
  } catch (error) {
    if (isServerError(error) && error.status?.reason === 'NotFound') {
      throw new CommandError('the selfsubjectreviews API is not enabled in the cluster', { cause: error });
    }
    throw error;
  }
}
