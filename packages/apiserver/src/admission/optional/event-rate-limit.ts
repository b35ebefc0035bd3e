// Upstream: plugin/pkg/admission/eventratelimit.
import { type ObjectReference, tooManyRequests } from '@wherry/api';
import { type Clock, TokenBucket } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import { aggregated } from '../../auth/authorizer.ts';
import type { AdmissionAttributes, PluginHooks } from '../chain.ts';
import type { EventLimit } from '../configuration/event-rate-limit.ts';

const KEYS_MAX_DEFAULT = 4096;

/** For each type of limit, a function returns the key of an event's bucket. */
const keyFunctions: Readonly<Record<EventLimit['type'], (attributes: AdmissionAttributes) => string>> = {
  Server: () => '',
  Namespace: ({ namespace }) => namespace,
  User: ({ user }) => user.name,
  SourceAndObject: ({ object }) => sourceAndObject(object as EventOrigin),
};

interface EventOrigin {
  readonly source?: { readonly component?: string; readonly host?: string };
  readonly involvedObject?: ObjectReference;
}

function sourceAndObject({ source, involvedObject = {} }: EventOrigin): string {
  const { kind, namespace, name, uid, apiVersion } = involvedObject;
  return [source?.component, source?.host, kind, namespace, name, uid, apiVersion].join('');
}

/** @throws Error without limits */
export function eventRateLimit(limits: readonly EventLimit[] | undefined, clock: Clock): PluginHooks {
  if (limits === undefined) {
    throw new Error('limits: Invalid value: null: must not be empty');
  }
  const checks = limits.map(({ type, qps, burst, cacheSize }) => {
    const keyOf = keyFunctions[type];
    const buckets = new Map<string, TokenBucket>();
    return (attributes: AdmissionAttributes): string => {
      const key = keyOf(attributes);
      const bucket = buckets.get(key) ?? new TokenBucket({ burst, refillMs: 1000 / qps });
      setNewest(buckets, key, bucket, cacheSize || KEYS_MAX_DEFAULT);
      return bucket.take(clock.monotonicMs()) ? '' : `limit reached on type ${type} for key ${key}`;
    };
  });
  return {
    resources: ['/events'],
    validate(attributes) {
      // As upstream, it leaves the same objects alone when they come through events.k8s.io.
      if (attributes.operation === 'DELETE' || attributes.dryRun || attributes.context?.info.group) {
        return;
      }
      const problem = aggregated(checks.map((check) => check(attributes)));
      if (problem !== '') {
        throw tooManyRequests(`Too many requests: ${problem}`, 0);
      }
    },
  };
}
