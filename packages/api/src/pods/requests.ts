// A pod's effective requests and limits.
// Upstream: k8s.io/component-helpers/resource/helpers.go, PodRequests and PodLimits.

import { ownValue, setOwn } from '@wherry/formats';
import type { Container, Pod, PodSpec } from '../generated/types.ts';
import { formatQuantity, milliValue, parseQuantity, type Quantity, quantityValue } from '../quantity/quantity.ts';

/** Amount by resource name: `cpu` in millicores, everything else in whole units (bytes for memory). */
export type ResourceAmounts = Readonly<Record<string, number>>;

interface Options {
  /**
   * Requests to assume for a container that does not request the resource.
   * @default none
   */
  readonly missing?: ResourceAmounts;
}

/** Parses and combines amounts of type `A`. */
interface Arithmetic<A> {
  parse(name: string, quantity: string): A;
  sum(left: A, right: A): A;
  larger(left: A, right: A): A;
}

const numbers: Arithmetic<number> = {
  parse: resourceAmount,
  sum: (left, right) => left + right,
  larger: Math.max,
};

/** Exact arithmetic. A sum keeps the format of its first non-zero operand. */
const quantities: Arithmetic<Quantity> = {
  parse: (_name, quantity) => parseQuantity(quantity),
  sum: (left, right) => ({ nano: left.nano + right.nano, format: left.nano === 0n ? right.format : left.format }),
  larger: (left, right) => (right.nano > left.nano ? right : left),
};

type ResourceField = 'requests' | 'limits';
type Amounts<A> = Record<string, A>;

/** Resources that can be set at pod level (KEP-2837). */
const isPodLevelResource = (name: string): boolean =>
  name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');

/**
 * The larger of two values, plus overhead: the sum of containers and sidecars, and the peak of any init container
 * together with the sidecars started before it. Pod-level requests replace that value (KEP-753, KEP-2837).
 */
export function podRequests(pod: Pod, options: Options = {}): ResourceAmounts {
  return podTotal(pod.spec, 'requests', numbers, options.missing);
}

/** Like `podRequests`, for limits. A container without a limit adds nothing to the sum. */
export function podLimits(pod: Pod): ResourceAmounts {
  return podTotal(pod.spec, 'limits', numbers);
}

/**
 * The containers' total, without pod-level resources and overhead, as canonical quantities.
 * @throws QuantityFormatError
 */
export function containerTotals(spec: PodSpec, field: ResourceField): Readonly<Record<string, string>> {
  const { resources: _resources, overhead: _overhead, ...rest } = spec;
  const total = Object.entries(podTotal(rest, field, quantities));
  return Object.fromEntries(total.map(([name, quantity]) => [name, formatQuantity(quantity)]));
}

function podTotal<A>(
  spec: PodSpec | undefined,
  field: ResourceField,
  arithmetic: Arithmetic<A>,
  missing: Readonly<Amounts<A>> = {},
): Readonly<Amounts<A>> {
  const { sum, larger } = arithmetic;
  const containerAmounts = (container: Container) => ({
    ...missing,
    ...amountsBy(arithmetic, container.resources?.[field]),
  });
  const total: Amounts<A> = {};
  for (const container of spec?.containers ?? []) {
    merge(total, containerAmounts(container), sum);
  }
  const sidecars: Amounts<A> = {};
  const peak: Amounts<A> = {};
  for (const container of spec?.initContainers ?? []) {
    const own = containerAmounts(container);
    if (container.restartPolicy === 'Always') {
      merge(sidecars, own, sum);
      merge(peak, sidecars, larger);
    } else {
      const withSidecars = { ...sidecars };
      merge(withSidecars, own, sum);
      merge(peak, withSidecars, larger);
    }
  }
  merge(total, sidecars, sum);
  merge(total, peak, larger);
  for (const [name, amount] of Object.entries(amountsBy(arithmetic, spec?.resources?.[field]))) {
    if (isPodLevelResource(name)) {
      total[name] = amount;
    }
  }
  for (const [name, amount] of Object.entries(amountsBy(arithmetic, spec?.overhead))) {
    // Overhead is added only to limits that are set.
    if (field === 'requests' || ownValue(total, name) !== undefined) {
      merge(total, { [name]: amount }, sum);
    }
  }
  return total;
}

function merge<A>(total: Amounts<A>, more: Readonly<Amounts<A>>, combine: (left: A, right: A) => A): void {
  for (const name in more) {
    const known = ownValue(total, name);
    const amount = more[name];
    if (amount !== undefined) {
      setOwn(total, name, known === undefined ? amount : combine(known, amount));
    }
  }
}

function amountsBy<A>({ parse }: Arithmetic<A>, texts: Readonly<Record<string, string>> | undefined): Amounts<A> {
  const result: Amounts<A> = {};
  for (const name in texts) {
    setOwn(result, name, parse(name, texts[name] ?? '0'));
  }
  return result;
}

/** @throws QuantityFormatError */
export function amounts(texts: Readonly<Record<string, string>> | undefined): ResourceAmounts {
  return amountsBy(numbers, texts);
}

/** @throws QuantityFormatError */
export function resourceAmount(name: string, quantity: string): number {
  return name === 'cpu' ? milliValue(quantity) : quantityValue(quantity);
}
