import { registry } from '../plugins/registry.ts';
import { EXTENSION_POINTS, type ProfileConfiguration, type SchedulerConfiguration } from './configuration.ts';
import { argumentShapes } from './decode.ts';
import { extendsPoint } from './extension-points.ts';

/** The entries of a valid configuration that cannot do what their author meant. */
export function configurationWarnings({ profiles, extenders }: SchedulerConfiguration): readonly string[] {
  const warnings = profiles.flatMap((profile, index) =>
    profileWarnings(profile).map((warning) => `profiles[${index}].${warning}`),
  );
  for (const [index, { urlPrefix }] of extenders.entries()) {
    if (!/^https?:\/\//.test(urlPrefix)) {
      warnings.push(`extenders[${index}].urlPrefix is not an HTTP or HTTPS URL, so each call fails`);
    }
  }
  return warnings;
}

function profileWarnings({ plugins = {}, pluginConfig = [] }: ProfileConfiguration): readonly string[] {
  const warnings: string[] = [];
  for (const point of ['multiPoint', ...EXTENSION_POINTS] as const) {
    for (const { name } of plugins[point]?.disabled ?? []) {
      if (name === '*' || extendsPoint(name, point)) {
        continue;
      }
      warnings.push(`plugins.${point}.disabled has no effect for "${name}": there is no such plugin at this point`);
    }
  }
  for (const [index, { name, args }] of pluginConfig.entries()) {
    if (name === 'VolumeBinding' && (args as { readonly shape?: unknown } | undefined)?.shape) {
      warnings.push(`pluginConfig[${index}].args.shape has no effect: Wherry lacks StorageCapacityScoring`);
    }
    if (Object.hasOwn(argumentShapes, name)) {
      continue;
    }
    const reason = registry.has(name) ? 'takes no arguments' : 'does not exist';
    warnings.push(`pluginConfig[${index}] has no effect: plugin "${name}" ${reason}`);
  }
  return warnings;
}
