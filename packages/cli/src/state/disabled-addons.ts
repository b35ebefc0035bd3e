import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';

/** The add-ons of `up --disable`. Each is a kind of daemon, and a file in deploy/addons. */
export const optionalAddons = ['dns', 'ingress', 'local-path', 'metrics-server'] as const;
export type OptionalAddon = (typeof optionalAddons)[number];

/** The keys come from `DisableItems` of k3s. */
const k3sNames = new Map([
  ['coredns', 'dns'],
  ['traefik', 'ingress'],
  ['local-storage', 'local-path'],
]);

/**
 * Applies `up --disable` values, each a list with commas, to the recorded add-ons: `name` adds one, `name-` removes one.
 * @throws Failure for an unknown name
 */
export function changeDisabled(
  recorded: readonly OptionalAddon[] = [],
  changes: readonly string[] = [],
): readonly OptionalAddon[] {
  const disabled = new Set(recorded);
  for (const change of changes.flatMap((list) => list.split(',')).map((word) => word.trim())) {
    const name = change.replace(/-$/, '');
    const addon = optionalAddons.find((known) => known === (k3sNames.get(name) ?? name));
    if (addon === undefined) {
      const listed = `: the add-ons are ${optionalAddons.join(', ')}, and "dns-" enables one again`;
      const guess = name.endsWith('-') ? undefined : didYouMean(name, optionalAddons);
      throw new Failure(`Cannot use --disable ${JSON.stringify(change)}${guess ?? listed}`);
    }
    if (name === change) {
      disabled.add(addon);
    } else {
      disabled.delete(addon);
    }
  }
  return optionalAddons.filter((addon) => disabled.has(addon));
}
