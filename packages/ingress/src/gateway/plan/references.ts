import type { ReferenceGrant } from './types.ts';

interface ReferenceEnd {
  readonly group: string;
  readonly kind: string;
  readonly namespace: string;
}

/** Whether `from` may refer to `to`. Across namespaces that needs a ReferenceGrant in the target's namespace. */
export function mayRefer(
  grants: readonly ReferenceGrant[],
  from: ReferenceEnd,
  to: ReferenceEnd & { readonly name: string },
): boolean {
  if (from.namespace === to.namespace) {
    return true;
  }
  return grants.some(
    ({ metadata, spec }) =>
      spec !== undefined &&
      metadata?.namespace === to.namespace &&
      spec.from.some(
        (entry) => entry.group === from.group && entry.kind === from.kind && entry.namespace === from.namespace,
      ) &&
      spec.to.some(
        (entry) => entry.group === to.group && entry.kind === to.kind && (entry.name ?? to.name) === to.name,
      ),
  );
}
