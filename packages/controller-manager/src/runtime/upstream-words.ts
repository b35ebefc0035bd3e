// What upstream calls a controller's work queue, and how it logs a failed sync. Dashboards and runbooks quote both.
// Upstream: processNextWorkItem or handleErr of each controller in pkg/controller.

import { inGoWording, type Logger, levelOfFailure } from '@wherry/daemon';
import { describeError } from '@wherry/formats';

export interface Words {
  /** The label `name` of the `workqueue_*` metrics; by default the controller's name. */
  readonly queue?: string;
  /** @default 'Unhandled Error' */
  readonly message?: string;
  /** An entry replaces `message` for a key that begins with one of these kinds and a space. */
  readonly messageByKind?: Readonly<Record<string, string>>;
  /** The words before the error. */
  readonly prefix?: (key: string) => string;
  /** The message when a key has had its last retry. */
  readonly dropped?: string;
}

export function logFailedSync(logger: Logger, controller: string, words: Words, key: string, error: unknown): void {
  const [kind = ''] = key.split(' ', 1);
  const isBug = levelOfFailure(error) === 'error';
  // A bug keeps its stack trace.
  const err = isBug ? error : (words.prefix?.(key) ?? '') + inGoWording(describeError(error));
  logger.warn({ controller, key, err }, words.messageByKind?.[kind] ?? words.message ?? 'Unhandled Error');
}
