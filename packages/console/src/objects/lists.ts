import type { Item, Some } from '../view/view.ts';

export const some = <T>(all: readonly T[], max: number): Some<T> => ({ items: all.slice(0, max), total: all.length });

const collator = new Intl.Collator('en', { numeric: true });
export const byKey = (a: Item, b: Item): number => collator.compare(a.key, b.key);
