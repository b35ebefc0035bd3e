import { type ClusterLayout, unlessDamaged } from '@wherry/clusters/home';
import { parseCidr } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { Ajv, type JSONSchemaType } from 'ajv';
import { type ClusterConfig, type DnsPorts, HOLLOW_NODES_MAX, NODES_MAX, type Ports, REPLICAS_MAX } from './config.ts';
import { optionalAddons } from './disabled-addons.ts';
import type { ExternalEtcd } from './external-etcd.ts';
import type { Subnet } from './ranges/subnet.ts';
import { readConfig } from './stored-config.ts';

const port = { type: 'integer', minimum: 1, maximum: 65_535 } as const;

const replicas = { type: 'integer', minimum: 1, maximum: REPLICAS_MAX } as const;
const portList = { type: 'array', items: port, minItems: 1 } as const;

const ports: JSONSchemaType<
  Omit<Ports, 'moreDns' | 'hollowProcess' | 'verticalPodAutoscaler' | 'published'> & {
    published?: { port: number; target: number; health: number }[];
    moreDns?: DnsPorts[];
    hollowProcess?: number;
    verticalPodAutoscaler?: number;
  }
> = {
  type: 'object',
  properties: {
    apiserver: port,
    balanced: port,
    balancerHealth: port,
    stores: {
      type: 'array',
      minItems: 1,
      items: {
        type: 'object',
        properties: { client: port, peer: port, metrics: port },
        required: ['client', 'peer', 'metrics'],
      },
    },
    schedulers: portList,
    controllerManagers: portList,
    dns: port,
    dnsHealth: port,
    moreDns: {
      type: 'array',
      nullable: true,
      items: { type: 'object', properties: { port, health: port }, required: ['port', 'health'] },
    },
    metricsServer: port,
    localPath: port,
    ingress: {
      type: 'object',
      properties: { http: port, https: port, health: port },
      required: ['http', 'https', 'health'],
    },
    verticalPodAutoscaler: { ...port, nullable: true },
    hollowNodes: port,
    hollowProcess: { ...port, nullable: true },
    published: {
      type: 'array',
      nullable: true,
      items: {
        type: 'object',
        properties: { port, target: port, health: port },
        required: ['port', 'target', 'health'],
      },
    },
  },
  required: [
    'apiserver',
    'balanced',
    'balancerHealth',
    'stores',
    'schedulers',
    'controllerManagers',
    'dns',
    'dnsHealth',
    'metricsServer',
    'localPath',
    'ingress',
    'hollowNodes',
  ],
};

const cidr = { type: 'string', format: 'cidr' } as const;

const subnet = {
  type: 'object',
  nullable: true,
  properties: { cidr, gateway: { type: 'string' } },
  required: ['cidr', 'gateway'],
} as const;

const schema: JSONSchemaType<
  Omit<ClusterConfig, 'subnet' | 'etcd' | 'ipv6' | 'official' | 'failures' | 'mitigations'> & {
    failures?: string;
    mitigations?: string[];
    official?: Record<string, { path: string; version: string }>;
    subnet?: Subnet;
    etcd?: ExternalEtcd;
    ipv6?: { clusterCidr: string; serviceCidr?: string; subnet?: Subnet };
  }
> = {
  type: 'object',
  properties: {
    name: { type: 'string', minLength: 1 },
    stores: { type: 'integer', enum: [1, 3, 5, 7] },
    storeMembers: { type: 'array', items: { type: 'string' }, nullable: true },
    etcd: {
      type: 'object',
      nullable: true,
      properties: {
        servers: { type: 'array', items: { type: 'string' }, minItems: 1 },
        prefix: { type: 'string', nullable: true },
        cafile: { type: 'string', nullable: true },
        certfile: { type: 'string', nullable: true },
        keyfile: { type: 'string', nullable: true },
      },
      required: ['servers'],
    },
    apiservers: replicas,
    schedulers: { ...replicas, minimum: 0 },
    controllerManagers: { ...replicas, minimum: 0 },
    dns: { ...replicas, nullable: true },
    nodes: { type: 'integer', minimum: 0, maximum: NODES_MAX },
    runtime: { type: 'string', enum: ['docker', 'containerd', 'hollow'] },
    hollowNodes: { type: 'integer', minimum: 1, maximum: HOLLOW_NODES_MAX, nullable: true },
    storeQuotaBytes: { type: 'integer', minimum: 1, nullable: true },
    clusterCidr: { ...cidr, nullable: true },
    serviceCidr: { ...cidr, nullable: true },
    hollowReason: { type: 'string', nullable: true },
    profile: { type: 'string', enum: ['upstream', 'fast'] },
    secretsEncryption: { type: 'boolean', nullable: true },
    controllerAccounts: { type: 'boolean' },
    faultInjection: { type: 'boolean', nullable: true },
    failures: { type: 'string', enum: ['upstream', 'mitigated'], nullable: true },
    mitigations: { type: 'array', items: { type: 'string' }, nullable: true },
    bugs: { type: 'array', items: { type: 'string' }, nullable: true },
    official: {
      type: 'object',
      nullable: true,
      additionalProperties: {
        type: 'object',
        properties: { path: { type: 'string' }, version: { type: 'string' } },
        required: ['path', 'version'],
      },
      required: [],
    },
    disabled: { type: 'array', items: { type: 'string', enum: optionalAddons }, nullable: true },
    verticalPodAutoscaler: { type: 'boolean', nullable: true },
    extraFlags: {
      type: 'object',
      nullable: true,
      additionalProperties: { type: 'object', additionalProperties: { type: 'string' }, required: [] },
      required: [],
    },
    mounts: {
      type: 'array',
      nullable: true,
      items: {
        type: 'object',
        properties: { folder: { type: 'string' }, path: { type: 'string' } },
        required: ['folder', 'path'],
      },
    },
    bindAddress: { type: 'string', nullable: true },
    tlsSans: { type: 'array', items: { type: 'string' }, nullable: true },
    ports,
    subnet,
    ipv6: {
      type: 'object',
      nullable: true,
      properties: { clusterCidr: cidr, serviceCidr: { ...cidr, nullable: true }, subnet },
      required: ['clusterCidr'],
    },
  },
  required: [
    'name',
    'stores',
    'apiservers',
    'schedulers',
    'controllerManagers',
    'nodes',
    'runtime',
    'profile',
    'controllerAccounts',
    'ports',
  ],
};

/**
 * Reads cluster.json and validates it, so that no cluster is started from a damaged file.
 * @returns undefined if neither it nor its copy can be read as a configuration
 * @throws Failure that lists every error in the file
 */
export function readCheckedConfig(layout: ClusterLayout): ClusterConfig | undefined {
  const config: unknown = unlessDamaged(() => readConfig(layout));
  if (config === undefined) {
    return undefined;
  }
  const ajv = new Ajv({ allErrors: true, formats: { cidr: (text) => parseCidr(text) !== undefined } });
  if (ajv.validate(schema, config)) {
    return config as ClusterConfig;
  }
  const errors = ajv.errorsText(ajv.errors, { dataVar: 'cluster', separator: '; ' });
  throw new Failure(
    `${layout.config} is damaged: ${errors}. Repair it, or delete it: ${hintFor(layout, 'up')} then writes it anew and keeps the cluster's data`,
  );
}
