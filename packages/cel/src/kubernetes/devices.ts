// Upstream: k8s.io/dynamic-resource-allocation/cel/compile.go.

import { parseQuantity } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { estimateCost, type SizeMax } from '../cost/estimate.ts';
import { type Compiled, compileError, type Environment } from '../program/environment.ts';
import { ANY, BOOL, mapOf, objectType, opaque, STRING, type Type, typeName } from '../types/type.ts';
import { EntryMap, MapValue, type Value } from '../values/value.ts';
import { kubernetesEnvironment } from './environment.ts';
import { QuantityValue } from './quantities.ts';
import { parseVersion } from './semver.ts';

/** The cost limit of one selector for one device. */
export const SELECTOR_COST_MAX = 1_000_000;

const byDomain = (value: Type): Type => mapOf(STRING, mapOf(STRING, value));

const environment: Environment = kubernetesEnvironment(
  {
    device: objectType('kubernetes.DRADevice', {
      driver: STRING,
      attributes: byDomain(ANY),
      capacity: byDomain(opaque('kubernetes.Quantity')),
    }),
  },
  { bind: true },
);

const DOMAIN_LENGTH_MAX = 63;
const NAME_LENGTH_MAX = 32;
const TEXT_LENGTH_MAX = 64;
/** The maximum number of attributes and capacities of one device. */
const ENTRIES_MAX = 32;

const SIZES: Readonly<Record<string, number>> = {
  driver: DOMAIN_LENGTH_MAX,
  ...Object.fromEntries(
    ['attributes', 'capacity'].flatMap((field) => [
      [field, ENTRIES_MAX],
      [`${field}.@keys`, DOMAIN_LENGTH_MAX],
      [`${field}.@values`, ENTRIES_MAX],
      [`${field}.@values.@keys`, NAME_LENGTH_MAX],
      [`${field}.@values.@values`, field === 'attributes' ? TEXT_LENGTH_MAX : 0],
    ]),
  ),
};
const deviceSizeMax: SizeMax = (path) => ownValue(SIZES, path.slice(1).join('.'));

export type DeviceSelector = Compiled | { readonly isTooComplex: true };

/** Compiles the CEL selector of a DeviceClass or ResourceClaim. */
export function compileDeviceSelector(source: string): DeviceSelector {
  const compiled = environment.compile(source);
  if ('error' in compiled) {
    return compiled;
  }
  const { type, checked } = compiled.program;
  if (type.kind !== BOOL.kind && type.kind !== ANY.kind) {
    return compileError(`must evaluate to bool or the unknown type, not ${typeName(type)}`);
  }
  return estimateCost(checked, deviceSizeMax).max > SELECTOR_COST_MAX ? { isTooComplex: true } : compiled;
}

/** The attributes and capacities of a device in a ResourceSlice. */
export interface DeviceFacts {
  readonly attributes?: Readonly<
    Record<
      string,
      { readonly bool?: boolean; readonly int?: number | bigint; readonly string?: string; readonly version?: string }
    >
  >;
  readonly capacity?: Readonly<Record<string, { readonly value: string | number }>>;
}

/** The variable `device`. A name without a domain belongs to the driver's domain. */
export function deviceValue(driver: string, { attributes = {}, capacity = {} }: DeviceFacts): Value {
  const attributeValues = Object.entries(attributes).map(
    ([name, attribute]) => [name, attributeValue(attribute)] as const,
  );
  const amounts = Object.entries(capacity).map(
    ([name, { value }]) => [name, new QuantityValue(parseQuantity(value))] as const,
  );
  return new EntryMap([
    ['driver', driver],
    ['attributes', new DomainMap(driver, attributeValues)],
    ['capacity', new DomainMap(driver, amounts)],
  ]);
}

function attributeValue({ bool, int, string, version }: NonNullable<DeviceFacts['attributes']>[string]): Value {
  if (version !== undefined) {
    return parseVersion(version);
  }
  return int === undefined ? (bool ?? string ?? null) : BigInt(int);
}

/** Attributes or capacities by domain. An unknown domain is an empty map, not an error. */
class DomainMap extends MapValue {
  readonly #domains = new Map<string, EntryMap>();

  constructor(driver: string, entries: readonly (readonly [string, Value])[]) {
    super();
    for (const [name, value] of entries) {
      const [first = '', second] = name.split('/');
      const domain = second === undefined ? driver : first;
      const known = this.#domains.get(domain) ?? new EntryMap();
      this.#domains.set(domain, known);
      known.insert(second ?? first, value);
    }
  }

  override get size(): number {
    return this.#domains.size;
  }

  override get(domain: Value): Value | undefined {
    return typeof domain === 'string' ? (this.#domains.get(domain) ?? new EntryMap()) : undefined;
  }

  override keys(): Iterable<Value> {
    return this.#domains.keys();
  }
}
