import type { Context } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { decideEngine, missingRequiredPrograms } from './decide.ts';
import { probeEngine, waitForEngineVersion } from './docker.ts';
import { describeEndpoint, type Endpoint, findEndpoint } from './endpoint.ts';
import { readHostFacts } from './host-facts.ts';
import { type InstallOptions, installPackages } from './install.ts';
import { type Product, productOf } from './products.ts';
import { RUNTIME_NAME, startEngine } from './start-engine.ts';

export interface Engine extends Endpoint {
  readonly product: Product;
  readonly version: string;
  readonly startedByUs: boolean;
}

export type EngineOutcome =
  /** Nodes can run on this host. */
  | { readonly kind: 'ready'; readonly engine: Engine }
  /** Nodes can run only in a cluster inside a container. */
  | { readonly kind: 'container'; readonly engine: Engine; readonly reason: string }
  /** Nodes can only be simulated. */
  | { readonly kind: 'unavailable'; readonly reason: string };

/** The address of this user's Docker engine. */
export function dockerHost(context: Context): string {
  return findEndpoint(context).host;
}

export type FindEngine = () => Promise<EngineOutcome>;

/**
 * Wraps `ensureEngine` as a lazy step of `up` that runs at most once.
 * @param yes install without asking
 */
export function engineFinder(context: Context, progress: Progress, yes?: boolean): FindEngine {
  let outcome: Promise<EngineOutcome> | undefined;
  const find = (): Promise<EngineOutcome> => ensureEngine(context, { say: (what) => progress.note(what), yes });
  return () => {
    outcome ??= progress.step('looking for a Docker engine', find, describeOutcome);
    return outcome;
  };
}

function describeOutcome(outcome: EngineOutcome): string | undefined {
  if (outcome.kind === 'unavailable') {
    return undefined;
  }
  const found = `${outcome.engine.product} engine ${outcome.engine.version} at ${describeEndpoint(outcome.engine)}`;
  return outcome.kind === 'ready' ? found : `${found}; nodes need a container, as ${outcome.reason}`;
}

/**
 * Finds the Docker engine. As root on Debian or Ubuntu, it installs and starts one if needed.
 * @throws Failure if the engine that the user selected is unusable, or installing or starting fails
 */
export async function ensureEngine(context: Context, options: InstallOptions): Promise<EngineOutcome> {
  const endpoint = findEndpoint(context);
  const facts = readHostFacts(context);
  const state = await probeEngine(endpoint, context.signal);
  const decision = decideEngine(facts, endpoint, state);
  if (decision.kind === 'refused') {
    throw new Failure(`Cannot run nodes on Docker: ${decision.reason}`);
  }
  if (decision.kind === 'unavailable') {
    return { kind: 'unavailable', reason: decision.reason };
  }
  if (decision.kind !== 'container' && decision.install.length > 0) {
    const canDoWithout = missingRequiredPrograms(facts, decision.kind === 'start' ? ['dockerd'] : []).length === 0;
    await installPackages(context, decision.install, options).catch((error: unknown) => {
      if (!canDoWithout || !(error instanceof Failure) || context.signal.aborted) {
        throw error;
      }
      options.say(`${error.message}. Continuing without them: "wherry doctor" shows what will not work`);
    });
  }
  if (state.kind === 'answers') {
    const engine = {
      ...endpoint,
      product: productOf(state.info),
      version: state.info.ServerVersion,
      startedByUs: false,
    };
    if (decision.kind === 'container') {
      return { kind: 'container', engine, reason: decision.reason };
    }
    if (facts.missingCapabilities.includes('SYS_RESOURCE') && state.info.DefaultRuntime !== RUNTIME_NAME) {
      options.say(
        'this machine lacks CAP_SYS_RESOURCE, and its Docker engine is not set up for that: privileged containers will fail',
      );
    }
    return { kind: 'ready', engine };
  }
  options.say('starting the Docker engine');
  await startEngine(context, facts);
  const version = await waitForEngineVersion(context, endpoint.host);
  if (version === undefined) {
    throw new Failure(`The Docker engine at ${endpoint.host} stopped answering right after its start`);
  }
  return { kind: 'ready', engine: { ...endpoint, product: 'Docker', version, startedByUs: true } };
}
