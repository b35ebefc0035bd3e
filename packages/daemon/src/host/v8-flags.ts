// V8's flags that a daemon sets itself, once its modules are loaded. On the command line, most flags make V8 reject the
// compiled code that Node.js ships for its own modules, which costs every start 60 ms of CPU.

const setFlags = (flags: string): void => process.getBuiltinModule('node:v8').setFlagsFromString(flags);

/** The defaults of the flags that were changed, by their new values. */
const changed = new Map<string, string>();

/** The loader of bundles must be able to undo a change: V8 accepts compiled code only under the same flags. */
function changeFlags(flags: string, defaults: string): void {
  setFlags(flags);
  changed.set(flags, defaults);
  Reflect.set(globalThis, Symbol.for('wherry.withDefaultV8Flags'), <T>(work: () => T): T => {
    for (const each of changed.values()) setFlags(each);
    try {
      return work();
    } finally {
      for (const each of changed.keys()) setFlags(each);
    }
  });
}

/**
 * undici parses HTTP with WebAssembly. Optimizing that module takes 25 MB, which malloc then keeps, and gains nothing
 * (52 µs against 55 µs of CPU per request). Call this before the first request.
 */
export function leaveWebAssemblyUnoptimized(): void {
  changeFlags('--no-wasm-tier-up --no-wasm-dynamic-tiering', '--wasm-tier-up --wasm-dynamic-tiering');
}

/** Smaller heaps are left to V8: a small cluster gains nothing from more frequent collections. */
const LARGE_HEAP_BYTES = 48 << 20;
const HEAP_CHECK_MS = 3_000;

/** V8 lets a heap grow to four times its live objects between full collections. This allows a large one 1.5 times. */
export function limitHeapGrowth(): void {
  const timer = setInterval(() => {
    if (process.memoryUsage().heapUsed < LARGE_HEAP_BYTES) return;
    clearInterval(timer);
    changeFlags('--heap-growing-percent=50', '--heap-growing-percent=0');
  }, HEAP_CHECK_MS).unref();
}

/** Runs a full garbage collection that also returns free pages to the system. */
export function collectGarbage(): void {
  // Only contexts that are created under this flag have the function.
  setFlags('--expose-gc');
  process
    .getBuiltinModule('node:vm')
    .runInNewContext("gc({ type: 'major', execution: 'sync', flavor: 'last-resort' })");
  setFlags('--no-expose-gc');
}
