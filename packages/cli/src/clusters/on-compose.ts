import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { onHost } from './on-host.ts';
import type { Provider, Target } from './provider.ts';

const commands = () => import('../compose/made/commands.ts');

/** A Compose project that `wherry lab run --compose` has made. */
export function onCompose(target: Target): Provider {
  const { context, layout } = target;
  const refuse = (what: string) => (): never => {
    throw new Failure(`Cluster "${layout.name}" is a Compose project of the lab: ${what}`);
  };
  const noImages = refuse('its nodes have the sample images, and pull others from their registries');
  return {
    kind: 'compose',
    joinObstacle: 'a Compose project of the lab is published on 127.0.0.1 only',
    up: async (flags) => (await commands()).runUp(context, layout, flags),
    down: async (remove) => (await commands()).runDown(context, layout, remove),
    doctor: refuse(`${hintFor(layout, 'status')} shows the health of its daemons`),
    shell: refuse(`run "docker compose exec NODE sh" in ${layout.folder}`),
    loadImage: noImages,
    importFolder: noImages,
    makeSamples: noImages,
    copyLogs: onHost(target).copyLogs,
    requireOwnDaemons: async () => undefined,
    enter: async () => undefined,
    storeAccess: async (flags) =>
      (await import('../compose/made/store-access.ts')).madeStoreAccess(context, layout, flags),
    rotatedCluster: async () => (await commands()).rotatedCluster(context, layout),
    cluster: async () => (await import('../compose/made/made-cluster.ts')).madeCluster(context, layout),
  };
}
