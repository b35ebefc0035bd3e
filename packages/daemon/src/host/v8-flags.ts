// V8's flags that a daemon sets itself, once its modules are loaded. On the command line, most flags make V8 reject the
// compiled code that Node.js ships for its own modules, which costs every start 60 ms of CPU.

const setFlags = (flags: string): void => process.getBuiltinModule('node:v8').setFlagsFromString(flags);

/** Unlike `process.memoryUsage`, this opens no file, and so works at the limit of open files. */
export const heapStatistics = () => process.getBuiltinModule('node:v8').getHeapStatistics();

/** The defaults of the flags that were changed, by their new values. */
const changed = new Map<string, string>();

/** The loader of bundles must be able to undo a change: V8 accepts compiled code only under the same flags. */
function changeFlags(flags: string, defaults: string): void {
  setFlags(flags);
  changed.set(flags, defaults);
  Reflect.set(globalThis, Symbol.for('wherry.withDefaultV8Flags'), <T>(work: () => T): T => {
    for (const each of changed.values()) {
      setFlags(each);
    }
    try {
      return work();
    } finally {
      for (const each of changed.keys()) {
        setFlags(each);
      }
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

/**
 * When a heap is collected, from which size on. V8 lets it grow by up to 300 %. A small cluster gains nothing from more
 * collections, and a very large one is short of CPU rather than memory. V8 also collects after each 64 MB of new Buffers
 * unless they count as heap: with 150,000 pods that stopped the API server for 3 to 5 s in every 40.
 */
const HEAP_GROWTH = [
  { fromBytes: 48 << 20, flags: '--heap-growing-percent=50', defaults: '--heap-growing-percent=0' },
  {
    fromBytes: 192 << 20,
    flags: '--heap-growing-percent=100 --external-memory-accounted-in-global-limit',
    defaults: '--heap-growing-percent=0 --no-external-memory-accounted-in-global-limit',
  },
] as const;
const HEAP_CHECK_MS = 3_000;

export function limitHeapGrowth(): void {
  const steps = [...HEAP_GROWTH];
  const timer = setInterval(() => {
    const [next] = steps;
    if (next === undefined) {
      return clearInterval(timer);
    }
    if (heapStatistics().used_heap_size < next.fromBytes) {
      return;
    }
    steps.shift();
    changeFlags(next.flags, next.defaults);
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
