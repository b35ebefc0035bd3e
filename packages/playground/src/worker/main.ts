// The Worker: one run, and the page's calls.
import { type Clock, sleepOn } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { Call, FileChange, FromWorker, Output } from '../protocol/calls.ts';
import type { Recording } from '../protocol/recording.ts';
import { Player } from '../run/player.ts';
import { nextTurn } from './next-turn.ts';

const STATUS_EVERY_MS = 100;
/** A command can write faster than a terminal draws. Of what it writes between two messages, the end is shown. */
const OUTPUT_CHARACTERS_MAX = 512 << 10;

const scope = globalThis as unknown as {
  postMessage(message: FromWorker): void;
  onmessage: (event: { readonly data: Call }) => void;
};

const clock: Clock = {
  now: () => Date.now(),
  monotonicMs: () => performance.now(),
  sleep: (ms, signal) => sleepOn(clock, ms, signal),
  setTimer(ms, fn) {
    const timer = setTimeout(fn, ms);
    return { cancel: () => clearTimeout(timer) };
  },
};

let output: Output[] = [];
let characters = 0;
let lastSent = '';

function write(added: Output): void {
  output.push(added);
  characters += added.text.length;
  if (characters >= 2 * OUTPUT_CHARACTERS_MAX) {
    dropOldOutput();
  }
}

function dropOldOutput(): void {
  const newestFirst: Output[] = [];
  characters = 0;
  for (const each of output.toReversed()) {
    if (characters >= OUTPUT_CHARACTERS_MAX) {
      break;
    }
    const text = each.text.slice(-OUTPUT_CHARACTERS_MAX);
    newestFirst.push({ ...each, text });
    characters += text.length;
  }
  output = [{ kind: 'stderr', text: '[earlier output is not shown]\n' }, ...newestFirst.toReversed()];
}

const onFile = (change: FileChange): void => scope.postMessage({ kind: 'file', ...change });

const onAction = (recording: Recording): void => scope.postMessage({ kind: 'action', recording });

const player = new Player({ nextTurn, write, onFile, onAction }, clock, (error) =>
  scope.postMessage({ kind: 'failure', message: messageOf(error) }),
);

function sendStatus(): void {
  const { status, progress } = player;
  if (status === undefined && progress !== undefined) {
    scope.postMessage({ kind: 'starting', progress });
  }
  const text = JSON.stringify(status);
  if (status === undefined || (text === lastSent && output.length === 0)) {
    return;
  }
  scope.postMessage({ kind: 'status', status, output });
  output = [];
  characters = 0;
  lastSent = text;
}

async function answer({ id, name, args }: Call): Promise<void> {
  try {
    const value: unknown = await Reflect.apply(player[name], player, args);
    if (name !== 'get') {
      sendStatus();
    }
    scope.postMessage({ kind: 'result', id, value });
  } catch (error) {
    scope.postMessage({ kind: 'refusal', id, message: messageOf(error) });
  }
}

scope.onmessage = ({ data }) => {
  void answer(data);
};
setInterval(sendStatus, STATUS_EVERY_MS);
