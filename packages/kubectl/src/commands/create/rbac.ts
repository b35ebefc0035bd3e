// Upstream: k8s.io/kubectl/pkg/cmd/create/create_role.go, create_rolebinding.go and create_token.go.
import type { Subject } from '@wherry/api';
import { type ApiObject, resources, type TokenRequest } from '@wherry/api';
import { byBytes, parseDuration } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import type { SubjectFlags } from '../../command-line/flags.ts';
import { parseLabelPairs } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { parseOutput, printObjects } from '../../printers/printer.ts';
import type { Discovery } from '../../session/discovery.ts';
import { withSession } from '../../session/session.ts';
import { createOne } from './create.ts';
import type { CreateFlags } from './flags.ts';

const RBAC = 'rbac.authorization.k8s.io';

interface RoleFlags extends CreateFlags {
  readonly verb?: readonly string[];
  readonly resource?: readonly string[];
  readonly resourceName?: readonly string[];
  readonly nonResourceUrl?: readonly string[];
  readonly aggregationRule?: string;
}

export async function createRole(
  context: Context,
  kind: 'Role' | 'ClusterRole',
  name: string,
  flags: RoleFlags,
): Promise<void> {
  const object = { apiVersion: `${RBAC}/v1`, kind, metadata: { name } };
  if (flags.aggregationRule !== undefined) {
    if (flags.verb ?? flags.resource ?? flags.resourceName ?? flags.nonResourceUrl) {
      throw new CommandError(
        'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
      );
    }
    const matchLabels = parseLabelPairs(flags.aggregationRule.split(','));
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels }] };
    return createOne(context, flags, { ...object, aggregationRule, rules: null } as ApiObject);
  }
  const verbs = flags.verb?.includes('*') === true ? ['*'] : [...new Set(flags.verb)];
  const path = flags.nonResourceUrl?.find((url) => url !== '*' && !url.startsWith('/'));
  if (path !== undefined) {
    throw new CommandError(`nonResourceURL should start with /: ${path}`);
  }
  if (verbs.length === 0) {
    throw new CommandError('at least one verb must be specified');
  }
  if (flags.resource === undefined && flags.nonResourceUrl === undefined) {
    throw new CommandError(
      kind === 'Role'
        ? 'at least one resource must be specified'
        : 'one of resource or nonResourceURL must be specified',
    );
  }
  const types = flags.resource ?? [];
  const groups =
    types.length === 0 ? [] : await withSession(context, flags, ({ discovery }) => groupResources(types, discovery));
  const names = flags.resourceName === undefined ? {} : { resourceNames: [...new Set(flags.resourceName)] };
  const rules = [
    ...groups.map(([group, members]) => ({ apiGroups: [group], resources: members, ...names, verbs })),
    ...(flags.nonResourceUrl === undefined ? [] : [{ nonResourceURLs: flags.nonResourceUrl, verbs }]),
  ];
  await createOne(context, flags, { ...object, rules } as ApiObject);
}

/** Resolves resource types and groups them by API group. */
async function groupResources(
  types: readonly string[],
  discovery: Discovery,
): Promise<readonly (readonly [string, readonly string[]])[]> {
  const found = await Promise.all(
    types.map(async (type) => {
      const [name = '', subresource] = type.split('/');
      const [, bare = '', named = ''] = /^([^.]*)\.?(.*)$/s.exec(name) ?? [];
      // No API serves users and groups, which are named in rules for impersonation.
      const isServed = !['*', 'users', 'groups'].includes(bare);
      const { group, resource } = isServed ? await discovery.find(name) : { group: named, resource: bare };
      return { group, resource: subresource === undefined ? resource : `${resource}/${subresource}` };
    }),
  );
  return [...Map.groupBy(found, ({ group }) => group)]
    .sort(([a], [b]) => byBytes(a, b))
    .map(([group, members]) => [group, members.map(({ resource }) => resource)]);
}

interface BindingFlags extends SubjectFlags {
  readonly role?: string;
  readonly clusterrole?: string;
}

export const roleBinding = (name: string, flags: BindingFlags): ApiObject => binding('RoleBinding', name, flags);
export const clusterRoleBinding = (name: string, flags: BindingFlags): ApiObject =>
  binding('ClusterRoleBinding', name, flags);

function binding(kind: string, name: string, flags: BindingFlags): ApiObject {
  if ((flags.role === undefined) === (flags.clusterrole === undefined)) {
    throw new CommandError(
      kind === 'RoleBinding' ? 'exactly one of clusterrole or role must be specified' : 'clusterrole must be specified',
    );
  }
  const subjects = subjectsOf(flags);
  const roleRef = {
    apiGroup: RBAC,
    kind: flags.role === undefined ? 'ClusterRole' : 'Role',
    name: flags.role ?? flags.clusterrole ?? '',
  };
  return {
    apiVersion: `${RBAC}/v1`,
    kind,
    metadata: { name },
    roleRef,
    ...(subjects.length === 0 ? {} : { subjects }),
  } as ApiObject;
}

interface TokenFlags extends CreateFlags {
  readonly duration?: string;
  readonly audience?: readonly string[];
  readonly boundObjectKind?: string;
  readonly boundObjectName?: string;
  readonly boundObjectUid?: string;
}

export function createToken(context: Context, name: string, flags: TokenFlags): Promise<void> {
  const ms = flags.duration === undefined ? undefined : parseDuration(flags.duration);
  if (flags.duration !== undefined && (ms === undefined || ms < 0)) {
    throw new CommandError(`invalid argument "${flags.duration}" for "--duration": must be a duration such as 10m`);
  }
  const { boundObjectKind: kind, boundObjectName, boundObjectUid: uid } = flags;
  const namesBoundObject = Boolean(kind || boundObjectName || uid);
  if (namesBoundObject && !(kind && boundObjectName)) {
    throw new CommandError('--bound-object-kind and --bound-object-name must be given together');
  }
  if (flags.dryRun !== 'none') {
    throw new CommandError('a token cannot be requested in a dry run');
  }
  const boundObjectRef = kind ? { apiVersion: 'v1', kind, name: boundObjectName, uid } : undefined;
  return withSession(context, flags, async ({ client, discovery, namespace }) => {
    const request: ApiObject = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: { audiences: flags.audience, boundObjectRef, expirationSeconds: ms ? Math.ceil(ms / 1000) : undefined },
    } as ApiObject;
    const options = { namespace, name, subresource: 'token' };
    const response = await client.create<ApiObject>(resources.serviceaccounts, request, options);
    const format = parseOutput(flags.output, context.machine);
    const resource = await discovery.find('serviceaccounts');
    if (format.kind === 'table') {
      context.terminal.out((response as TokenRequest).status?.token ?? '');
    } else {
      await context.terminal.write(printObjects(format, [{ resource, object: response }], true));
    }
  });
}

export function subjectsOf(flags: SubjectFlags): readonly Subject[] {
  return [
    ...(flags.user ?? []).map((user) => ({ apiGroup: RBAC, kind: 'User', name: user })),
    ...(flags.group ?? []).map((group) => ({ apiGroup: RBAC, kind: 'Group', name: group })),
    ...(flags.serviceaccount ?? []).map((account) => {
      const [namespace = '', accountName = '', ...more] = account.split(':');
      if (namespace === '' || accountName === '' || more.length > 0) {
        throw new CommandError('serviceaccount must be <namespace>:<name>');
      }
      return { kind: 'ServiceAccount', name: accountName, namespace };
    }),
  ];
}
