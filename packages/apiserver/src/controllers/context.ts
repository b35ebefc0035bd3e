import type { ExtensionClient } from '../aggregation/extension-client.ts';
import type { ExtensionServers } from '../aggregation/extension-servers.ts';
import type { MergedDiscovery } from '../aggregation/merged-discovery.ts';
import type { Registry } from '../registry/context.ts';
import type { CustomKinds } from '../registry/custom/custom-kinds.ts';
import type { KindTable } from '../resources/served-kind.ts';

export interface Aggregation {
  readonly servers: ExtensionServers;
  readonly client: ExtensionClient;
  readonly discovery: MergedDiscovery;
  readonly onDiscoveryRefused?: () => void;
}

/** The parts of an API server that its built-in controllers use. */
export interface ControllerContext {
  readonly registry: Registry;
  readonly kinds: KindTable;
  readonly customKinds: CustomKinds;
  readonly aggregation: Aggregation;
}
