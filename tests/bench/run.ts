interface Bench {
  /** @param parts the parts to run; all if empty */
  readonly run: (parts: readonly string[]) => Promise<void>;
}

/** `npm run bench -- NAME [PART…]`: runs one benchmark of this folder and prints its table. */
const benches: Readonly<Record<string, () => Promise<Bench>>> = {
  api: () => import('./api.ts'),
  balancer: () => import('./balancer.ts'),
  fill: () => import('./fill.ts'),
  machines: () => import('./machines.ts'),
  'own-service': () => import('./own-service.ts'),
  playground: () => import('./playground.ts'),
  recording: () => import('./recording.ts'),
  scale: () => import('./scale.ts'),
  services: () => import('./services.ts'),
  simulation: () => import('./simulation.ts'),
  start: () => import('./start.ts'),
  store: () => import('./store.ts'),
  study: () => import('./study.ts'),
  up: () => import('./up.ts'),
};

const [name = '', ...parts] = process.argv.slice(2);
const bench = Object.hasOwn(benches, name) ? benches[name] : undefined;
if (bench === undefined) {
  process.stderr.write(`Unknown benchmark "${name}": there are ${Object.keys(benches).join(', ')}\n`);
  process.exit(2);
}
await (await bench()).run(parts);
