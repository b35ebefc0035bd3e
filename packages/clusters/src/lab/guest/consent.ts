import { readFileSync } from 'node:fs';
import { decodeKubeconfig, readConnection, selectContext, unlessNotFound, withTimeout } from '@wherry/client';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { describeObject, type Effect, type ObjectName, type Reach, reasonsToRefuse } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import type { Host } from '../../lab-host/lab-context.ts';
import { REQUEST_MS_MAX, withHostClient } from './host-client.ts';

/** At most this many reasons, and this many effects, are listed. An experiment may apply thousands of objects. */
const LISTED_MAX = 40;

/** The namespace in which commands act unless they name one. */
export function namespaceOf({ kubeconfig }: Host): string {
  // This reports a missing or damaged file.
  readConnection(kubeconfig);
  return selectContext(decodeKubeconfig(readFileSync(kubeconfig), () => undefined)).namespace;
}

/**
 * The effects of a reach, and those that it has because the cluster already holds objects of the same names.
 * @throws Failure if its objects would take over one of the user's
 */
export async function effectsOn(context: Context, host: Host, reach: Reach): Promise<readonly Effect[]> {
  const { effects, objects, manifests } = reach;
  const unreachable = (error: unknown): never => {
    context.signal.throwIfAborted();
    throw new Failure(`Cannot reach ${host.name}: ${describeError(error)}`);
  };
  const taken = await existing(context, host, objects).catch(unreachable);
  const reasons = await withHostClient(host.kubeconfig, (client) =>
    reasonsToRefuse(client, context.clock, manifests),
  ).catch(unreachable);
  if (reasons.length > 0) {
    const advice = `Nothing was changed: use another namespace, or leave out ${host.flag} to give the run a cluster of its own`;
    throw new Failure(
      [`Cannot run on ${host.name}:`, ...reasons.slice(0, LISTED_MAX).map((reason) => `  - ${reason}`), advice].join(
        '\n',
      ),
    );
  }
  const clashes = taken.map((object) => ({
    what: `${describeObject(object)} exists, and the experiment may change or delete it as its own`,
    isUndone: false,
  }));
  return [...clashes, ...effects];
}

function existing(context: Context, { kubeconfig }: Host, objects: readonly ObjectName[]): Promise<ObjectName[]> {
  return withHostClient(kubeconfig, async (client) => {
    const found: ObjectName[] = [];
    for (const object of objects) {
      context.signal.throwIfAborted();
      const { resource, name, ...place } = object;
      const get = (signal: AbortSignal) => unlessNotFound(client.get(resource, name, { ...place, signal }));
      if ((await withTimeout(context.clock, REQUEST_MS_MAX, get)) !== undefined) {
        found.push(object);
      }
    }
    return found;
  });
}

/**
 * Says what an experiment does beyond its own objects, if anything, and gets the user's consent.
 * @throws Failure without it
 */
export async function requireConsent(
  { terminal }: Pick<Context, 'terminal'>,
  host: Host,
  effects: readonly Effect[],
  yes: boolean,
): Promise<void> {
  if (effects.length === 0) {
    return;
  }
  const { true: undone = [], false: lasting = [] } = Object.groupBy(effects, ({ isUndone }) => `${isUndone}`);
  const lines = [
    `On ${host.name}, this experiment reaches beyond objects of its own.`,
    ...section('Undone when the run ends:', undone),
    ...section('The lab cannot undo:', lasting),
  ];
  terminal.err(lines.join('\n'));
  if (yes) {
    return;
  }
  const answer = terminal.canAsk ? await terminal.ask('Run it there? [y/N] ') : undefined;
  if (!/^y(es)?$/i.test(answer?.trim() ?? '')) {
    const reason = terminal.canAsk ? '' : ', since there is no terminal to ask on';
    throw new Failure(
      `Nothing was changed${reason}: allow it with --yes, or leave out ${host.flag} to give the run a cluster of its own`,
    );
  }
}

function section(heading: string, effects: readonly Effect[]): readonly string[] {
  const more = effects.length > LISTED_MAX ? [`  and ${effects.length - LISTED_MAX} more`] : [];
  const listed = effects.slice(0, LISTED_MAX).map(({ what }) => `  - ${what}`);
  return effects.length === 0 ? [] : [heading, ...listed, ...more];
}
