// Upstream: k8s.io/kubectl/pkg/cmd/get/sorter.go.
import { type ApiObject, objectKey, parseQuantity } from '@wherry/api';
import { byBytes, byNumericValue, isJsonNumber } from '@wherry/formats';
import { valuesAt, valueText } from './json-path.ts';

/** Sorts in place by a JSONPath into each item's object. Numbers and quantities are compared by value. */
export function sortBy<T>(items: T[], path: string, objectOf: (item: T) => unknown): void {
  const values = new Map(items.map((item) => [item, valuesAt(path, objectOf(item))[0] ?? undefined]));
  items.sort((a, b) => {
    const left = values.get(a);
    const right = values.get(b);
    if (left === undefined || right === undefined) {
      return Number(left !== undefined) - Number(right !== undefined);
    }
    const order = compare(left, right);
    return order !== 0 ? order : byBytes(objectKey(objectOf(a) as ApiObject), objectKey(objectOf(b) as ApiObject));
  });
}

const quantity = /^[+-]?\d+(\.\d+)?([numkMGTPE]|[KMGTPE]i)?$/;

function compare(left: unknown, right: unknown): number {
  if (isJsonNumber(left) && isJsonNumber(right)) {
    return byNumericValue(left, right);
  }
  const leftText = valueText(left);
  const rightText = valueText(right);
  if (quantity.test(leftText) && quantity.test(rightText)) {
    const a = parseQuantity(leftText).nano;
    const b = parseQuantity(rightText).nano;
    return a < b ? -1 : a > b ? 1 : 0;
  }
  return byBytes(leftText, rightText);
}
