// Upstream: config.go and validation.go in plugin/pkg/admission/eventratelimit.
import { aggregateText, type FieldError, invalidValue, notSupported } from '@wherry/api';
import { decodeTypedFile, parseTypedFile, type Source, type Warn } from '@wherry/client';

const limitTypes = ['Server', 'Namespace', 'User', 'SourceAndObject'] as const;

export interface EventLimit {
  readonly type: (typeof limitTypes)[number];
  readonly qps: number;
  readonly burst: number;
  /** The number of keys that have a bucket; 0 for the default. */
  readonly cacheSize?: number;
}

const format = {
  forms: [{ apiVersion: 'eventratelimit.admission.k8s.io/v1alpha1', kind: 'Configuration' }],
  shape: { limits: [{ type: 'string', qps: 'int32', burst: 'int32', cacheSize: 'int32' }] },
} as const;

/** @throws Error that names each wrong field */
export function readEventLimits(source: Source, warn: Warn): readonly EventLimit[] {
  const { limits = [] } = decodeTypedFile(parseTypedFile(source), format, warn);
  const errors: FieldError[] = [];
  const valid: EventLimit[] = [];
  if (limits.length === 0) {
    errors.push(invalidValue('limits', null, 'must not be empty'));
  }
  for (const [index, { type: name = '', qps = 0, burst = 0, cacheSize = 0 }] of limits.entries()) {
    const path = `limits[${index}]`;
    const type = limitTypes.find((known) => known === name);
    if (type === undefined) {
      errors.push(notSupported(`${path}.type`, name, limitTypes));
    } else {
      valid.push({ type, qps, burst, cacheSize: type === 'Server' ? 0 : cacheSize });
    }
    if (burst <= 0) {
      errors.push(invalidValue(`${path}.burst`, burst, 'must be positive'));
    }
    if (qps <= 0) {
      errors.push(invalidValue(`${path}.qps`, qps, 'must be positive'));
    }
    if (type !== 'Server' && cacheSize < 0) {
      errors.push(invalidValue(`${path}.cacheSize`, cacheSize, 'must not be negative'));
    }
  }
  if (errors.length > 0) {
    throw new Error(aggregateText(errors));
  }
  return valid;
}
