// Upstream: pkg/apis/core/v1/defaults.go, SetDefaults_ResourceList.
import { ownValue, setOwn } from '@wherry/formats';
import { formatQuantity, parseQuantity } from '../quantity/quantity.ts';

type ResourceList = Record<string, string>;

const NANOS_PER_MILLI = 1_000_000n;
const mayBeFiner = /[nu.]|[eE]-/;

/** Rounds every quantity up to a multiple of 1m. */
export function roundResources(list: ResourceList | undefined): void {
  for (const name in list) {
    const quantity = list[name];
    if (quantity === undefined || !mayBeFiner.test(quantity)) {
      continue;
    }
    const { nano, format } = parseQuantity(quantity);
    const rest = nano % NANOS_PER_MILLI;
    // A quantity that needs no rounding keeps its spelling.
    if (rest === 0n) {
      continue;
    }
    const step = nano < 0n ? -NANOS_PER_MILLI : NANOS_PER_MILLI;
    list[name] = formatQuantity({ nano: nano - rest + step, format });
  }
}

/** Adds the entries of `defaults` that `list` lacks. */
export function fillResources(list: ResourceList, defaults: Readonly<ResourceList> | undefined): void {
  for (const name in defaults) {
    setOwn(list, name, ownValue(list, name) ?? defaults[name] ?? '0');
  }
}
