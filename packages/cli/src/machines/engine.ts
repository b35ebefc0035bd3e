import type { Context } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { connectEngine, isLocalSocket, probeEngine, waitForEngineVersion } from '../engine/docker.ts';
import { describeEndpoint, type Endpoint, findEndpoint } from '../engine/endpoint.ts';
import { isRootless } from '../engine/products.ts';
import { engineFinder } from '../engine/provider.ts';

/**
 * The engine for machines. For root, one is installed and started if none answers.
 * @param recorded that of an existing cluster
 * @throws Failure if machines cannot run on it
 */
export async function machineEngine(
  context: Context,
  recorded: Endpoint | undefined,
  yes: boolean | undefined,
  progress: Progress,
): Promise<Endpoint> {
  const selected = findEndpoint(context);
  const engine = recorded ?? selected;
  const refusal = (reason: string): Failure =>
    new Failure(`Cannot run machines on the engine at ${describeEndpoint(engine)}: ${reason}`);
  if (!isLocalSocket(engine.host)) {
    throw refusal('its ports cannot be reached from here. Run wherry on its host');
  }

  const state = await probeEngine(engine, context.signal);
  if (state.kind !== 'answers') {
    if (engine.host !== selected.host) {
      throw refusal('it does not answer');
    }
    const outcome = await engineFinder(context, progress, yes)();
    if (outcome.kind === 'unavailable') {
      throw refusal(outcome.reason);
    }
  }
  const info = state.kind === 'answers' ? state.info : await connectEngine(engine).info();
  if (isRootless(info)) {
    throw refusal('it is rootless. Use an engine that runs as root, as a member of group docker');
  }
  return engine;
}

/** @throws Failure unless the engine of an existing cluster answers */
export async function requireEngine(context: Context, engine: Endpoint): Promise<void> {
  if ((await waitForEngineVersion(context, engine.host)) === undefined) {
    throw new Failure(`The engine at ${engine.host}, which has the machines, does not answer: start it first`);
  }
}
