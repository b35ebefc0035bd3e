// Upstream: k8s.io/kubectl/pkg/cmd/debug/debug.go.
import { readFileSync } from 'node:fs';
import { allContainers, type Pod, resources } from '@wherry/api';
import { readYaml } from '@wherry/client';
import { randomSuffix, systemRandom } from '@wherry/daemon';
import { isObject, type JsonObject, messageOf, withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { fetchTarget, forEachTarget, type Target } from '../../objects/targets.ts';
import { watchPodUntil } from '../../pods/watch-pod.ts';
import type { Session } from '../../session/session.ts';
import { attachOrLog } from '../exec/exec.ts';
import type { DebugFlags } from './command.ts';
import { copiedPod, type DebugOptions, debugContainer, nodePod, PROFILES } from './specs.ts';

export function debug(context: Context, name: string, args: readonly string[], flags: DebugFlags): Promise<void> {
  const problem = flagProblem(flags, args.length > 0);
  if (problem !== undefined) {
    throw new CommandError(problem);
  }
  const options = { ...flags, args, overrides: flags.custom === undefined ? {} : readCustomProfile(flags.custom) };
  return forEachTarget(context, [name.includes('/') ? name : `pods/${name}`], flags, async (session, target) => {
    const { pod, container } = await start(session, target, options);
    if (container !== undefined && (flags.attach ?? flags.stdin) === true) {
      await attachWhenStarted(session, pod, container, flags);
    }
  });
}

function flagProblem(flags: DebugFlags, hasArgs: boolean): string | undefined {
  const { image, container, setImage, imagePullPolicy, profile } = flags;
  const isCopy = flags.copyTo !== undefined;
  const rules: readonly (readonly [unknown, string])[] = [
    [!PROFILES.includes(profile), `unknown profile: ${profile}`],
    [
      flags.attach && !image && !container,
      'you must specify --container or create a new container using --image in order to attach.',
    ],
    [isCopy && !image && !setImage && !hasArgs, 'you must specify --image, --set-image or command arguments.'],
    [
      isCopy && hasArgs && !container && !image,
      'you must specify an existing container or a new image when specifying args.',
    ],
    [!isCopy && flags.replace, '--replace may only be used with --copy-to.'],
    [!isCopy && flags.sameNode, '--same-node may only be used with --copy-to.'],
    [!isCopy && setImage, '--set-image may only be used with --copy-to.'],
    [!isCopy && !image, 'you must specify --image when not using --copy-to.'],
    [
      imagePullPolicy && !['Always', 'IfNotPresent', 'Never'].includes(imagePullPolicy),
      `invalid image pull policy: ${imagePullPolicy}`,
    ],
    [isCopy && flags.target, '--target is incompatible with --copy-to. Use --share-processes instead.'],
    [flags.tty && !flags.stdin, '-i/--stdin is required for containers with -t/--tty=true'],
  ];
  return rules.find(([isBroken]) => isBroken)?.[1];
}

function readCustomProfile(path: string): JsonObject {
  let custom: unknown;
  try {
    custom = readYaml(readFileSync(path)).value;
  } catch (cause) {
    throw new CommandError(`must pass a container spec json file for custom profile: ${messageOf(cause)}`, { cause });
  }
  if (!isObject(custom)) {
    throw new CommandError(`${path} does not contain a valid container spec`);
  }
  if (['name', 'command', 'image', 'lifecycle', 'volumeDevices'].some((field) => field in custom)) {
    throw new CommandError('name, command, image, lifecycle and volume devices are not modifiable via custom profile');
  }
  return custom as JsonObject;
}

/**
 * Creates the debug container.
 * @returns its pod, and its name unless only images were changed
 */
async function start(
  session: Session,
  target: Target,
  options: DebugOptions,
): Promise<{ pod: Pod; container: string | undefined }> {
  const { client, namespace } = session;
  const { group, version, kind } = target.resource;
  const say = (text: string) => options.quiet !== true && session.terminal.out(text);
  const original = await fetchTarget<Pod>(session, target);
  if (group === '' && kind === 'Node') {
    const { container = 'debugger' } = options;
    const podName = `node-debugger-${target.name}-${randomSuffix(systemRandom)}`;
    say(`Creating debugging pod ${podName} with container ${container} on node ${target.name}.`);
    return {
      container,
      pod: await client.create(resources.pods, nodePod(target.name, podName, container, options), { namespace }),
    };
  }
  if (group !== '' || kind !== 'Pod') {
    throw new CommandError(`"${group}/${version}, Kind=${kind}" not supported by debug`);
  }
  if (options.target !== undefined) {
    say(
      `Targeting container "${options.target}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    );
  }
  const exists = allContainers(original.spec).some(({ name }) => name === options.container);
  const isImagesOnly = !exists && options.image === undefined;
  if (isImagesOnly && options.setImage === undefined) {
    throw new CommandError('you must specify image when creating new container');
  }
  const name = options.container ?? `debugger-${randomSuffix(systemRandom)}`;
  if (options.container === undefined && !isImagesOnly) {
    say(`Defaulting debug container name to ${name}.`);
  }
  const container = isImagesOnly ? undefined : name;
  if (options.copyTo !== undefined) {
    const pod = await client.create(resources.pods, copiedPod(original, container, options));
    if (options.replace === true) {
      await client.delete(resources.pods, target.name, { namespace, gracePeriodSeconds: 0 });
    }
    return { pod, container };
  }
  const added = { ...debugContainer({ name }, options), ...withoutUndefined({ targetContainerName: options.target }) };
  // Without the order, the new container would come first.
  const order = [...(original.spec?.ephemeralContainers ?? []), added].map((one) => ({ name: one.name }));
  const patchOptions = { namespace, type: 'strategic', subresource: 'ephemeralcontainers' } as const;
  return {
    container,
    pod: await client.patch(
      resources.pods,
      target.name,
      { spec: { ephemeralContainers: [added], '$setElementOrder/ephemeralContainers': order } },
      patchOptions,
    ),
  };
}

/** Prints the log instead if the container has already ended. */
async function attachWhenStarted(session: Session, pod: Pod, container: string, flags: DebugFlags): Promise<void> {
  const { name = '', namespace = session.namespace } = pod.metadata ?? {};
  let hasEnded = false;
  let warned: string | undefined;
  await watchPodUntil(session, { name, namespace }, Number.POSITIVE_INFINITY, ({ status }) => {
    const statuses = [status?.initContainerStatuses, status?.containerStatuses, status?.ephemeralContainerStatuses];
    const { waiting, running, terminated } = statuses.flat().find((one) => one?.name === container)?.state ?? {};
    if (waiting?.message && waiting.message !== warned && flags.quiet !== true) {
      session.terminal.err(`Warning: container ${container}: ${waiting.message}`);
    }
    warned = waiting?.message;
    hasEnded = terminated !== undefined;
    if (!hasEnded && (status?.phase === 'Failed' || status?.phase === 'Succeeded')) {
      throw new CommandError(`container ${container} cannot start: the pod's phase is ${status.phase}`);
    }
    return hasEnded || running !== undefined;
  });
  await attachOrLog(session, pod, { ...flags, container }, hasEnded);
}
