import type { Clock } from '@wherry/daemon';
import type { NewsItem } from '../history/news.ts';

/** How much history is kept, and how much the console asks of the cluster. */
interface Limits {
  /** The total length of the JSON of the changed objects that are kept. */
  readonly characters: number;
  readonly events: number;
  /** The number of samples of the daemons that are kept. One is taken each second. */
  readonly samples: number;
  /** Whether a revision that the console does not have is read from the store. */
  readonly asksStore: boolean;
  /** The requests to a Service: how many a second, and how many of them count as recent. */
  readonly probe: { readonly rate: number; readonly recent: number };
}

export const realLimits: Limits = {
  characters: 100_000_000,
  events: 50_000,
  samples: 3_600,
  asksStore: true,
  probe: { rate: 20, recent: 40 },
};
/** A simulation shares its memory and its one thread with the console, and a page's request must not reach its store. */
export const simulatedLimits: Limits = {
  characters: 12_000_000,
  events: 10_000,
  samples: 1_200,
  asksStore: false,
  probe: { rate: 5, recent: 20 },
};

/** What the monitor gives each of its watchers. */
export interface Watching {
  readonly clock: Clock;
  readonly limits: Limits;
  /** Reports something that the page would show. */
  tell(item: NewsItem): void;
}
