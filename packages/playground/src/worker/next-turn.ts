// A browser has no setImmediate, and its timers wait at least 4 ms. A message to oneself costs as much as an event of the
// simulation. But all microtasks run after each listener (HTML: "clean up after running script"), so one is many turns.
const TURNS_PER_MESSAGE = 32;

const turns: (() => void)[] = [];
let isPosted = false;
const { port1, port2 } = new MessageChannel();
for (let count = 0; count < TURNS_PER_MESSAGE; count++) {
  port1.addEventListener('message', () => turns.shift()?.());
}
port1.addEventListener('message', post);
port1.start();

function post(): void {
  isPosted = turns.length > 0;
  if (isPosted) {
    port2.postMessage(undefined);
  }
}

/** Calls `fn` after all microtasks. */
export function nextTurn(fn: () => void): void {
  turns.push(fn);
  if (!isPosted) {
    post();
  }
}
