// What has happened lately, in a few sentences: the playground says so after it has run ahead.
import { makeRoom } from './sorted.ts';

const ITEMS_MAX = 1_000;
const SENTENCES_MAX = 3;

export interface NewsItem {
  readonly text: string;
  /** If several items have the same subject, only the last one is reported. */
  readonly subject?: string;
  /** A line of a log or a change of endpoints accompanies something else, and is told only if nothing else is. */
  readonly isDetail?: boolean;
}

export class News {
  /** Grows with each new row of Activity, and each change of what the map shows. */
  count = 0;
  readonly #items: NewsItem[] = [];

  add(item: NewsItem): void {
    makeRoom(this.#items, ITEMS_MAX);
    this.#items.push(item);
    this.count++;
  }

  /** @param count what `count` was before */
  since(count: number): string {
    const items = this.#items.slice(Math.max(0, this.#items.length - (this.count - count)));
    const main = items.filter(({ isDetail }) => !isDetail);
    const told = main.length > 0 ? main : items.slice(0, 1);
    const texts = [...new Map(told.map(({ text, subject = text }) => [subject, text])).values()];
    const more = texts.length > SENTENCES_MAX ? [`And ${texts.length - SENTENCES_MAX} more`] : [];
    return [...texts.slice(0, SENTENCES_MAX), ...more].map((text) => `${text}.`).join(' ');
  }
}
