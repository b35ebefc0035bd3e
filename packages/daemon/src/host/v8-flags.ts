// V8's flags that a daemon sets itself, once its modules are loaded. On the command line, most flags make V8 reject the
// compiled code that Node.js ships for its own modules, which costs every start 60 ms of CPU.

const setFlags = (flags: string): void => process.getBuiltinModule('node:v8').setFlagsFromString(flags);

/**
 * undici parses HTTP with WebAssembly. Optimizing that module takes 25 MB, which malloc then keeps, and gains nothing
 * (52 µs against 55 µs of CPU per request). Call this before the first request.
 */
export function leaveWebAssemblyUnoptimized(): void {
  setFlags('--no-wasm-tier-up --no-wasm-dynamic-tiering');
}

/** Smaller heaps are left to V8: a small cluster gains nothing from more frequent collections. */
const LARGE_HEAP_BYTES = 48 << 20;
const HEAP_CHECK_MS = 3_000;

/** V8 lets a heap grow to four times its live objects between full collections. This allows a large one 1.5 times. */
export function limitHeapGrowth(): void {
  const timer = setInterval(() => {
    if (process.memoryUsage().heapUsed < LARGE_HEAP_BYTES) return;
    clearInterval(timer);
    setFlags('--heap-growing-percent=50');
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
