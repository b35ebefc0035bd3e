import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { deleteIfExists, ensureHollowRbac, ensureMetricsApi } from '@wherry/presets/addons';
import { ensureAddons } from '../../addons/addons.ts';
import type { ClusterInfo } from '../../addons/cluster-info.ts';
import { ensureAddon, readAddon } from '../../addons/manifests.ts';
import { publishScrapeTargets } from '../../addons/scrape-targets.ts';
import { ensureVerticalPodAutoscaler, removeAutoscalerWebhook } from '../../addons/vertical-pod-autoscaler.ts';
import { LOOPBACK, publicAddress } from '../../specs/addresses.ts';
import { readHostInfo } from '../../specs/host-info.ts';
import { type ClusterConfig, dnsIp, nodeNetwork } from '../../state/config.ts';
import { dropCopiedTokens } from '../origins/copied-credentials.ts';
import { moveVolumes } from '../origins/moved-volumes.ts';
import { retryUntilDone, withAdminClient } from '../wait.ts';

import { type Plan, type Startup, specsOf } from './startup.ts';

/** Applies the add-ons, and tries again until the API has accepted them all. */
export function applyAddons(startup: Startup, plan: Plan): Promise<void> {
  const { context, layout } = startup;
  return withAdminClient(layout, (client) =>
    retryUntilDone(context, layout, 'the add-ons', (signal) => applyOnce(startup, plan, client, signal)),
  );
}

async function applyOnce(
  startup: Startup,
  { config, isNewCluster }: Plan,
  client: ApiClient,
  signal: AbortSignal,
): Promise<void> {
  const { layout, progress } = startup;
  const context = { ...startup.context, signal };
  // The volumes are moved before the kubelets and the provisioner start, which would use the former paths.
  const notes = isNewCluster ? [] : await moveVolumes(client, layout, config, signal);
  for (const note of [...notes, ...(await dropCopiedTokens(client, layout, signal))]) {
    progress.note(note);
  }
  const info = await clusterInfo(startup, config);
  await ensureAddons({ ...context, isNewCluster, dnsIp: dnsIp(config) }, client, info, config.disabled);
  if (config.official?.apiserver !== undefined) {
    await ensureAddon(context, client, 'official-apiserver');
  } else if (!isNewCluster) {
    await deleteIfExists(client, resources.clusterrolebindings, 'wherry:controllers-on-kube-apiserver', signal);
  }
  const specs = specsOf(startup, config);
  const gateway = nodeNetwork(config)?.gateway;
  if (gateway !== undefined) {
    await publishScrapeTargets({ ...context, isNewCluster }, client, specs, gateway);
  }
  const metrics = specs.find(({ kind }) => kind === 'metrics-server');
  const local = metrics?.probe.host === LOOPBACK ? { loopbackPort: metrics.probe.port } : {};
  // A new cluster has nothing to remove, and with the add-on disabled the APIService is the user's.
  if (metrics !== undefined || !(isNewCluster || config.disabled?.includes('metrics-server'))) {
    await ensureMetricsApi(client, metrics && { ...local, authority: info.authority }, signal);
  }
  if (config.verticalPodAutoscaler) {
    await ensureVerticalPodAutoscaler(context, client);
  } else if (config.ports.verticalPodAutoscaler) {
    await removeAutoscalerWebhook(client, signal);
  }
  if (config.hollowNodes !== undefined || !isNewCluster) {
    await ensureHollowRbac(client, readAddon(context.root, 'hollow-nodes'), config, signal);
  }
}

/** The contents of the cluster-info ConfigMap. On a machine without a network the address is loopback. */
async function clusterInfo({ context, layout }: Startup, config: ClusterConfig): Promise<ClusterInfo> {
  const address = publicAddress(config, readHostInfo(context));
  const authority = await readFile(join(layout.pki, 'ca.crt'), 'utf8');
  return { server: `https://${address}:${config.ports.apiserver}`, authority };
}
