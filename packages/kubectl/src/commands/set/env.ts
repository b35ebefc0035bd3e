// Upstream: k8s.io/kubectl/pkg/cmd/set/set_env.go.
import type { ConfigMap, Container, EnvVar } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { splitPair } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { fetchTarget, forEachTarget, resolveTargets } from '../../objects/targets.ts';
import { withSession } from '../../session/session.ts';
import type { SetEnvFlags } from './command.ts';
import { changeContainers, changePodSpecs, podSpecOf, selectContainers } from './set.ts';

export async function setEnv(context: Context, args: readonly string[], flags: SetEnvFlags): Promise<void> {
  const isVariable = (arg: string) => arg.includes('=') || arg.endsWith('-');
  const names = args.filter((arg) => !isVariable(arg));
  const given = [...(flags.env ?? []), ...args.filter(isVariable)];
  const lines = given.includes('-') ? assignmentsIn(await context.machine.readStdin()) : [];
  const changes = given.flatMap((arg) => (arg === '-' ? lines : [arg]));
  const isRemoval = (arg: string) => !arg.includes('=') && arg.endsWith('-');
  const removed = changes.filter(isRemoval).map((arg) => arg.slice(0, -1));
  const literals = changes
    .filter((arg) => !isRemoval(arg))
    .map(splitPair)
    .map(([name, value]) => ({ name, value }));
  const variables = [...literals, ...(await references(context, flags))].map((one) => ({
    ...one,
    name: flags.prefix + one.name,
  }));
  const envOf = ({ env = [] }: Container) => changedEnv(env, variables, removed, flags.overwrite);
  if (flags.list === true) {
    return forEachTarget(context, names, flags, async (session, target) => {
      for (const container of selectContainers(podSpecOf(await fetchTarget(session, target)), flags.containers)) {
        context.terminal.out(`# ${target.resource.kind} ${target.name}, container ${container.name}`);
        for (const item of envOf(container)) {
          context.terminal.out(variableText(item));
        }
      }
    });
  }
  if (variables.length + removed.length === 0) {
    throw new CommandError('at least one environment variable must be provided');
  }
  await changePodSpecs(context, names, flags, 'env updated', (spec) => {
    if (selectContainers(spec, flags.containers).length === 0) {
      context.terminal.err(`Warning: there are no containers matching "${flags.containers}"`);
    }
    return changeContainers(spec, flags.containers, (container) => ({ env: envOf(container) }));
  });
}

/** The lines of the form `NAME=value`, without comments. */
function assignmentsIn(input: Buffer): readonly string[] {
  const lines = new TextDecoder().decode(input).split('\n');
  return lines.map((line) => line.replace(/#.*/, '').trim()).filter((line) => line.includes('='));
}

/** A variable keeps its place, and new ones come last, since `$(NAME)` refers only to earlier ones. */
export function changedEnv(
  env: readonly EnvVar[],
  variables: readonly EnvVar[],
  removed: readonly string[],
  overwrite: boolean,
): readonly EnvVar[] {
  const added = new Map(variables.map((one) => [one.name, one]));
  const conflict = env.find(({ name, value = '' }) => added.has(name) && (added.get(name)?.value ?? '') !== value);
  if (!overwrite && conflict !== undefined) {
    throw new CommandError(
      `'${conflict.name}' already has a value (${conflict.value ?? ''}), and --overwrite is false`,
    );
  }
  const fresh = [...added.values()].filter(({ name }) => !env.some((one) => one.name === name));
  return [...env.map((one) => added.get(one.name) ?? one), ...fresh].filter(({ name }) => !removed.includes(name));
}

/** The variables of --from. */
async function references(context: Context, flags: SetEnvFlags): Promise<readonly EnvVar[]> {
  const { from, keys } = flags;
  if (from === undefined && keys !== undefined) {
    throw new CommandError('when specifying --keys, a configmap or secret must be provided with --from');
  }
  if (from === undefined) {
    return [];
  }
  return withSession(context, flags, async (session) => {
    const [target] = await resolveTargets(session, [from], {});
    const field = ownValue({ ConfigMap: 'configMapKeyRef', Secret: 'secretKeyRef' }, target?.resource.kind ?? '');
    if (target === undefined || field === undefined) {
      throw new CommandError('unsupported resource specified in --from');
    }
    const { data = {} } = await fetchTarget<ConfigMap>(session, target);
    return Object.keys(data)
      .sort()
      .filter((key) => keys?.includes(key) ?? true)
      .map((key) => ({
        name: key.replace(/\W/g, '_').toUpperCase(),
        valueFrom: { [field]: { name: target.name, key } },
      }));
  });
}

function variableText({ name, value, valueFrom }: EnvVar): string {
  const { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef } = valueFrom ?? {};
  if (configMapKeyRef !== undefined) {
    return `# ${name} from configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  }
  if (secretKeyRef !== undefined) {
    return `# ${name} from secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  }
  if (fieldRef !== undefined) {
    return `# ${name} from field path ${fieldRef.fieldPath}`;
  }
  if (resourceFieldRef !== undefined) {
    return `# ${name} from resource field ${resourceFieldRef.resource}`;
  }
  return `${name}=${value ?? ''}`;
}
