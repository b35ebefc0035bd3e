// What a pod asks of its node.

import { ownValue, setOwn } from '@wherry/formats';
import type { Container, Pod, PodSpec } from '../generated/types.ts';
import { formatQuantity, milliValue, parseQuantity, type Quantity, quantityValue } from '../quantity/quantity.ts';

/** Amount by resource name: `cpu` in millicores, everything else in whole units (bytes for memory). */
export type ResourceAmounts = Readonly<Record<string, number>>;

interface Options {
  /** What a container that requests nothing of a resource counts as. @default nothing */
  readonly missing?: ResourceAmounts;
}

/** How amounts are read and added up. */
interface Arithmetic<A> {
  of(name: string, quantity: string): A;
  sum(left: A, right: A): A;
  larger(left: A, right: A): A;
}

const numbers: Arithmetic<number> = {
  of: resourceAmount,
  sum: (left, right) => left + right,
  larger: Math.max,
};

/** With fractions, and in the format that the first one has. */
const quantities: Arithmetic<Quantity> = {
  of: (_name, quantity) => parseQuantity(quantity),
  sum: (left, right) => ({ nano: left.nano + right.nano, format: left.nano === 0n ? right.format : left.format }),
  larger: (left, right) => (right.nano > left.nano ? right : left),
};

type Which = 'requests' | 'limits';
type Amounts<A> = Record<string, A>;

/** Resources that a pod may request as a whole (KEP-2837). */
const podLevel = (name: string): boolean => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');

/**
 * The larger of what runs for good and what any init container needs beside the sidecars started before it, plus
 * overhead; requests of the pod as a whole take the place of the sum (KEP-753, KEP-2837).
 */
export function podRequests(pod: Pod, options: Options = {}): ResourceAmounts {
  return podTotal(pod.spec, 'requests', numbers, options.missing);
}

/** The same for limits; a resource that some container does not limit counts with what the others do. */
export function podLimits(pod: Pod): ResourceAmounts {
  return podTotal(pod.spec, 'limits', numbers);
}

/** What all containers ask for together, as canonical texts. @throws QuantityFormatError */
export function containerTotals(spec: PodSpec, which: Which): Readonly<Record<string, string>> {
  const { resources: _resources, overhead: _overhead, ...rest } = spec;
  const total = Object.entries(podTotal(rest, which, quantities));
  return Object.fromEntries(total.map(([name, quantity]) => [name, formatQuantity(quantity)]));
}

function podTotal<A>(
  spec: PodSpec | undefined,
  which: Which,
  arithmetic: Arithmetic<A>,
  missing: Readonly<Amounts<A>> = {},
): Readonly<Amounts<A>> {
  const { sum, larger } = arithmetic;
  const of = (container: Container) => ({ ...missing, ...amountsBy(arithmetic, container.resources?.[which]) });
  const total: Amounts<A> = {};
  for (const container of spec?.containers ?? []) merge(total, of(container), sum);
  const sidecars: Amounts<A> = {};
  const peak: Amounts<A> = {};
  for (const container of spec?.initContainers ?? []) {
    const own = of(container);
    if (container.restartPolicy === 'Always') {
      merge(sidecars, own, sum);
      merge(peak, sidecars, larger);
    } else {
      const beside = { ...sidecars };
      merge(beside, own, sum);
      merge(peak, beside, larger);
    }
  }
  merge(total, sidecars, sum);
  merge(total, peak, larger);
  for (const [name, amount] of Object.entries(amountsBy(arithmetic, spec?.resources?.[which]))) {
    if (podLevel(name)) total[name] = amount;
  }
  for (const [name, amount] of Object.entries(amountsBy(arithmetic, spec?.overhead))) {
    // Overhead raises a limit only where there is one.
    if (which === 'requests' || ownValue(total, name) !== undefined) merge(total, { [name]: amount }, sum);
  }
  return total;
}

function merge<A>(total: Amounts<A>, more: Readonly<Amounts<A>>, how: (left: A, right: A) => A): void {
  for (const name in more) {
    const [known, amount] = [ownValue(total, name), more[name]];
    if (amount !== undefined) setOwn(total, name, known === undefined ? amount : how(known, amount));
  }
}

function amountsBy<A>({ of }: Arithmetic<A>, texts: Readonly<Record<string, string>> | undefined): Amounts<A> {
  const result: Amounts<A> = {};
  for (const name in texts) setOwn(result, name, of(name, texts[name] ?? '0'));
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
