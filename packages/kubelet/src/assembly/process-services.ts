// What the containers of a node get from the API when they run programs, on a real machine or a simulated one.
import { apiReferences } from '../apiclient/object-cache.ts';
import type { StateFile } from '../host/state-file.ts';
import { ImagePuller, type ImagePullerOptions } from '../images/image-puller.ts';
import { PullRecords } from '../images/pull-records.ts';
import { nodeAllocatable } from '../node/plan/node-object.ts';
import { type ContainerFiles, type ContainerInputs, containerSpec } from '../pods/container-spec.ts';
import { runtimeHandlers } from '../pods/runtime-handlers.ts';
import { ServiceAccountTokens } from '../volumes/objects/service-account-tokens.ts';
import { watchedTrustBundles } from '../volumes/objects/trust-bundles.ts';
import type { NodeAdapters, ServiceParts } from './adapters.ts';

interface ImageSettings extends Pick<ImagePullerOptions, 'suggestsLoad' | 'verification' | 'nodeCredentials'> {
  /** The file that holds the `PullRecords`. */
  readonly keys?: StateFile;
}

export function processServices(
  {
    client,
    runtime,
    clock,
    random,
    logger,
  }: Pick<NodeAdapters, 'client' | 'runtime' | 'clock' | 'random'> & Partial<Pick<NodeAdapters, 'logger'>>,
  { description, events, services, pods, pulls, informers }: ServiceParts,
  files: ContainerFiles,
  images: ImageSettings = {},
) {
  const references = apiReferences(client, clock, pods);
  const runtimeHandler = runtimeHandlers(client, clock);
  const node = { references, hostIps: description.ips, allocatable: () => nodeAllocatable(description) };
  const sources = { ...node, ...files, runtimeHandler, services, memoryCapacityBytes: description.memoryBytes };
  return {
    /** The contents of volumes come from these sources. */
    sources: {
      ...node,
      tokens: new ServiceAccountTokens(client, clock, random),
      trustBundles: watchedTrustBundles(informers, clock),
    },
    puller: new ImagePuller({
      ...images,
      runtime,
      references,
      events,
      clock,
      logger,
      limits: pulls,
      keys: new PullRecords(images.keys),
    }),
    makeSpec: (inputs: ContainerInputs) => containerSpec(inputs, sources),
    runtimeHandler,
  };
}
