// Upstream: k8s.io/apiserver/pkg/cel/library/quantity.go.
import { parseQuantity, type Quantity } from '@wherry/api';
import { declare, type Overload } from '../functions/declaration.ts';
import { opaque } from '../types/type.ts';
import { Failure, OpaqueValue, type Value } from '../values/value.ts';

const NANOS = 1_000_000_000n;
const INT_MAX = 2n ** 63n - 1n;

export class QuantityValue extends OpaqueValue {
  readonly type = opaque('kubernetes.Quantity');
  readonly nano: bigint;

  constructor({ nano }: Pick<Quantity, 'nano'>) {
    super();
    this.nano = nano;
  }

  override equals(other: OpaqueValue): boolean {
    return other instanceof QuantityValue && other.nano === this.nano;
  }
}

function quantity(text: string): Value {
  try {
    return new QuantityValue(parseQuantity(text));
  } catch (error) {
    return new Failure((error as Error).message);
  }
}

const isInteger = ({ nano }: QuantityValue): boolean => nano % NANOS === 0n && nano / NANOS <= INT_MAX;
const compare = (one: QuantityValue, other: QuantityValue): bigint =>
  one.nano === other.nano ? 0n : one.nano > other.nano ? 1n : -1n;
const plus = (one: QuantityValue, nano: bigint): Value => new QuantityValue({ nano: one.nano + nano });

export const quantityFunctions: readonly Overload[] = declare({
  'quantity(string): kubernetes.Quantity': quantity,
  'isQuantity(string): bool': (text: string) => quantity(text) instanceof QuantityValue,
  'sign(kubernetes.Quantity): int': ({ nano }: QuantityValue) => (nano === 0n ? 0n : nano > 0n ? 1n : -1n),
  '(kubernetes.Quantity).isInteger(): bool': isInteger,
  '(kubernetes.Quantity).asInteger(): int': (value: QuantityValue) =>
    isInteger(value) ? value.nano / NANOS : new Failure('cannot convert value to integer'),
  '(kubernetes.Quantity).asApproximateFloat(): double': ({ nano }: QuantityValue) => Number(nano) / Number(NANOS),
  '(kubernetes.Quantity).isGreaterThan(kubernetes.Quantity): bool': (one: QuantityValue, other: QuantityValue) =>
    one.nano > other.nano,
  '(kubernetes.Quantity).isLessThan(kubernetes.Quantity): bool': (one: QuantityValue, other: QuantityValue) =>
    one.nano < other.nano,
  '(kubernetes.Quantity).compareTo(kubernetes.Quantity): int': compare,
  '(kubernetes.Quantity).add(kubernetes.Quantity): kubernetes.Quantity': (one: QuantityValue, other: QuantityValue) =>
    plus(one, other.nano),
  '(kubernetes.Quantity).add(int): kubernetes.Quantity': (one: QuantityValue, units: bigint) =>
    plus(one, units * NANOS),
  '(kubernetes.Quantity).sub(kubernetes.Quantity): kubernetes.Quantity': (one: QuantityValue, other: QuantityValue) =>
    plus(one, -other.nano),
  '(kubernetes.Quantity).sub(int): kubernetes.Quantity': (one: QuantityValue, units: bigint) =>
    plus(one, -units * NANOS),
});
