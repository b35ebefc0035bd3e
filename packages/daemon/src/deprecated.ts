// Names that an earlier release exported. They stay so that programs which import them keep working.
import type { Socket } from 'node:net';
import type { FaultRegistry } from './faults/fault-registry.ts';
import type { Target } from './faults/relay.ts';
import { runningHost } from './host/run-daemon.ts';

export {
  /** @deprecated Import it from `@wherry/formats`. */
  formatDuration,
  /** @deprecated Import it from `@wherry/formats`. */
  formatHostPort,
  /** @deprecated Import it from `@wherry/formats`. */
  type HostPort,
  /** @deprecated Import it from `@wherry/formats`. */
  isKubernetesGate,
  /** @deprecated Import it from `@wherry/formats`. */
  parseDuration,
  /** @deprecated Import it from `@wherry/formats`. */
  parseHostPort,
  /** @deprecated Import it from `@wherry/formats`. */
  rfc3339,
  /** @deprecated Import it from `@wherry/formats`. */
  rfc3339Micro,
} from '@wherry/formats';
export {
  /** @deprecated Use `FaultRegistry`. */
  FaultRegistry as FaultBook,
} from './faults/fault-registry.ts';
export type {
  /** @deprecated Use `Shape` of `@wherry/formats`. */
  FieldType,
} from './flags/field-types.ts';

/** @deprecated Use `host.faults?.registry`. */
export function faultBook(): FaultRegistry | undefined {
  return runningHost?.faults?.registry;
}

/** @deprecated Use `host.faults?.connect(target)`. */
export function faultyConnection(target: Target): { readonly socket?: Socket } {
  const socket = runningHost?.faults?.connect(target);
  return socket === undefined ? {} : { socket };
}
export {
  /** @deprecated Use `tlsDefaults`. */
  tlsDefaults as withoutRenegotiation,
} from './tls/options.ts';
