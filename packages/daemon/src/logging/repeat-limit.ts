import { setNewest } from '@wherry/formats';
import { TokenBucket, type TokenRate } from '../clock/token-bucket.ts';
import type { LogFields } from './logger.ts';
import { WAIT_MESSAGE, type Wait } from './wait.ts';

/** Without a limit, the API server of 1,000 nodes logs 1 MB a second while the store is full. */
const RATE = { burst: 2_000, refillMs: 1_000 };
const MESSAGES_MAX = 1_000;

/** Limits how often a daemon logs the same message. */
export class RepeatLimit {
  readonly #messages = new Map<string, { readonly bucket: TokenBucket; skipped: number }>();
  readonly #rate: TokenRate;

  constructor(rate: TokenRate = RATE) {
    this.#rate = rate;
  }

  /** Like `admit`, for a line of any level. Below a warning only waits are limited, each reason by itself. */
  admitLine(isWarning: boolean, fields: LogFields, message: string, monotonicMs: number): LogFields | undefined {
    if (message === WAIT_MESSAGE) {
      return this.admit(fields, (fields['wait'] as Wait).reason, monotonicMs);
    }
    return isWarning ? this.admit(fields, message, monotonicMs) : fields;
  }

  /** The fields to log, with the number of records skipped since the last; undefined to skip this one. */
  admit(fields: LogFields, message: string, monotonicMs: number): LogFields | undefined {
    const state = this.#messages.get(message) ?? { bucket: new TokenBucket(this.#rate), skipped: 0 };
    setNewest(this.#messages, message, state, MESSAGES_MAX);
    const { skipped } = state;
    if (!state.bucket.take(monotonicMs)) {
      state.skipped++;
      return undefined;
    }
    state.skipped = 0;
    return skipped === 0 ? fields : { ...fields, skippedRepeats: skipped };
  }
}
