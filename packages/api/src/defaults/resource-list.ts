// Upstream: pkg/apis/core/v1/defaults.go, SetDefaults_ResourceList.
import { ownValue, setOwn } from '@wherry/formats';
import { milliValue, quantityOfMilli } from '../quantity/quantity.ts';

type ResourceList = Record<string, string>;

/** Rounds every quantity up to a multiple of 1m. */
export function roundResources(list: ResourceList | undefined): void {
  for (const name in list) {
    const quantity = list[name];
    if (quantity !== undefined && (quantity.endsWith('n') || quantity.endsWith('u'))) {
      list[name] = quantityOfMilli(milliValue(quantity));
    }
  }
}

/** Adds the entries of `defaults` that `list` lacks. */
export function fillResources(list: ResourceList, defaults: Readonly<ResourceList> | undefined): void {
  for (const name in defaults) setOwn(list, name, ownValue(list, name) ?? defaults[name] ?? '0');
}
