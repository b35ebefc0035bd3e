// Upstream: k8s.io/kubectl/pkg/cmd/set/set_image.go, set_resources.go, set_serviceaccount.go and set_subject.go.
import type { ApiObject, Container, PodSpec, RoleBinding, Subject } from '@wherry/api';
import type { Json, JsonObject } from '@wherry/formats';
import { isList, isObject, jsonEqual, ownValue, withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import type { SubjectFlags } from '../../command-line/flags.ts';
import { parseLabelPairs, splitPair } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { patchBetween, typed } from '../../objects/patches.ts';
import { fetchTarget, forEachTarget } from '../../objects/targets.ts';
import { patchAndReport, recorded } from '../../objects/write.ts';
import { subjectsOf } from '../create/rbac.ts';
import type { SetFlags, SetResourcesFlags } from './command.ts';

/** Where each kind has its pod spec, if not in `spec.template`. */
const POD_SPEC_PATHS: Readonly<Record<string, readonly string[]>> = {
  Pod: ['spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
};

export function setImage(context: Context, args: readonly string[], flags: SetFlags): Promise<void> {
  const images = new Map(args.filter((arg) => arg.includes('=')).map(splitPair));
  if (images.size === 0) {
    throw new CommandError('at least one image update is required');
  }
  if ([...images.values()].includes('')) {
    throw new CommandError('invalid image format: an image must not be empty');
  }
  if (images.has('*') && images.size > 1) {
    throw new CommandError(
      'all containers are already specified by *, but saw more than one container_name=container_image pairs',
    );
  }
  const names = args.filter((arg) => !arg.includes('='));
  return changePodSpecs(context, names, flags, 'image updated', (spec) => {
    const unknown = [...images.keys()].find((key) => selectContainers(spec, key).length === 0);
    if (unknown !== undefined) {
      throw new CommandError(`unable to find container named "${unknown}"`);
    }
    return changeContainers(spec, '*', ({ name }) => withoutUndefined({ image: images.get(name) ?? images.get('*') }));
  });
}

export function setResources(context: Context, args: readonly string[], flags: SetResourcesFlags): Promise<void> {
  if (!flags.limits && !flags.requests) {
    throw new CommandError('you must specify an update to requests or limits (in the form of --requests/--limits)');
  }
  const amounts = (text = '') => parseLabelPairs(text.split(','));
  const limits = amounts(flags.limits);
  const requests = amounts(flags.requests);
  return changePodSpecs(context, args, flags, 'resource requirements updated', (spec) => {
    if (selectContainers(spec, flags.containers).length === 0) {
      throw new CommandError(`unable to find container named ${flags.containers}`);
    }
    return changeContainers(spec, flags.containers, ({ resources }) => ({
      resources: {
        ...resources,
        limits: { ...resources?.limits, ...limits },
        requests: { ...resources?.requests, ...requests },
      },
    }));
  });
}

export function setServiceAccount(context: Context, args: readonly string[], flags: SetFlags): Promise<void> {
  const name = args.at(-1);
  if (name === undefined || (args.length < 2 && flags.filename === undefined)) {
    throw new CommandError('serviceaccount is required');
  }
  return changePodSpecs(context, args.slice(0, -1), flags, 'serviceaccount updated', (spec) => ({
    ...spec,
    serviceAccountName: name,
  }));
}

export function setSubject(context: Context, args: readonly string[], flags: SetFlags & SubjectFlags): Promise<void> {
  const added = subjectsOf(flags);
  if (added.length === 0) {
    throw new CommandError('you must specify at least one value of user, group or serviceaccount');
  }
  // Here --user names subjects, not a user of the kubeconfig.
  return changeObjects<RoleBinding>(context, args, flags, 'subjects updated', (binding) => {
    const { kind = '', subjects = [] } = binding;
    if (!kind.endsWith('RoleBinding')) {
      throw new CommandError('setting subjects is only supported for RoleBinding/ClusterRoleBinding');
    }
    const isNew = (one: Subject) => !subjects.some((old) => jsonEqual({ ...old }, { ...one }));
    return { ...binding, subjects: [...subjects, ...added.filter(isNew)] };
  });
}

/** Patches each target to be as `change` returns it. As kubectl, prints nothing for one that stays the same. */
export function changeObjects<T extends ApiObject>(
  context: Context,
  args: readonly string[],
  flags: SetFlags,
  done: string,
  change: (object: T) => T,
): Promise<void> {
  return forEachTarget(context, args, flags, async (session, target) => {
    const object = typed(await fetchTarget<T>(session, target));
    const patch = patchBetween(object, typed(recorded(change(object), flags)));
    // With --local the output is the result, and must not lose an object.
    if (patch !== undefined || session.isLocal) {
      await patchAndReport(session, target, flags, { object, patch, manager: 'wherry-set', done });
    }
  });
}

export function changePodSpecs(
  context: Context,
  args: readonly string[],
  flags: SetFlags,
  done: string,
  change: (spec: PodSpec) => PodSpec,
): Promise<void> {
  return changeObjects(context, args, flags, done, (object) => {
    const replace = (parent: unknown, [key, ...rest]: readonly string[]): object =>
      key === undefined
        ? change(podSpecOf(object))
        : { ...(parent as JsonObject), [key]: replace((parent as JsonObject | undefined)?.[key], rest) };
    return replace(object, podSpecPath(object));
  });
}

const podSpecPath = ({ kind = '' }: ApiObject): readonly string[] =>
  ownValue(POD_SPEC_PATHS, kind) ?? ['spec', 'template', 'spec'];

export function podSpecOf(object: ApiObject): PodSpec {
  let spec = object as Json | undefined;
  for (const key of podSpecPath(object)) {
    spec = isObject(spec) ? spec[key] : undefined;
  }
  if (isObject(spec) && isList(spec['containers'])) {
    return spec as unknown as PodSpec;
  }
  throw new CommandError(`${object.kind?.toLowerCase()}/${object.metadata?.name} has no pod template`);
}

/** @param patterns names separated by commas, in which `*` stands for any text */
export function selectContainers(spec: PodSpec, patterns: string): readonly Container[] {
  const matches = (name: string) => patterns.split(',').some((pattern) => globPattern(pattern).test(name));
  return [...spec.containers, ...(spec.initContainers ?? [])].filter(({ name }) => matches(name));
}

/** Knows `*`, `?` and classes such as `[a-c]`. */
function globPattern(glob: string): RegExp {
  const source = glob.replace(/\[[!^]?[\w-]+\]|\W/g, (part) => {
    if (part.length > 1) {
      return part.replace('!', '^');
    }
    if (part === '*') {
      return '.*';
    }
    return part === '?' ? '.' : `\\${part}`;
  });
  return new RegExp(`^${source}$`);
}

export function changeContainers(
  spec: PodSpec,
  patterns: string,
  change: (container: Container) => Partial<Container>,
): PodSpec {
  const selected = selectContainers(spec, patterns);
  const changed = (containers: readonly Container[] = []) =>
    containers.map((one) => (selected.includes(one) ? { ...one, ...change(one) } : one));
  return { ...spec, containers: changed(spec.containers), initContainers: changed(spec.initContainers) };
}
