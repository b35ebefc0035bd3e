// Upstream: k8s.io/kubectl/pkg/cmd/set/set_image.go, set_env.go, set_resources.go and set_serviceaccount.go.

import { type ApiObject, allContainers, type Container, type EnvVar, type PodSpec } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { parseLabelPairs } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { fetchTarget, forEachTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { patchAndReport } from '../../objects/write.ts';
import { withSession } from '../../session/session.ts';
import type { SetEnvFlags, SetFlags, SetResourcesFlags } from './command.ts';

/** Computes a strategic merge patch of a pod spec; undefined if nothing changes. */
type Change = (spec: PodSpec) => Readonly<Record<string, unknown>> | undefined;

export function setImage(context: Context, args: readonly string[], flags: SetFlags): Promise<void> {
  const images = new Map(args.filter((arg) => arg.includes('=')).map(split));
  if (images.size === 0) throw new CommandError('at least one image update is required');
  const change: Change = (spec) => {
    const all = allContainers(spec);
    const unknown = [...images.keys()].find((key) => key !== '*' && !all.some(({ name }) => name === key));
    if (unknown !== undefined) throw new CommandError(`unable to find container named "${unknown}"`);
    return eachContainer(spec, ({ name, image }) => {
      const newImage = images.get(name) ?? images.get('*');
      return newImage === undefined || newImage === image ? undefined : { image: newImage };
    });
  };
  const names = args.filter((arg) => !arg.includes('='));
  return update(context, names, flags, 'image updated', change);
}

export function setEnv(context: Context, args: readonly string[], flags: SetEnvFlags): Promise<void> {
  const isVariable = (arg: string) => arg.includes('=') || (arg.endsWith('-') && arg.length > 1);
  const variables = [...args.filter(isVariable), ...(flags.env ?? [])];
  const names = args.filter((arg) => !isVariable(arg));
  if (flags.list === true) return listEnv(context, names, flags);
  if (variables.length === 0) throw new CommandError('at least one environment variable must be provided');
  const set = new Map(variables.filter((arg) => arg.includes('=')).map(split));
  const removed = variables.filter((arg) => !arg.includes('=')).map((arg) => arg.slice(0, -1));
  return update(context, names, flags, 'env updated', (spec) =>
    eachContainer(spec, (container) => {
      if (!isSelected(container, flags.containers)) return undefined;
      const has = (name: string) => container.env?.some((item) => item.name === name) === true;
      const conflict = [...set.keys()].find(has);
      if (!flags.overwrite && conflict !== undefined) {
        throw new CommandError(`'${conflict}' already has a value, and --overwrite is false`);
      }
      const changes = [
        // A literal value replaces a valueFrom reference.
        ...[...set].map(([name, value]) => ({ name, value, valueFrom: null })),
        ...removed.filter(has).map((name) => ({ $patch: 'delete', name })),
      ];
      return changes.length === 0 ? undefined : { env: changes };
    }),
  );
}

function listEnv(context: Context, names: readonly string[], flags: SetEnvFlags): Promise<void> {
  return withSession(context, flags, async (session) => {
    for (const target of await resolveTargets(session, names, flags)) {
      const { spec } = findPodSpec(await fetchTarget(session, target), target);
      for (const container of spec.containers.filter((item) => isSelected(item, flags.containers))) {
        context.terminal.out(`# ${target.resource.kind} ${target.name}, container ${container.name}`);
        for (const item of container.env ?? []) context.terminal.out(variableText(item));
      }
    }
  });
}

function variableText({ name, value, valueFrom }: EnvVar): string {
  if (valueFrom?.configMapKeyRef !== undefined) {
    return `# ${name} from configmap ${valueFrom.configMapKeyRef.name}, key ${valueFrom.configMapKeyRef.key}`;
  }
  if (valueFrom?.secretKeyRef !== undefined) {
    return `# ${name} from secret ${valueFrom.secretKeyRef.name}, key ${valueFrom.secretKeyRef.key}`;
  }
  if (valueFrom?.fieldRef !== undefined) return `# ${name} from field path ${valueFrom.fieldRef.fieldPath}`;
  if (valueFrom?.resourceFieldRef !== undefined)
    return `# ${name} from resource field ${valueFrom.resourceFieldRef.resource}`;
  return `${name}=${value ?? ''}`;
}

export function setResources(context: Context, args: readonly string[], flags: SetResourcesFlags): Promise<void> {
  if (flags.limits === undefined && flags.requests === undefined) {
    throw new CommandError('you must specify an update to requests or limits (in the form of --requests/--limits)');
  }
  const amounts = (text: string | undefined) => (text === undefined ? undefined : parseLabelPairs(text.split(',')));
  const resources = { limits: amounts(flags.limits), requests: amounts(flags.requests) };
  return update(context, args, flags, 'resource requirements updated', (spec) =>
    eachContainer(spec, (container) => (isSelected(container, flags.containers) ? { resources } : undefined)),
  );
}

export function setServiceAccount(context: Context, args: readonly string[], flags: SetFlags): Promise<void> {
  const name = args.at(-1);
  if (name === undefined || (args.length < 2 && flags.filename === undefined))
    throw new CommandError('serviceaccount is required');
  return update(context, args.slice(0, -1), flags, 'serviceaccount updated', () => ({ serviceAccountName: name }));
}

function eachContainer(
  spec: PodSpec,
  change: (container: Container) => Readonly<Record<string, unknown>> | undefined,
): Readonly<Record<string, unknown>> | undefined {
  const patchContainers = (containers: readonly Container[] | undefined) =>
    (containers ?? []).flatMap((container) => {
      const patch = change(container);
      return patch === undefined ? [] : [{ name: container.name, ...patch }];
    });
  const [containers, initContainers] = [patchContainers(spec.containers), patchContainers(spec.initContainers)];
  if (containers.length + initContainers.length === 0) return undefined;
  return {
    ...(containers.length === 0 ? {} : { containers }),
    ...(initContainers.length === 0 ? {} : { initContainers }),
  };
}

function isSelected({ name }: Container, names: string): boolean {
  return names === '*' || names.split(',').includes(name);
}

function update(
  context: Context,
  names: readonly string[],
  flags: SetFlags,
  done: string,
  change: Change,
): Promise<void> {
  return forEachTarget(context, names, flags, async (session, target) => {
    const object = await fetchTarget(session, target);
    const { spec, wrap } = findPodSpec(object, target);
    const changes = change(spec);
    if (changes !== undefined) await patchAndReport(session, target, flags, { object, patch: wrap(changes), done });
  });
}

/** An object's pod spec, and a function that nests a patch of it at the same path. */
function findPodSpec(object: ApiObject, { resource, name }: Target) {
  const { spec } = object as {
    readonly spec?: PodSpec & {
      readonly template?: { readonly spec?: PodSpec };
      readonly jobTemplate?: { readonly spec?: { readonly template?: { readonly spec?: PodSpec } } };
    };
  };
  if (resource.kind === 'Pod' && spec !== undefined) return { spec, wrap: (patch: unknown) => ({ spec: patch }) };
  const template = spec?.template?.spec;
  if (template !== undefined)
    return { spec: template, wrap: (patch: unknown) => ({ spec: { template: { spec: patch } } }) };
  const inner = spec?.jobTemplate?.spec?.template?.spec;
  if (inner !== undefined) {
    return {
      spec: inner,
      wrap: (patch: unknown) => ({ spec: { jobTemplate: { spec: { template: { spec: patch } } } } }),
    };
  }
  throw new CommandError(`${resource.resource}/${name} has no pod template`);
}

function split(arg: string): readonly [string, string] {
  const equals = arg.indexOf('=');
  return [arg.slice(0, equals), arg.slice(equals + 1)];
}
