// Turns Docker's events about our containers into hints. Their contents are not trusted; the state is read again.
import { type Clock, type Logger, pause } from '@wherry/daemon';
import type Docker from 'dockerode';
import type { RuntimeHint } from '../runtime.ts';
import type { ExitCauses } from './exit-causes.ts';
import { isOwned, type Labels, type Ownership, ownedFilter, podOf } from './labels.ts';

const RECONNECT_MS = 1_000;
/** An event has a few hundred bytes, so a longer line means that the stream is corrupt. */
const LINE_BYTES_MAX = 1 << 20;

export interface EventSource {
  readonly docker: Docker;
  readonly owner: Ownership;
  readonly causes: ExitCauses;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface EngineEvent {
  readonly Action?: string;
  readonly Actor?: { readonly ID?: string; readonly Attributes?: Labels };
}

function hintOf(owner: Ownership, event: EngineEvent, causes: ExitCauses): RuntimeHint | undefined {
  const labels = event.Actor?.Attributes;
  const id = event.Actor?.ID;
  const action = event.Action;
  if (labels === undefined || id === undefined || !isOwned(owner, labels)) {
    return undefined;
  }
  causes.note(id, action);
  if (action !== 'start' && action !== 'die' && action !== 'destroy' && action !== 'oom') {
    return undefined;
  }
  return { kind: 'container', podUid: podOf(labels).uid, id, action };
}

/** Follows the events until the signal aborts. Each (re)connection begins with a `resync`. */
export async function followEvents(
  source: EventSource,
  onHint: (hint: RuntimeHint) => void,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    try {
      await followOnce(source, onHint, signal);
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      source.logger.warn({ err: error }, 'the event stream of the Docker engine broke, connecting again');
    }
    await pause(source.clock, RECONNECT_MS, signal);
  }
}

async function followOnce(source: EventSource, onHint: (hint: RuntimeHint) => void, signal: AbortSignal) {
  const { docker, owner, causes } = source;
  const stream = await docker.getEvents({
    filters: { type: ['container'], event: ['start', 'die', 'destroy', 'oom', 'kill'], label: [...ownedFilter(owner)] },
    abortSignal: signal,
  });
  onHint({ kind: 'resync' });
  let pending = '';
  for await (const chunk of stream) {
    pending += chunk.toString('utf8');
    const lines = pending.split('\n');
    pending = lines.pop() ?? '';
    if (pending.length > LINE_BYTES_MAX) {
      throw new RangeError('an event of the Docker engine is too long');
    }
    for (const line of lines) {
      if (line === '') {
        continue;
      }
      const hint = hintOf(owner, JSON.parse(line) as EngineEvent, causes);
      if (hint !== undefined) {
        onHint(hint);
      }
    }
  }
}
