// Which APIs other servers answer, by the APIServices that name a Service.

import { type APIService, resources } from '@wherry/api';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { ServiceFacts } from '../proxying/service-endpoints.ts';
import { defaultServicePort, serviceFacts } from '../proxying/service-endpoints.ts';

/** Below it are the documents of groups and versions, under the paths of these. */
const OPEN_API = '/openapi/v3';

export interface ExtensionServer {
  /** `v1beta1.metrics.k8s.io` */
  readonly name: string;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly service: string;
  readonly port: number;
  /** PEM; undefined: the authorities that everybody trusts. */
  readonly authority: string | undefined;
  readonly isUnchecked: boolean;
  readonly isAvailable: boolean;
  readonly groupPriority: number;
  readonly versionPriority: number;
  /** What all this was read from. */
  readonly object: APIService;
}

function extensionServer(object: APIService): ExtensionServer | undefined {
  const { metadata, spec, status } = object;
  const { service, caBundle, group = '', version = '' } = spec ?? {};
  // The core group is always ours: without it there is nothing to extend.
  if (service === undefined || group === '') return undefined;
  return {
    name: metadata?.name ?? '',
    group,
    version,
    namespace: service.namespace ?? '',
    service: service.name ?? '',
    port: service.port ?? defaultServicePort,
    authority: caBundle === undefined ? undefined : Buffer.from(caBundle, 'base64').toString(),
    isUnchecked: spec?.insecureSkipTLSVerify === true,
    isAvailable: status?.conditions?.some(({ type, status: is }) => type === 'Available' && is === 'True') === true,
    groupPriority: spec?.groupPriorityMinimum ?? 0,
    versionPriority: spec?.versionPriority ?? 0,
    object,
  };
}

export class ExtensionServers {
  readonly #reader: ObjectReader;
  /** By `group/version`; undefined after a change. */
  #known: ReadonlyMap<string, ExtensionServer> | undefined;

  constructor(reader: ObjectReader) {
    this.#reader = reader;
    reader.onChange(resources.apiservices, () => {
      this.#known = undefined;
    });
  }

  /** Whose request this is; undefined for what this server answers itself. Asked for every request. */
  at(path: string): ExtensionServer | undefined {
    const known = this.#all();
    if (known.size === 0) return undefined;
    const about = path.startsWith(OPEN_API) ? path.slice(OPEN_API.length) : path;
    if (!about.startsWith('/apis/')) return undefined;
    const [, , group = '', version = ''] = about.split('/', 4);
    return known.get(`${group}/${version}`);
  }

  list(): readonly ExtensionServer[] {
    return [...this.#all().values()];
  }

  #all(): ReadonlyMap<string, ExtensionServer> {
    if (this.#known === undefined) {
      const found = [...this.#reader.all(resources.apiservices)].flatMap((one) => extensionServer(one) ?? []);
      this.#known = new Map(found.map((one) => [`${one.group}/${one.version}`, one]));
    }
    return this.#known;
  }

  facts({ namespace, service }: ExtensionServer): ServiceFacts {
    return serviceFacts(this.#reader, namespace, service);
  }

  /** Calls back when something changed that decides whether one of them can be reached. */
  onChange(listener: () => void): void {
    this.#reader.onChange(resources.apiservices, listener);
    const isTheirs = (namespace: string, name: string) =>
      this.list().some((one) => one.namespace === namespace && one.service === name);
    for (const resource of [resources.services, resources.endpointslices]) {
      this.#reader.onChange(resource, (event) => {
        if (this.#known?.size === 0) return;
        const { namespace, name, attributes } = event.entry;
        if (isTheirs(namespace, attributes.labels['kubernetes.io/service-name'] ?? name)) listener();
      });
    }
  }
}
