import { claimNameOf, type Pod } from '@wherry/api';

/** The names of the claims that a pod uses, including those of its ephemeral volumes. */
export function claimsOf(pod: Pod): readonly string[] {
  return (pod.spec?.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);
}
