// Upstream: pkg/scheduler/framework/runtime/framework.go, NewFramework.
import { type Gates, isGateOn } from '@wherry/formats';
import type { Profile, WeightedScorePlugin } from '../framework/plugin.ts';
import type { PluginArguments } from '../plugins/arguments.ts';
import { type PluginParts, registry } from '../plugins/registry.ts';
import {
  ConfigurationError,
  DEFAULT_SCHEDULER_NAME,
  EXTENSION_POINTS,
  type ExtensionPoint,
  type PluginSet,
  type ProfileConfiguration,
} from './configuration.ts';
import { extendsPoint } from './extension-points.ts';
import { outOfRange, validateArguments } from './validate-arguments.ts';

interface Enabled {
  readonly name: string;
  /** Undefined if the configuration sets none. */
  readonly weight: number | undefined;
}

/** The settings that apply to all profiles of a file. */
export interface CommonSettings {
  readonly percentageOfNodesToScore?: number | undefined;
  /** Resources that extenders manage. */
  readonly ignoredResources?: readonly string[];
  readonly gates?: Gates | undefined;
}

/** The extension points at which plugins can be configured. The others have only built-in behaviour. */
const CONFIGURABLE_POINTS = ['filter', 'score', 'postFilter', 'reserve'] as const;

/**
 * Builds a profile from upstream's default plugins and the configuration's changes to them.
 * @throws ConfigurationError with all problems
 */
export function makeProfile(configuration: ProfileConfiguration = {}, common: CommonSettings = {}): Profile {
  const problems = [...validatePlugins(configuration), ...validateArguments(configuration)];
  if (problems.length > 0) {
    throw new ConfigurationError(problems);
  }
  const { plugins = {}, pluginConfig = [] } = configuration;
  const multiPoint = mergeDefaults(plugins.multiPoint);
  const instances = new Map<string, PluginParts>();
  const partsOf = (name: string): PluginParts => {
    const known = instances.get(name);
    if (known !== undefined) {
      return known;
    }
    const given = pluginConfig.find((entry) => entry.name === name)?.args as object | undefined;
    const args = name === 'NodeResourcesFit' ? withIgnored(given, common.ignoredResources) : given;
    const isOff = name === 'DynamicResources' && !isGateOn(common, 'DynamicResourceAllocation');
    const parts = isOff ? {} : (registry.get(name)?.make(args) ?? {});
    instances.set(name, parts);
    return parts;
  };
  const pluginsAt = (point: (typeof CONFIGURABLE_POINTS)[number]): readonly Enabled[] =>
    enabledAt(multiPoint, plugins[point]).filter(({ name }) => partsOf(name)[point] !== undefined);
  const filters = pluginsAt('filter')
    .map(({ name }) => partsOf(name).filter)
    .filter((filter) => filter !== undefined);
  const scores = pluginsAt('score').flatMap(({ name, weight }): WeightedScorePlugin[] => {
    const plugin = partsOf(name).score;
    // A missing or zero weight counts as 1.
    return plugin === undefined ? [] : [{ plugin, weight: weight || 1 }];
  });
  const [preemption] = pluginsAt('postFilter').map(({ name }) => partsOf(name).postFilter);
  const reserves = pluginsAt('reserve').flatMap(({ name }) => partsOf(name).reserve ?? []);
  return {
    schedulerName: configuration.schedulerName ?? DEFAULT_SCHEDULER_NAME,
    filters,
    scores,
    preemption,
    volumes: reserves.find((limits) => 'bindTimeoutMs' in limits),
    devices: reserves.find((limits) => 'nodeStepsMax' in limits),
    percentageOfNodesToScore: configuration.percentageOfNodesToScore ?? common.percentageOfNodesToScore ?? 0,
  };
}

function withIgnored(given: object = {}, more: readonly string[] = []): PluginArguments['NodeResourcesFit'] {
  const args: PluginArguments['NodeResourcesFit'] = given;
  return more.length === 0 ? args : { ...args, ignoredResources: [...(args.ignoredResources ?? []), ...more] };
}

/** Upstream's defaults. */
export const defaultProfile: Profile = makeProfile();

function isDisabled({ disabled = [] }: PluginSet, name: string): boolean {
  return disabled.some((entry) => entry.name === name || entry.name === '*');
}

/**
 * The default plugins minus the disabled ones. A default that is enabled again keeps its position and takes the new
 * weight.
 */
function mergeDefaults(custom: PluginSet = {}): readonly Enabled[] {
  const enabled = custom.enabled ?? [];
  const defaults = [...registry].flatMap(([name, { weight }]): Enabled[] => {
    if (isDisabled(custom, name)) {
      return [];
    }
    const override = enabled.find((entry) => entry.name === name);
    return [{ name, weight: override === undefined ? weight : override.weight }];
  });
  const others = enabled.filter(({ name }) => !defaults.some((entry) => entry.name === name));
  return [...defaults, ...others.map(({ name, weight }) => ({ name, weight }))];
}

/**
 * Upstream's order: plugins enabled both at the point and in multiPoint, then only in multiPoint, then only at the
 * point.
 */
function enabledAt(multiPoint: readonly Enabled[], own: PluginSet = {}): readonly Enabled[] {
  const explicit = (own.enabled ?? []).map(({ name, weight }): Enabled => ({ name, weight }));
  const isExplicit = ({ name }: Enabled): boolean => explicit.some((entry) => entry.name === name);
  const inherited = multiPoint.filter(({ name }) => !isDisabled(own, name));
  const isInherited = ({ name }: Enabled): boolean => inherited.some((entry) => entry.name === name);
  return [
    ...explicit.filter(isInherited),
    ...inherited.filter((entry) => !isExplicit(entry)),
    ...explicit.filter((entry) => !isInherited(entry)),
  ];
}

function validatePlugins({ plugins = {}, pluginConfig = [] }: ProfileConfiguration): readonly string[] {
  const problems: string[] = [];
  for (const point of ['multiPoint', ...EXTENSION_POINTS] as const) {
    const { enabled = [], disabled = [] } = plugins[point] ?? {};
    const seen = new Set<string>();
    for (const [index, { name, weight }] of enabled.entries()) {
      const plugin = `plugins.${point}.enabled[${index}].name: plugin "${name}"`;
      if (!registry.has(name)) {
        problems.push(`${plugin} does not exist`);
      } else if (!extendsPoint(name, point)) {
        problems.push(`${plugin} does not extend ${point}`);
      }
      if (seen.has(name)) {
        problems.push(`${plugin} already registered`);
      }
      seen.add(name);
      problems.push(...outOfRange(`plugins.${point}.enabled[${index}].weight`, weight, 0));
    }
    for (const { name } of disabled) {
      if (registry.get(name)?.isFixed === true && !isReplaced(point, name, plugins)) {
        problems.push(`plugins.${point}: plugin "${name}" cannot be disabled, nothing else does its work`);
      }
    }
  }
  for (const [point, what] of [
    ['queueSort', 'queue sort'],
    ['bind', 'bind'],
  ] as const) {
    const enabled = enabledAt(mergeDefaults(plugins.multiPoint), plugins[point]);
    if (enabled.some(({ name }) => extendsPoint(name, point))) {
      continue;
    }
    problems.push(`plugins.${point}: at least one ${what} plugin is needed`);
  }
  const names = pluginConfig.map(({ name }) => name);
  names.forEach((name, index) => {
    if (names.indexOf(name) !== index) {
      problems.push(`pluginConfig: repeated config for plugin ${name}`);
    }
  });
  return problems;
}

/** Whether a disabled plugin is enabled again at some extension point. */
function isReplaced(
  point: ExtensionPoint | 'multiPoint',
  name: string,
  plugins: NonNullable<ProfileConfiguration['plugins']>,
): boolean {
  const names = (set: PluginSet | undefined): boolean => set?.enabled?.some((entry) => entry.name === name) ?? false;
  return names(plugins[point]) || names(plugins.multiPoint) || EXTENSION_POINTS.some((other) => names(plugins[other]));
}
