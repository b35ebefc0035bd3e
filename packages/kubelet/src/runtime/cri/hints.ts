// Finds starts, exits and removals by listing every second, as upstream's generic PLEG does. containerd 1.6 has no event
// stream in CRI.
import { type Clock, type Logger, pause } from '@wherry/daemon';
import { isSandbox, podOf } from '../docker/labels.ts';
import type { RuntimeHint } from '../runtime.ts';
import { containerPhases, type Listed, SANDBOX_READY } from './messages.ts';

const RELIST_MS = 1_000;
/** The actions are listed in the order of a container's life. */
const actions = ['start', 'die', 'destroy'] as const;
type Action = (typeof actions)[number];

function actionOf({ state, labels }: Listed): Action | undefined {
  if (isSandbox(labels)) {
    return state === SANDBOX_READY ? 'start' : 'die';
  }
  const phase = containerPhases[state];
  return phase === 'created' ? undefined : phase === 'running' ? 'start' : 'die';
}

export class Hints {
  readonly #last = new Map<string, { readonly podUid: string; readonly action: Action }>();
  #onHint: ((hint: RuntimeHint) => void) | undefined;

  /** Reports each step once. A list that is older than one of the kubelet's own calls cannot take a step back. */
  note(id: string, podUid: string, action: Action): void {
    const last = this.#last.get(id)?.action;
    if (this.#onHint === undefined || (last !== undefined && actions.indexOf(action) <= actions.indexOf(last))) {
      return;
    }
    if (action === 'destroy' && last === undefined) {
      return;
    }
    this.#last.set(id, { podUid, action });
    this.#onHint({ kind: 'container', podUid, id, action });
  }

  async watch(
    list: () => Promise<readonly Listed[]>,
    onHint: (hint: RuntimeHint) => void,
    { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
    signal: AbortSignal,
  ): Promise<void> {
    this.#onHint = onHint;
    let answers: boolean | undefined;
    do {
      const gone = new Map(this.#last);
      try {
        const listed = await list();
        if (answers !== true) {
          onHint({ kind: 'resync' });
        }
        answers = true;
        for (const item of listed) {
          gone.delete(item.id);
          const action = actionOf(item);
          if (action !== undefined) {
            this.note(item.id, podOf(item.labels).uid, action);
          }
        }
        for (const [id, { podUid }] of gone) {
          this.note(id, podUid, 'destroy');
          this.#last.delete(id);
        }
      } catch (error) {
        if (answers !== false) {
          logger.warn({ err: error }, 'the container runtime does not answer');
        }
        answers = false;
      }
    } while (await pause(clock, RELIST_MS, signal));
    if (this.#onHint === onHint) {
      this.#onHint = undefined;
    }
  }
}
