interface Bench {
  /** @param parts the parts to run; all if empty */
  readonly run: (parts: readonly string[]) => Promise<void>;
}

/** `npm run bench -- NAME [PART…]`: runs one benchmark of this folder and prints its table. */
const benches: Readonly<Record<string, () => Promise<Bench>>> = {
  api: () => import('./api.ts'),
  balancer: () => import('./balancer.ts'),
  'bare-scale': () => import('./bare-scale.ts'),
  cluster: () => import('./cluster.ts'),
  controllers: () => import('./controllers.ts'),
  'managed-fields': () => import('./managed-fields.ts'),
  protobuf: () => import('./protobuf.ts'),
  failover: () => import('./failover.ts'),
  fill: () => import('./fill.ts'),
  playground: () => import('./playground.ts'),
  recording: () => import('./recording.ts'),
  scale: () => import('./scale.ts'),
  scheduler: () => import('./scheduler.ts'),
  services: () => import('./services.ts'),
  simulation: () => import('./simulation.ts'),
  start: () => import('./start.ts'),
  store: () => import('./store.ts'),
  'store-state': () => import('./store-state.ts'),
};

const [name = '', ...parts] = process.argv.slice(2);
const bench = Object.hasOwn(benches, name) ? benches[name] : undefined;
if (bench === undefined) {
  process.stderr.write(`Unknown benchmark "${name}": there are ${Object.keys(benches).join(', ')}\n`);
  process.exit(2);
}
await (await bench()).run(parts);
