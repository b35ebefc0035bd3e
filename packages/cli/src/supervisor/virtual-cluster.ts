import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import { simulatedMachine } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { OpenRun } from '@wherry/lab';
import type { SimulatedCluster } from '@wherry/simulation';
import type { Simulation } from '../bundles/simulation.ts';
import {
  type ManifestSource,
  NOTHING_TO_CHECK,
  type Request,
  type SimulationSettings,
  simulationFolder,
} from '../library/protocol.ts';
import { type Gateway, openGateway, SETTLE_MS } from './simulation-gateway.ts';

/** A simulated cluster in this process, for `startCluster({ clock: 'virtual' })`. */
export class VirtualCluster {
  readonly #context: Context;
  readonly #simulation: Simulation;
  readonly #name: string;
  readonly #cluster: SimulatedCluster;
  readonly #seed: number;
  #gateway: Gateway | undefined;
  #run: OpenRun | undefined;

  /** @throws Error for settings or arguments that a simulated cluster does not have */
  constructor(
    context: Context,
    simulation: Simulation,
    name: string,
    { seed, profile, counts }: SimulationSettings,
    upArgs: readonly string[],
  ) {
    this.#context = context;
    this.#simulation = simulation;
    this.#name = name;
    this.#seed = seed;
    const nextTurn = (fn: () => void) => context.clock.setTimer(0, fn);
    const settings = simulation.parseUpArgs(upArgs);
    this.#cluster = new simulation.SimulatedCluster({
      ...counts,
      ...settings,
      seed,
      profile,
      nextTurn,
      timeOfDay: '00:00',
      skipsIdleTime: true,
    });
    const { timeline } = this.#cluster.world;
    // Fails whatever is waiting, such as a long `advance`.
    context.signal.addEventListener('abort', () => timeline.fail(context.signal.reason));
  }

  async serve(request: Request): Promise<string> {
    this.#context.signal.throwIfAborted();
    const cluster = this.#cluster;
    switch (request.kind) {
      case 'start':
        await cluster.run(cluster.up());
        if (request.invariants) {
          await this.#openRun();
        }
        await this.#apply(request.manifests);
        return this.#listen();
      case 'apply':
        await this.#apply(request.manifests);
        await cluster.advance(SETTLE_MS);
        return '';
      case 'advance': {
        const ms = parseDuration(request.duration) ?? -1;
        if (ms < 0) {
          throw new Failure(`Cannot advance by "${request.duration}": want a duration such as 200ms or 10m`);
        }
        await cluster.advance(ms);
        return String(cluster.world.clock.now());
      }
      case 'command':
      case 'passed':
        throw new Failure('"with-cluster" has no virtual clock');
      case 'check':
        return this.#check();
      case 'run': {
        const command = () => this.#command(request.args, request.cwd);
        return this.#run?.record(request.args, command) ?? command();
      }
    }
  }

  async #command(args: readonly string[], cwd: string): Promise<string> {
    const cluster = this.#cluster;
    // The command may name files by relative paths.
    process.chdir(cwd);
    const { code, stdout, stderr } = await cluster.run(
      this.#simulation.runCommand(cluster, args, this.#context.signal, this.#simulation.nodeFiles),
    );
    await cluster.advance(SETTLE_MS);
    if (code === 0) {
      return stdout;
    }
    throw new Failure(`"wherry ${args[0] ?? ''}" failed (exit code ${code}):\n${stderr.trimEnd()}`);
  }

  async #openRun(): Promise<void> {
    const { openVirtualRun } = await import('./invariant-check.ts');
    this.#run = openVirtualRun(this.#context, this.#simulation, this.#cluster, this.#seed);
    await this.#cluster.run(this.#run.started);
  }

  async #check(): Promise<string> {
    const run = this.#run;
    if (run === undefined) {
      throw new Failure(NOTHING_TO_CHECK);
    }
    this.#run = undefined;
    await run.record(['fault', 'clear', '--all'], () => this.#command(['fault', 'clear', '--all'], process.cwd()));
    const result = await this.#cluster.run(run.end());
    return (await import('./invariant-check.ts')).saveCheck(this.#context, this.#name, result);
  }

  async remove(): Promise<void> {
    if (this.#gateway === undefined) {
      return;
    }
    await this.#gateway.close();
    await rm(simulationFolder(this.#name), { recursive: true, force: true });
  }

  /** @returns the path of the kubeconfig */
  async #listen(): Promise<string> {
    const folder = simulationFolder(this.#name);
    await mkdir(folder, { mode: 0o700 });
    this.#gateway = await openGateway(this.#context, this.#cluster, this.#name);
    await writeAtomically(join(folder, 'kubeconfig'), this.#gateway.kubeconfig, 0o600);
    return join(folder, 'kubeconfig');
  }

  async #apply(sources: readonly ManifestSource[]): Promise<void> {
    if (sources.length === 0) {
      return;
    }
    const { applyManifests, loadManifests } = await import('./manifests.ts');
    const manifests = await loadManifests(sources);
    const cluster = this.#cluster;
    const { clock } = cluster.world;
    const machine = simulatedMachine(this.#context.machine, '', () => cluster.transport());
    const context = { ...this.#context, clock, machine };
    await cluster.run(
      applyManifests(context, manifests, (what, isDone) =>
        this.#simulation.untilNoProblem(clock, async () =>
          (await isDone(context.signal)) ? undefined : `waiting for ${what}`,
        ),
      ),
    );
  }
}
