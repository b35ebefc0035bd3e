import { getCondition, type Pod } from '@wherry/api';
import { readBody, undiciTransport } from '@wherry/client';
import { humanDuration, messageOf } from '@wherry/formats';
import type { ConnectionFlags } from '@wherry/kubectl';
import { CommandError } from '@wherry/kubectl';
import { kubeconfigFile, parseSelection, type Session, withSession } from '@wherry/kubectl/lazy';
import type { Context } from '../context/context.ts';
import { layoutOfKubeconfig } from '../state/kubeconfig-cluster.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { officialVersions } from '../state/official.ts';
import { isOwnCluster, readConfig } from '../state/stored-config.ts';
import { attemptText, type PlacementAttempt } from './attempt-text.ts';
import { historyText, objectHistory } from './object-history.ts';

export interface WhyFlags extends ConnectionFlags {
  readonly scheduler?: readonly string[];
  readonly all?: boolean;
  readonly output?: string;
}

const NO_RECORD =
  'No scheduler has a record of choosing this node. Either the pod named it, or the record is gone: a scheduler keeps only its latest attempts, and none after a restart.';

export function why(context: Context, words: readonly string[], flags: WhyFlags): Promise<void> {
  if (flags.output !== undefined && flags.output !== 'json') throw new CommandError('why knows only -o json');
  return withSession(context, flags, async (session) => {
    const [target, ...more] = await parseSelection(isPodName(words) ? ['pods', ...words] : words, session.discovery);
    if (target?.name === undefined || more.length > 0) throw new CommandError('why explains one object: name it');
    const { resource, name } = target;
    const scope = resource.namespaced ? { namespace: session.namespace } : {};
    const object = await session.client.get(resource, name, scope);
    const isPod = resource.resource === 'pods' && resource.group === '';
    const layout = localCluster(context, flags);
    const official = (layout && readConfig(layout)?.official) ?? {};
    const programs = Object.keys(officialVersions(official)).filter((program) => program !== 'etcd');
    if (programs.length > 0)
      context.terminal.err(
        `Warning: causes and decisions are missing here, because ${programs.join(', ')} ${programs.length === 1 ? 'logs' : 'log'} no plans and no revisions`,
      );
    const hasAttempts = isPod && (official.scheduler === undefined || flags.scheduler !== undefined);
    const attempts = hasAttempts ? await fetchAttempts(context, session, object, flags) : [];
    const history = await objectHistory(layout, resource, object);
    if (flags.output === 'json') return context.terminal.out(JSON.stringify({ attempts, history }, undefined, 2));
    if (isPod) {
      context.terminal.out(describeScheduling(object));
      if (hasAttempts && attempts.length === 0 && (object as Pod).spec?.nodeName) context.terminal.out(NO_RECORD);
      printAttempts(context, attempts, flags);
      context.terminal.out('');
    }
    for (const line of historyText(history, flags.all === true)) context.terminal.out(line);
  });
}

const isPodName = (words: readonly string[]): boolean => words.length === 1 && !words[0]?.includes('/');

function printAttempts(context: Context, attempts: readonly PlacementAttempt[], flags: WhyFlags): void {
  const shown = flags.all === true ? attempts : attempts.slice(0, 1);
  for (const attempt of shown) {
    const ago = humanDuration(context.clock.now() - Date.parse(attempt.time));
    for (const line of ['', ...attemptText(attempt, ago, flags.all === true)]) context.terminal.out(line);
  }
  if (attempts.length > shown.length) {
    context.terminal.out(`\n${attempts.length - shown.length} earlier attempts (--all shows them)`);
  }
}

/** The scheduling state from the Pod object, which is available even if no scheduler responds. */
function describeScheduling({ metadata, spec, status }: Pod): string {
  const name = `Pod ${metadata?.namespace}/${metadata?.name}`;
  if (spec?.nodeName) return `${name} is on ${spec.nodeName}`;
  const gates = (spec?.schedulingGates ?? []).map((gate) => gate.name);
  if (gates.length > 0) return `${name} waits until its scheduling gates are removed: ${gates.join(', ')}`;
  const condition = getCondition(status?.conditions, 'PodScheduled');
  return `${name} has no node${condition?.message ? `: ${condition.message}` : ' yet'}`;
}

/** Only the leading scheduler has attempts. They are matched by UID, to exclude an earlier pod of the same name. */
async function fetchAttempts(
  context: Context,
  session: Session,
  pod: Pod,
  flags: WhyFlags,
): Promise<readonly PlacementAttempt[]> {
  const { name = '', namespace = '', uid } = pod.metadata ?? {};
  const schedulers = flags.scheduler ?? localSchedulers(context, flags);
  if (schedulers.length === 0) {
    context.terminal.err('Warning: no scheduler of this cluster runs on this machine; name one with --scheduler');
  }
  for (const server of schedulers) {
    const transport = undiciTransport({ ...(await session.authenticate()), headers: {}, server });
    try {
      const path = `/attempts?pod=${encodeURIComponent(`${namespace}/${name}`)}`;
      const response = await transport.request({ method: 'GET', path, signal: context.signal });
      const text = (await readBody(response)).toString('utf8');
      const body = JSON.parse(text) as { attempts?: readonly PlacementAttempt[]; message?: string };
      if (body.attempts === undefined) throw new Error(body.message ?? `it answers ${response.status}`);
      const attempts = body.attempts.filter((attempt) => attempt.uid === uid);
      if (attempts.length > 0) return attempts;
    } catch (error) {
      const cause = messageOf(error);
      context.terminal.err(`Warning: scheduler ${server} returned no attempts: ${cause}`);
    } finally {
      await transport.close();
    }
  }
  return [];
}

function localSchedulers(context: Context, flags: WhyFlags): readonly string[] {
  const cluster = localCluster(context, flags);
  const config = cluster === undefined ? undefined : readConfig(cluster);
  return (config?.ports.schedulers ?? []).map((port) => `https://127.0.0.1:${port}`);
}

function localCluster(context: Context, flags: WhyFlags): ClusterLayout | undefined {
  const layout = layoutOfKubeconfig(kubeconfigFile(context, flags));
  return layout !== undefined && isOwnCluster(layout) ? layout : undefined;
}
