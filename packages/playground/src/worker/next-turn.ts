// A browser has no setImmediate, and its timers wait at least 4 ms.
const turns: (() => void)[] = [];
const { port1, port2 } = new MessageChannel();
port1.addEventListener('message', () => turns.shift()?.());
port1.start();

/** Calls `fn` in a task of its own. */
export function nextTurn(fn: () => void): void {
  turns.push(fn);
  port2.postMessage(undefined);
}
