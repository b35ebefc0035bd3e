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
import { argumentProblems } from './validate-arguments.ts';

interface Enabled {
  readonly name: string;
  /** Undefined: the plugin's own. */
  readonly weight: number | undefined;
}

/** What holds for all profiles of a file. */
export interface CommonSettings {
  readonly percentageOfNodesToScore?: number | undefined;
  /** Left to extenders. */
  readonly ignoredResources?: readonly string[];
}

/** Extension points at which plugins can be chosen; the others belong to plugins that are always there. */
const CHOSEN = ['filter', 'score', 'postFilter', 'reserve'] as const;

/**
 * The profile that a configuration describes, upstream's default plugins unless it says otherwise.
 * @throws ConfigurationError with all problems
 */
export function makeProfile(configuration: ProfileConfiguration = {}, common: CommonSettings = {}): Profile {
  const problems = [...mistakes(configuration), ...argumentProblems(configuration)];
  if (problems.length > 0) throw new ConfigurationError(problems);
  const { plugins = {}, pluginConfig = [] } = configuration;
  const everywhere = mergeDefaults(plugins.multiPoint);
  const made = new Map<string, PluginParts>();
  const partsOf = (name: string): PluginParts => {
    const known = made.get(name);
    if (known !== undefined) return known;
    const given = pluginConfig.find((entry) => entry.name === name)?.args;
    const args = name === 'NodeResourcesFit' ? withIgnored(given, common.ignoredResources) : given;
    const parts = registry.get(name)?.make(args) ?? {};
    made.set(name, parts);
    return parts;
  };
  const at = (point: (typeof CHOSEN)[number]): readonly Enabled[] =>
    enabledAt(everywhere, plugins[point]).filter(({ name }) => partsOf(name)[point] !== undefined);
  const filters = at('filter')
    .map(({ name }) => partsOf(name).filter)
    .filter((filter) => filter !== undefined);
  const scores = at('score').flatMap(({ name, weight }): WeightedScorePlugin[] => {
    const plugin = partsOf(name).score;
    // No weight, or none to speak of, counts as one.
    return plugin === undefined ? [] : [{ plugin, weight: weight || 1 }];
  });
  const [preemption] = at('postFilter').map(({ name }) => partsOf(name).postFilter);
  const [volumes] = at('reserve').map(({ name }) => partsOf(name).reserve);
  return {
    schedulerName: configuration.schedulerName ?? DEFAULT_SCHEDULER_NAME,
    filters,
    scores,
    preemption,
    volumes,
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

/** The default set without what is disabled; a default that is enabled anew keeps its place and gets the new weight. */
function mergeDefaults(custom: PluginSet = {}): readonly Enabled[] {
  const enabled = custom.enabled ?? [];
  const defaults = [...registry].flatMap(([name, { weight }]): Enabled[] => {
    if (isDisabled(custom, name)) return [];
    const anew = enabled.find((entry) => entry.name === name);
    return [{ name, weight: anew === undefined ? weight : anew.weight }];
  });
  const others = enabled.filter(({ name }) => !defaults.some((entry) => entry.name === name));
  return [...defaults, ...others.map(({ name, weight }) => ({ name, weight }))];
}

/** Upstream's order: what is enabled at the point and everywhere, then everywhere only, then at the point only. */
function enabledAt(everywhere: readonly Enabled[], own: PluginSet = {}): readonly Enabled[] {
  const explicit = (own.enabled ?? []).map(({ name, weight }): Enabled => ({ name, weight }));
  const isExplicit = ({ name }: Enabled): boolean => explicit.some((entry) => entry.name === name);
  const inherited = everywhere.filter(({ name }) => !isDisabled(own, name));
  const isInherited = ({ name }: Enabled): boolean => inherited.some((entry) => entry.name === name);
  return [
    ...explicit.filter(isInherited),
    ...inherited.filter((entry) => !isExplicit(entry)),
    ...explicit.filter((entry) => !isInherited(entry)),
  ];
}

function mistakes({ plugins = {}, pluginConfig = [] }: ProfileConfiguration): readonly string[] {
  const problems: string[] = [];
  for (const point of ['multiPoint', ...EXTENSION_POINTS] as const) {
    const { enabled = [], disabled = [] } = plugins[point] ?? {};
    const seen = new Set<string>();
    for (const { name } of enabled) {
      if (!registry.has(name)) problems.push(`plugins.${point}: plugin "${name}" does not exist`);
      if (seen.has(name)) problems.push(`plugins.${point}: plugin "${name}" already registered`);
      seen.add(name);
    }
    for (const { name } of disabled) {
      if (registry.get(name)?.isFixed === true && !isReplaced(point, name, plugins)) {
        problems.push(`plugins.${point}: plugin "${name}" cannot be disabled, nothing else does its work`);
      }
    }
  }
  const names = pluginConfig.map(({ name }) => name);
  names.forEach((name, index) => {
    if (names.indexOf(name) !== index) problems.push(`pluginConfig: repeated config for plugin ${name}`);
    if (!registry.has(name)) problems.push(`pluginConfig: plugin "${name}" does not exist`);
  });
  return problems;
}

/** Disabled in one place to be enabled in the same or another. */
function isReplaced(
  point: ExtensionPoint | 'multiPoint',
  name: string,
  plugins: NonNullable<ProfileConfiguration['plugins']>,
): boolean {
  const names = (set: PluginSet | undefined): boolean => set?.enabled?.some((entry) => entry.name === name) ?? false;
  return names(plugins[point]) || names(plugins.multiPoint) || EXTENSION_POINTS.some((other) => names(plugins[other]));
}
