// Amounts finer than a thousandth are rounded up, wherever a list of resources stands.
import { ownValue, setOwn } from '@wherry/formats';
import { milliValue, quantityOfMilli } from '../quantity/quantity.ts';

type ResourceList = Record<string, string>;

export function roundResources(list: ResourceList | undefined): void {
  for (const name in list) {
    const quantity = list[name];
    if (quantity !== undefined && (quantity.endsWith('n') || quantity.endsWith('u'))) {
      list[name] = quantityOfMilli(milliValue(quantity));
    }
  }
}

/** Fills what `list` lacks from `from`. */
export function fillResources(list: ResourceList, from: Readonly<ResourceList> | undefined): void {
  for (const name in from) setOwn(list, name, ownValue(list, name) ?? from[name] ?? '0');
}
