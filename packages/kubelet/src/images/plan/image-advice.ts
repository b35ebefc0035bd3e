// Advice for a pod that cannot get an image which was built on this machine. Upstream has none.
import type { ImageReference, PullPolicy } from './image-reference.ts';

export interface MissingImage {
  readonly reference: ImageReference;
  readonly policy: PullPolicy;
  /** The field of the pod that holds the policy. */
  readonly policyField: 'imagePullPolicy' | 'pullPolicy';
  /** `forbidden`: it is there, but was pulled with credentials that the pod lacks. */
  readonly onNode: 'usable' | 'forbidden' | 'absent';
  /** Whether the node's images are not those of the user's engine, and `wherry image load` reaches it. */
  readonly canLoad: boolean;
}

/** @returns undefined when neither loading the image nor another policy would help */
export function imageAdvice({ reference, policy, policyField, onNode, canLoad }: MissingImage): string | undefined {
  const { text, tag, digest } = reference;
  const why = tag === 'latest' ? ', the default for the tag "latest",' : '';
  const change = `set ${policyField} to IfNotPresent: Always${why} needs a registry that has the image`;
  if (onNode === 'usable') {
    return policy === 'Always' ? `The node has image "${text}". To use it, ${change}` : undefined;
  }
  // A loaded image has lost the digest that its registry gave it.
  if (onNode === 'forbidden' || !canLoad || digest !== undefined) {
    return undefined;
  }
  const load = `The node does not share the images of your Docker engine. If "${text}" is among them, run "wherry image load ${text}"`;
  return policy === 'Always' ? `${load}, and ${change}` : load;
}
