import { addQuantities, type Container, isSidecar, type Pod, parseQuantity } from '@wherry/api';

export type Amounts = Readonly<Record<string, string>>;

export function amountText(amount: string | undefined): string {
  return amount ?? '0';
}

/** An amount and its percentage of the allocatable amount: `250m (12%)`. */
export function shareText(amount: string | undefined, allocatable: string | undefined): string {
  const total = allocatable === undefined ? 0n : parseQuantity(allocatable).nano;
  const percent = total === 0n ? 0n : (parseQuantity(amount ?? '0').nano * 100n) / total;
  return `${amountText(amount)} (${percent}%)`;
}

export function sumOf(lists: readonly Amounts[]): Amounts {
  const sum: Record<string, string> = {};
  for (const list of lists) {
    for (const [name, amount] of Object.entries(list)) {
      sum[name] = addQuantities(sum[name] ?? '0', amount);
    }
  }
  return sum;
}

/**
 * A pod's effective requests or limits, in their original formats: the larger of the containers' sum and any init
 * container's, plus overhead. Sidecars count as containers.
 */
export function podAmounts({ spec }: Pod, field: 'requests' | 'limits'): Amounts {
  const amountsOf = ({ resources }: Container): Amounts => resources?.[field] ?? {};
  const initContainers = spec?.initContainers ?? [];
  let sidecars: Amounts = {};
  let peak: Amounts = {};
  for (const container of initContainers) {
    if (isSidecar(container)) {
      sidecars = sumOf([sidecars, amountsOf(container)]);
    }
    peak = largerOf(peak, isSidecar(container) ? sidecars : sumOf([sidecars, amountsOf(container)]));
  }
  const running = sumOf([sidecars, ...(spec?.containers ?? []).map(amountsOf)]);
  const total = largerOf(running, peak);
  // Overhead does not put a limit on a resource that has none.
  const isAdded = ([name]: readonly [string, string]): boolean => field === 'requests' || (total[name] ?? '0') !== '0';
  return sumOf([total, Object.fromEntries(Object.entries(spec?.overhead ?? {}).filter(isAdded))]);
}

function largerOf(a: Amounts, b: Amounts): Amounts {
  const larger: Record<string, string> = { ...a };
  for (const [name, amount] of Object.entries(b)) {
    const before = larger[name];
    if (before === undefined || parseQuantity(before).nano < parseQuantity(amount).nano) {
      larger[name] = amount;
    }
  }
  return larger;
}
