import {
  type ClusterLayout,
  type Context,
  clusterLayout,
  hasClusterData,
  hasRecord,
  interruptedRunLines,
  unlessDamaged,
  withLockInTurn,
} from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { readContainerRecord } from '../container/record.ts';
import { dataPlaneNotes } from '../daemons/data-plane.ts';
import { needsStop } from '../daemons/records.ts';
import { type Endpoint, findEndpoint } from '../engine/endpoint.ts';
import { engineFinder, type FindEngine } from '../engine/provider.ts';
import { ensureSampleImages } from '../images/samples.ts';
import { imageLoader } from '../lifecycle/containerd.ts';
import { down } from '../lifecycle/down.ts';
import { recordLocation } from '../lifecycle/record-location.ts';
import { shareKubeconfig } from '../lifecycle/sudo-user.ts';
import { checkContainerFolder, takeOverFolder } from '../lifecycle/take-over.ts';
import { findUnreadableSecret } from '../lifecycle/unreadable-secrets.ts';
import { showSummary, summarizeUp, type UpSummary } from '../lifecycle/up/summary.ts';
import { type UpResult, up } from '../lifecycle/up/up.ts';
import { UnreadableSecret, withAdminClient } from '../lifecycle/wait.ts';
import { faultLines, warnOfFaults } from '../operations/active-faults.ts';
import { checkFlags, hollowWarning, NODES_DEFAULT, nodeNetwork, type UpFlags } from '../state/config.ts';
import { addEncryptionKeys, keptKeys } from '../state/encryption-config.ts';
import { readFaults } from '../state/fault-records.ts';
import { officialVersions } from '../state/official.ts';
import { readConfig } from '../state/stored-config.ts';
import { describeActions } from './describe-actions.ts';
import { placeOfRealNodes } from './real-nodes.ts';

const SECRETS_MS_MAX = 30_000;

/** `wherry up`: on this host, or inside a container where nodes cannot run on this host. */
export async function runUp(context: Context, name: string, flags: UpFlags): Promise<void> {
  const { terminal, clock } = context;
  const layout = clusterLayout(context.home, name);
  const startedMs = clock.monotonicMs();
  terminal.err(`Cluster "${name}" in ${layout.folder}`);
  const progress = new Progress(terminal, clock);
  const findEngine = engineFinder(context, progress, flags.yes);
  const summary = await withLockInTurn(context, layout, async () => {
    if (hasRecord(layout, 'joined')) {
      throw new Failure(`"${name}" is a node that joined a cluster elsewhere: choose another --name`);
    }
    if (needsStop(layout)) {
      throw new Failure(
        `Cannot upgrade cluster "${name}" while it runs, since its daemons are older than the previous release: run ${hintFor(layout, 'down')} first. Nothing was changed`,
      );
    }
    const hasContainer = hasRecord(layout, 'container');
    if (hasContainer) {
      checkContainerFolder(layout);
    }
    const ownFlags = hasContainer ? flags : await takeOverFolder(context, layout, flags, progress, findEngine);
    try {
      return await upInItsPlace(context, layout, ownFlags, progress, findEngine);
    } finally {
      // A failed start may leave a cluster too.
      await recordLocation(layout, progress);
    }
  });
  const kubeconfig = await shareKubeconfig(context, layout);
  const seconds = ((clock.monotonicMs() - startedMs) / 1000).toFixed(1);
  terminal.err(`Cluster "${name}" is up (${seconds} s)\n`);
  if (summary.config.hollowReason !== undefined) {
    terminal.err(hollowWarning(summary.config.hollowReason));
  }
  if (summary.config.hollowReason !== undefined && flags.publish !== undefined) {
    terminal.err('Warning: no port is published, since no container runs that could answer');
  }
  for (const bug of summary.config.bugs ?? []) {
    terminal.err(`Warning: the bug ${bug} is switched on`);
  }
  if (summary.config.disabled !== undefined) {
    terminal.err(`Disabled add-ons: ${summary.config.disabled.join(', ')}`);
  }
  for (const [program, version] of Object.entries(officialVersions(summary.config.official))) {
    terminal.err(`Official: ${program} ${version}`);
  }
  showSummary(context, summary, kubeconfig, readContainerRecord(layout)?.container);
}

async function upInItsPlace(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  progress: Progress,
  findEngine: FindEngine,
): Promise<UpSummary> {
  const recorded = unlessDamaged(() => readConfig(layout));
  const place = await placeOfRealNodes(recorded, flags, findEngine, progress);
  const engine =
    place === 'container' ? findEndpoint(context) : await containerEngine(context, layout, flags, findEngine);
  const wanted: UpFlags = place === undefined ? flags : { runtime: 'docker', ...flags };
  if (engine === undefined) {
    return upOnHost(context, layout, wanted, progress, findEngine);
  }
  const { upInContainer } = await import('../container/lifecycle.ts');
  if (recorded === undefined) {
    return upInContainer(context, layout, wanted, engine, progress);
  }
  checkFlags(wanted, recorded);
  await down(context, layout, false, progress);
  return upInContainer(context, layout, { port: recorded.ports.apiserver, ...wanted }, engine, progress);
}

/** The part of `wherry up` that runs inside a cluster's container. */
export async function runUpInside(context: Context, name: string, flags: UpFlags): Promise<void> {
  const layout = clusterLayout(context.home, name);
  const progress = new Progress(context.terminal, context.clock);
  const findEngine = engineFinder(context, progress, true);
  // The container is Wherry's own, so its packages need no consent.
  const consented = { ...flags, yes: true };
  // A cluster that has moved in from the host still has its hollow nodes.
  const hasMovedIn = unlessDamaged(() => readConfig(layout))?.hollowReason !== undefined;
  const wanted: UpFlags = hasMovedIn ? { runtime: 'docker', ...consented } : consented;
  const summary = await withLockInTurn(context, layout, () => upOnHost(context, layout, wanted, progress, findEngine));
  context.terminal.out(JSON.stringify(summary));
}

/** The engine for a cluster inside a container; undefined for a cluster on this host. The first `up` decides which. */
async function containerEngine(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  findEngine: FindEngine,
): Promise<Endpoint | undefined> {
  if (hasRecord(layout, 'container')) {
    return unlessDamaged(() => readContainerRecord(layout))?.engine ?? findEndpoint(context);
  }
  if (hasRecord(layout, 'cluster') || hasClusterData(layout)) {
    if (flags.inContainer !== true) {
      return undefined;
    }
    throw new Failure(
      `Cannot move cluster "${layout.name}" into a container: use another --name, or start over with ${hintFor(layout, 'down --delete')}`,
    );
  }
  checkFlags(flags, undefined);
  const hasRealNodes = (flags.nodes ?? NODES_DEFAULT) > 0 && flags.runtime !== 'hollow';
  if (!hasRealNodes && flags.inContainer !== true) {
    return undefined;
  }
  const outcome = await findEngine();
  if (outcome.kind === 'unavailable' && flags.inContainer === true) {
    throw new Failure(`Cannot run the cluster inside a container: ${outcome.reason}`);
  }
  return outcome.kind === 'container' || flags.inContainer === true ? findEndpoint(context) : undefined;
}

async function upOnHost(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  progress: Progress,
  findEngine: FindEngine,
): Promise<UpSummary> {
  // First, since a fault may make the start wait, and again afterwards, since the cluster is not whole.
  for (const line of faultLines(context, layout)) {
    progress.note(line);
  }
  const start = () => upWithReadableSecrets(context, layout, flags, progress, findEngine);
  const result = await start()
    .catch(async (error: unknown) => {
      if (!(error instanceof UnreadableSecret && (await addKeptKeys(layout, progress)))) {
        throw error;
      }
      return start();
    })
    .finally(() => warnOfFaults(context, layout));
  if (nodeNetwork(result.config) !== undefined) {
    await ensureSampleImages(context, progress, imageLoader(context, layout, result.config));
  }
  // A fault may keep a daemon down.
  const isTold = result.actions.length > 0 || readFaults(layout).length === 0;
  for (const line of isTold ? describeActions(result) : []) {
    context.terminal.err(`  ✓ ${line}`);
  }
  for (const note of await dataPlaneNotes(layout)) {
    progress.note(note);
  }
  for (const line of interruptedRunLines(context, layout)) {
    context.terminal.err(`Warning: ${line}`);
  }
  return summarizeUp(result);
}

/**
 * A server that was ready before a Secret became unreadable stays ready, so it is asked.
 * @throws UnreadableSecret
 */
async function upWithReadableSecrets(...args: Parameters<typeof up>): Promise<UpResult> {
  const [context, layout, , progress] = args;
  const result = await up(...args);
  if (result.isNewCluster) {
    return result;
  }
  const problem = await withAdminClient(layout, (client) =>
    findUnreadableSecret(client, AbortSignal.any([context.signal, AbortSignal.timeout(SECRETS_MS_MAX)])),
  ).catch((error: unknown) => {
    context.signal.throwIfAborted();
    progress.note(`cannot check that the Secrets can be decrypted: ${describeError(error)}`);
    return undefined;
  });
  if (problem !== undefined) {
    throw new UnreadableSecret(layout, problem);
  }
  return result;
}

/** @returns whether the cluster's configuration lacked one */
async function addKeptKeys(layout: ClusterLayout, progress: Progress): Promise<boolean> {
  const added = await addEncryptionKeys(layout, keptKeys(layout));
  if (added.length > 0) {
    progress.note(`a Secret cannot be decrypted: adding the kept keys ${added.map(({ name }) => name).join(', ')}`);
  }
  return added.length > 0;
}
