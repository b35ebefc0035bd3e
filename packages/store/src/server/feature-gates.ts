// Upstream: etcd, server/features/feature_gate.go.
import { parseBoolean } from '@wherry/daemon';
import { isKubernetesGate } from '@wherry/formats';

const withoutEffect: readonly string[] = [
  'AllAlpha',
  'AllBeta',
  'LeaseCheckpoint',
  'LeaseCheckpointPersist',
  'SetMemberLocalAddr',
  'StopGRPCServiceOnDefrag',
  'TxnModeWriteWithSharedBuffer',
];

/**
 * The gates of Kubernetes are accepted too, so that all daemons can get the same flag.
 * @throws Error with etcd's message
 */
export function readGates(items: readonly string[]): {
  readonly initialCorruptCheck: boolean;
  readonly compactHashCheck: boolean;
  readonly warnings: readonly string[];
} {
  let initialCorruptCheck = false;
  let compactHashCheck = false;
  const warnings: string[] = [];
  for (const item of items) {
    const [name = '', text] = item.split('=').map((part) => part.trim());
    if (text === undefined) {
      throw new Error(`missing bool value for ${name}`);
    }
    const value = parseBoolean(text);
    if (value === undefined) {
      throw new Error(`invalid value of ${item}`);
    }
    if (name === 'InitialCorruptCheck') {
      initialCorruptCheck = value;
    } else if (name === 'CompactHashCheck') {
      compactHashCheck = value;
    } else if (withoutEffect.includes(name) || isKubernetesGate(name)) {
      warnings.push(`feature gate ${item} has no effect`);
    } else {
      throw new Error(`unrecognized feature gate: ${name}`);
    }
  }
  return { initialCorruptCheck, compactHashCheck, warnings };
}
