import type { Context } from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { readHostFacts } from '../engine/host-facts.ts';
import { ensureEngine } from '../engine/provider.ts';
import { runtimeFlags, stopEngine } from '../engine/start-engine.ts';

/**
 * Implements `wherry engine start`.
 * @throws Failure if this machine cannot run an engine
 */
export async function provideEngine(context: Context, yes: boolean | undefined): Promise<void> {
  const progress = new Progress(context.terminal, context.clock);
  const outcome = await progress.step(
    'looking for a Docker engine',
    () => ensureEngine(context, { say: (what) => progress.note(what), yes }),
    () => undefined,
  );
  if (outcome.kind === 'unavailable') {
    throw new Failure(`Cannot provide a Docker engine: ${outcome.reason}`);
  }
  const { host, product, version, startedByUs } = outcome.engine;
  context.terminal.out(`${product} engine ${version} at ${host}${startedByUs ? ' (started)' : ''}`);
}

export async function stopOwnEngine(context: Context): Promise<void> {
  context.terminal.out(
    (await stopEngine(context)) ? 'Docker engine stopped' : 'No Docker engine was started by wherry',
  );
}

/** `wherry engine runtime`, for users who start `dockerd` themselves. */
export async function printRuntimeFlags(context: Context): Promise<void> {
  for (const flag of await runtimeFlags(readHostFacts(context))) {
    context.terminal.out(flag);
  }
}
