// Pod annotations control how simulated containers behave: `hollow.wherry.io/<setting>` for all regular containers, and
// `hollow.wherry.io/<setting>.<container>` for one container, which may be an init container.
import { type Pod, quantityToNumber } from '@wherry/api';
import { parseDuration } from '@wherry/formats';
import { everyContainer } from '../../podspec/pod-containers.ts';
import type { ProbeResult } from '../../probes/plan/probe-state.ts';
import type { ProbeKind } from '../../probes/plan/probe-status.ts';

export interface HollowBehaviour {
  /** Time that a pull of its image takes on a node that lacks it. */
  readonly pullMs: number;
  /** Why its image cannot be pulled. */
  readonly pullFailure: string | undefined;
  readonly startMs: number;
  /** Startup and readiness probes fail until then, from the start of the container. */
  readonly readyAfterMs: number;
  /** Readiness probes fail from then on … */
  readonly unreadyAfterMs: number;
  /** … for so long. */
  readonly unreadyForMs: number;
  /** Liveness probes fail from then on, until the container is restarted. */
  readonly unhealthyAfterMs: number;
  /** The container exits after this time. With Infinity it runs until it is stopped. */
  readonly runMs: number;
  readonly exitCode: number;
  /** Time from SIGTERM to exit. If it exceeds the grace period, the container is killed. */
  readonly stopMs: number;
}

/** The values for containers without annotations. */
export type HollowDefaults = Pick<HollowBehaviour, 'pullMs' | 'startMs' | 'stopMs'>;

/** By default, containers exit in pods whose restartPolicy is not Always (Jobs), and so do init containers. */
const JOB_RUN_MS = 1_000;
const INIT_RUN_MS = 100;

const PREFIX = 'hollow.wherry.io/';
const durations = {
  'pull-time': 'pullMs',
  'start-time': 'startMs',
  'ready-after': 'readyAfterMs',
  'unready-after': 'unreadyAfterMs',
  'unready-for': 'unreadyForMs',
  'unhealthy-after': 'unhealthyAfterMs',
  'run-time': 'runMs',
  'stop-time': 'stopMs',
} as const satisfies Record<string, keyof HollowBehaviour>;
const usages: readonly string[] = ['usage-cpu', 'usage-memory'];
const others: readonly string[] = ['pull-failure', 'exit-code', ...usages];

const never = Number.POSITIVE_INFINITY;

/** `never` and Go's durations, not negative; undefined for anything else. */
function parseBehaviourDuration(text: string): number | undefined {
  if (text === 'never') {
    return never;
  }
  const ms = parseDuration(text);
  return ms === undefined || ms < 0 ? undefined : ms;
}

/** A quantity that is not negative. */
export function isUsage(text: string): boolean {
  try {
    return quantityToNumber(text) >= 0;
  } catch {
    return false;
  }
}

function parseExitCode(text: string): number | undefined {
  const code = Number(text);
  return /^\d{1,3}$/.test(text) && code <= 255 ? code : undefined;
}

function isInitContainer(pod: Pod, container: string): boolean {
  const found = pod.spec?.initContainers?.some(({ name, restartPolicy }) => name === container && !restartPolicy);
  return found === true;
}

/** A setting for one container, or else the one for all regular containers. */
export function hollowAnnotation(pod: Pod, setting: string, container: string): string | undefined {
  const annotations = pod.metadata?.annotations ?? {};
  const own = annotations[`${PREFIX}${setting}.${container}`];
  return own ?? (isInitContainer(pod, container) ? undefined : annotations[PREFIX + setting]);
}

/** Whether annotations say what the container does while it runs. */
export function hasHollowBehaviour(pod: Pod, container: string): boolean {
  const settings = [...Object.keys(durations), 'exit-code'].filter(
    (name) => name !== 'pull-time' && name !== 'start-time',
  );
  return settings.some((setting) => hollowAnnotation(pod, setting, container) !== undefined);
}

function hasOwnAnnotations(pod: Pod): boolean {
  return Object.keys(pod.metadata?.annotations ?? {}).some((key) => key.startsWith(PREFIX));
}

/** Invalid annotations are ignored here; `hollowAnnotationErrors` reports them. */
export function hollowBehaviour(pod: Pod, container: string, defaults: HollowDefaults): HollowBehaviour {
  const ends = (pod.spec?.restartPolicy ?? 'Always') !== 'Always';
  const regularRunMs = ends ? JOB_RUN_MS : never;
  const fallback: HollowBehaviour = {
    ...defaults,
    pullFailure: undefined,
    readyAfterMs: 0,
    unreadyAfterMs: never,
    unreadyForMs: never,
    unhealthyAfterMs: never,
    runMs: isInitContainer(pod, container) ? INIT_RUN_MS : regularRunMs,
    exitCode: 0,
  };
  if (!hasOwnAnnotations(pod)) {
    return fallback;
  }
  const annotated = (setting: string): string | undefined => hollowAnnotation(pod, setting, container);
  const read: Partial<Record<keyof HollowBehaviour, number>> = {};
  for (const [setting, field] of Object.entries(durations)) {
    const text = annotated(setting);
    const ms = text === undefined ? undefined : parseBehaviourDuration(text);
    if (ms !== undefined) {
      read[field] = ms;
    }
  }
  const code = parseExitCode(annotated('exit-code') ?? '');
  return {
    ...fallback,
    ...read,
    ...(code !== undefined && { exitCode: code }),
    pullFailure: annotated('pull-failure'),
  };
}

/** One message for each invalid annotation. */
export function hollowAnnotationErrors(pod: Pod): readonly string[] {
  if (!hasOwnAnnotations(pod)) {
    return [];
  }
  const names = everyContainer(pod).map(({ name }) => name);
  return Object.entries(pod.metadata?.annotations ?? {}).flatMap(([key, text]) => {
    if (!key.startsWith(PREFIX)) {
      return [];
    }
    const [setting = '', container] = splitOnce(key.slice(PREFIX.length));
    if (container !== undefined && !names.includes(container)) {
      return [`annotation ${key}: the pod has no container "${container}"`];
    }
    if (Object.hasOwn(durations, setting)) {
      return parseBehaviourDuration(text) === undefined
        ? [`annotation ${key}: "${text}" is neither a duration nor "never"`]
        : [];
    }
    if (!others.includes(setting)) {
      const known = [...Object.keys(durations), ...others].join(', ');
      return [`annotation ${key}: hollow nodes know only ${known}`];
    }
    if (usages.includes(setting)) {
      return isUsage(text) ? [] : [`annotation ${key}: "${text}" is not a non-negative quantity`];
    }
    const isBad = setting === 'exit-code' && parseExitCode(text) === undefined;
    return isBad ? [`annotation ${key}: "${text}" is not an exit code from 0 to 255`] : [];
  });
}

function splitOnce(text: string): readonly (string | undefined)[] {
  const dot = text.indexOf('.');
  return dot === -1 ? [text] : [text.slice(0, dot), text.slice(dot + 1)];
}

/** The result of a probe at a container's age, and how long that result stays the same. */
export function hollowProbeResult(kind: ProbeKind, behaviour: HollowBehaviour, ageMs: number): ProbeResult {
  const failing = failureWindows(kind, behaviour).find(({ fromMs, toMs }) => ageMs >= fromMs && ageMs < toMs);
  if (failing !== undefined) {
    return { kind: 'failure', output: `hollow container ${failing.problem}` };
  }
  const next = failureWindows(kind, behaviour).filter(({ fromMs, toMs }) => fromMs > ageMs && toMs > fromMs);
  return { kind: 'success', output: '', sameForMs: Math.min(never, ...next.map(({ fromMs }) => fromMs - ageMs)) };
}

function failureWindows(kind: ProbeKind, behaviour: HollowBehaviour) {
  const { readyAfterMs, unreadyAfterMs, unreadyForMs, unhealthyAfterMs } = behaviour;
  if (kind === 'liveness') {
    return [{ fromMs: unhealthyAfterMs, toMs: never, problem: 'is unhealthy' }];
  }
  const starting = { fromMs: 0, toMs: readyAfterMs, problem: 'is not ready yet' };
  if (kind === 'startup') {
    return [starting];
  }
  return [starting, { fromMs: unreadyAfterMs, toMs: unreadyAfterMs + unreadyForMs, problem: 'is not ready now' }];
}
