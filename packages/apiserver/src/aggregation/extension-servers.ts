// The extension API servers: the APIServices that name a Service.

import { type APIService, isConditionTrue, resources, type Stored } from '@wherry/api';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { Destination } from '../proxying/outbound.ts';
import {
  DEFAULT_SERVICE_PORT,
  type ServiceEndpoints,
  serverAddresses,
  serviceEndpoints,
} from '../proxying/service-endpoints.ts';

/** The OpenAPI v3 document of a group version is at this prefix plus the group version's path. */
const OPEN_API = '/openapi/v3';

export interface ExtensionServer {
  /** `v1beta1.metrics.k8s.io` */
  readonly name: string;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly service: string;
  readonly port: number;
  /** The caBundle (PEM); undefined for the system's trust roots. */
  readonly authority: string | undefined;
  readonly skipsTlsVerify: boolean;
  readonly isAvailable: boolean;
  readonly groupPriority: number;
  readonly versionPriority: number;
  readonly object: Stored<APIService>;
}

function extensionServer(object: Stored<APIService>): ExtensionServer | undefined {
  const { metadata, spec, status } = object;
  const { service, caBundle, group = '', version = '' } = spec ?? {};
  // The core group cannot be delegated.
  if (service === undefined || group === '') {
    return undefined;
  }
  return {
    name: metadata.name,
    group,
    version,
    namespace: service.namespace ?? '',
    service: service.name ?? '',
    port: service.port ?? DEFAULT_SERVICE_PORT,
    authority: caBundle === undefined ? undefined : Buffer.from(caBundle, 'base64').toString(),
    skipsTlsVerify: spec?.insecureSkipTLSVerify === true,
    isAvailable: isConditionTrue(status?.conditions, 'Available'),
    groupPriority: spec?.groupPriorityMinimum ?? 0,
    versionPriority: spec?.versionPriority ?? 0,
    object,
  };
}

export class ExtensionServers {
  readonly #reader: ObjectReader;
  readonly #usesClusterIp: boolean;
  /** The keys are `group/version`. After a change the map is undefined until the next request. */
  #byGroupVersion: ReadonlyMap<string, ExtensionServer> | undefined;

  constructor(reader: ObjectReader, usesClusterIp = false) {
    this.#reader = reader;
    this.#usesClusterIp = usesClusterIp;
    reader.onChange(resources.apiservices, () => {
      this.#byGroupVersion = undefined;
    });
  }

  /** The server that a path belongs to; undefined for local paths. Called for every request. */
  at(path: string): ExtensionServer | undefined {
    const servers = this.#all();
    if (servers.size === 0) {
      return undefined;
    }
    const apiPath = path.startsWith(OPEN_API) ? path.slice(OPEN_API.length) : path;
    if (!apiPath.startsWith('/apis/')) {
      return undefined;
    }
    const [, , group = '', version = ''] = apiPath.split('/', 4);
    return servers.get(`${group}/${version}`);
  }

  list(): readonly ExtensionServer[] {
    return [...this.#all().values()];
  }

  #all(): ReadonlyMap<string, ExtensionServer> {
    if (this.#byGroupVersion === undefined) {
      const found = [...this.#reader.all(resources.apiservices)].flatMap((server) => extensionServer(server) ?? []);
      this.#byGroupVersion = new Map(found.map((server) => [`${server.group}/${server.version}`, server]));
    }
    return this.#byGroupVersion;
  }

  endpoints({ namespace, service }: ExtensionServer): ServiceEndpoints {
    return serviceEndpoints(this.#reader, namespace, service);
  }

  addresses(server: ExtensionServer): readonly Destination[] {
    return serverAddresses(server.port, this.endpoints(server), this.#usesClusterIp);
  }

  /** The listener is called when an APIService, or the Service or EndpointSlices behind one, changes. */
  onChange(listener: () => void): void {
    this.#reader.onChange(resources.apiservices, listener);
    const backsApiService = (namespace: string, name: string) =>
      this.list().some((server) => server.namespace === namespace && server.service === name);
    for (const resource of [resources.services, resources.endpointslices]) {
      this.#reader.onChange(resource, (event) => {
        if (this.#byGroupVersion?.size === 0) {
          return;
        }
        const { namespace, name, attributes } = event.entry;
        if (backsApiService(namespace, attributes.labels['kubernetes.io/service-name'] ?? name)) {
          listener();
        }
      });
    }
  }
}
