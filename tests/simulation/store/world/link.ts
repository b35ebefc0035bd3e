import type { Timer } from '@wherry/daemon';
import type { Life } from '@wherry/simulation';
import type { NodeId } from '../../../../packages/store/src/raft/types.ts';

const RETRY_MS_MIN = 50;
const RETRY_MS_MAX = 1_000;

export interface LinkParts {
  readonly life: Life;
  /** Whether the other side would answer now, and how long that takes. */
  readonly reach: () => { readonly answers: boolean; readonly afterMs: number };
  /** As in `server/peer-link.ts`, a link is reported down only after a reconnect has failed. */
  readonly onChange: (up: boolean) => void;
}

/** Simulates `server/peer-link.ts`: one member's connection to another, which reconnects indefinitely. */
export class Link {
  readonly to: NodeId;
  isUp = false;
  readonly #parts: LinkParts;
  #failures = 0;
  #timer: Timer | undefined;

  constructor(to: NodeId, parts: LinkParts) {
    this.to = to;
    this.#parts = parts;
    this.#connect();
  }

  /** Breaks the connection: the peer is gone or has timed out. */
  break(): void {
    if (!this.isUp) return;
    this.isUp = false;
    this.#connect();
  }

  close(): void {
    this.isUp = false;
    this.#timer?.cancel();
  }

  #connect(): void {
    const { life, reach, onChange } = this.#parts;
    const { answers, afterMs } = reach();
    this.#timer = life.setTimer(afterMs, () => {
      // The peer may have died meanwhile.
      if (answers && reach().answers) {
        this.isUp = true;
        this.#failures = 0;
        onChange(true);
        return;
      }
      if (this.#failures === 0) onChange(false);
      const waitMs = Math.min(RETRY_MS_MAX, RETRY_MS_MIN * 2 ** Math.min(this.#failures, 10));
      this.#failures++;
      this.#timer = life.setTimer(waitMs, () => this.#connect());
    });
  }
}
