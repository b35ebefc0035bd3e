import type { EndpointSlice, Service } from '../generated/types.ts';

/**
 * The slices of a Service's primary IP family, so that each dual-stack endpoint appears once. If that family has no
 * endpoints, all slices.
 */
export function primarySlices(
  service: Service | undefined,
  slices: readonly EndpointSlice[],
): readonly EndpointSlice[] {
  const [family] = service?.spec?.ipFamilies ?? [];
  const primary = slices.filter(({ addressType }) => addressType === family);
  return primary.some(({ endpoints }) => (endpoints ?? []).length > 0) ? primary : slices;
}
