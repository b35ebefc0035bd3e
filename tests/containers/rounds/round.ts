// One round makes objects, kinds and nodes, uses them, and deletes them. No name, key or label value is used twice.
import { type ApiObject, isNotFound, type Resource, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { expect } from 'vitest';
import { eventually } from '../../harness/eventually.ts';

const CONFIG_MAPS = 10;
const KEYS = 2_000;
const KINDS = 5;
const NODES = 30;
/** Of webhooks, and of policies. */
const HOOKS = 3;

const times = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);

export class Round {
  readonly #client: ApiClient;
  /** Of its namespace. It is a part of all its other names. */
  readonly #name: string;
  readonly #made: { readonly resource: Resource; readonly name: string }[] = [];

  constructor(client: ApiClient, number: number) {
    this.#client = client;
    this.#name = `round-${number}`;
  }

  /** @param ingressUrl where the ingress controller listens */
  async play(ingressUrl: string): Promise<void> {
    await this.#create(resources.namespaces, this.#name, { metadata: { labels: { round: this.#name } } });
    await eventually('its account', () => this.#client.get(resources.serviceaccounts, 'default', this.#scope));
    await this.#makeAdmission();
    await this.#makeConfigMaps();
    await this.#makeKinds();
    await this.#makeNodes();
    await this.#makeApplication(ingressUrl);
    await this.#deleteAll();
  }

  get #scope() {
    return { namespace: this.#name };
  }

  async #create(resource: Resource, name: string, { metadata, ...rest }: ApiObject & Record<string, unknown>) {
    await this.#client.create(
      resource,
      { ...rest, metadata: { ...metadata, name } },
      resource.namespaced ? this.#scope : {},
    );
    if (!resource.namespaced) {
      this.#made.push({ resource, name });
    }
  }

  async #makeAdmission(): Promise<void> {
    const namespaceSelector = { matchLabels: { round: this.#name } };
    const rules = [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['CREATE'] }];
    for (const index of times(HOOKS)) {
      const name = `hook-${index}.${this.#name}.example.com`;
      const clientConfig = { service: { ...this.#scope, name: 'absent' } };
      const fixed = {
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        failurePolicy: 'Ignore',
        timeoutSeconds: 1,
      };
      const matchConditions = [{ name: 'small', expression: "object.metadata.name == 'admitted'" }];
      const webhooks = [{ name, namespaceSelector, rules, clientConfig, matchConditions, ...fixed }];
      await this.#create(resources.validatingwebhookconfigurations, name, { webhooks });
      const validations = [{ expression: "object.metadata.name != 'admitted'" }];
      const matchConstraints = { namespaceSelector, resourceRules: rules };
      await this.#create(resources.validatingadmissionpolicies, name, { spec: { matchConstraints, validations } });
      const binding = { policyName: name, validationActions: ['Audit'] };
      await this.#create(resources.validatingadmissionpolicybindings, name, { spec: binding });
    }
    await this.#create(resources.configmaps, 'admitted', {});
  }

  async #makeConfigMaps(): Promise<void> {
    for (const index of times(CONFIG_MAPS)) {
      const name = `files-${index}`;
      const keys = times(KEYS).map((key) => `${this.#name}-${index}-${key}-`.padEnd(100, 'x'));
      await this.#create(resources.configmaps, name, { data: Object.fromEntries(keys.map((key) => [key, ''])) });
      const change = { metadata: { name }, data: { [keys[0] ?? '']: 'changed' } };
      await this.#client.apply(resources.configmaps, change, { ...this.#scope, fieldManager: 'other', force: true });
    }
  }

  async #makeKinds(): Promise<void> {
    for (const index of times(KINDS)) {
      const group = `kind-${index}.${this.#name}.example.com`;
      const x = { type: 'string', 'x-kubernetes-validations': [{ rule: `self != '${group}'` }] };
      const schema = {
        openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties: { x } } } },
      };
      const versions = [{ name: 'v1', served: true, storage: true, schema }];
      const spec = { group, scope: 'Namespaced', names: { plural: 'things', kind: 'Thing' }, versions };
      await this.#create(resources.customresourcedefinitions, `things.${group}`, { spec });
      const things = { ...resources.configmaps, group, resource: 'things', kind: 'Thing' };
      await eventually('the kind is served', () => this.#client.list(things, this.#scope));
      await this.#create(things, 'one', { apiVersion: `${group}/v1`, kind: 'Thing', spec: { x: 'y' } });
    }
  }

  /** Nodes without kubelets, each with a pod. */
  async #makeNodes(): Promise<void> {
    const topologyKey = `example.com/${this.#name}`;
    const zone = 'topology.kubernetes.io/zone';
    const capacity = { cpu: '1', memory: '1Gi', pods: '10' };
    for (const index of times(NODES)) {
      const name = `${this.#name}-${index}`;
      const labels = { round: this.#name, [topologyKey]: name, [zone]: name, 'kubernetes.io/hostname': name };
      const spec = { taints: [{ key: 'round', effect: 'NoSchedule' }] };
      await this.#create(resources.nodes, name, {
        metadata: { labels },
        spec,
        status: { capacity, allocatable: capacity },
      });
    }
    const labels = { round: this.#name };
    const spread = { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels: labels } };
    const spec = {
      containers: [{ name: 'main', image: `${this.#name}:1` }],
      nodeSelector: labels,
      tolerations: [{ operator: 'Exists' }],
      terminationGracePeriodSeconds: 0,
      topologySpreadConstraints: [topologyKey, zone].map((key) => ({ ...spread, topologyKey: key })),
    };
    for (const index of times(NODES)) {
      await this.#create(resources.pods, `placed-${index}`, { metadata: { labels }, spec });
    }
    await eventually('the pods are bound', async () => {
      const { items } = await this.#client.list(resources.pods, this.#scope);
      expect(items.filter((pod) => pod.spec?.nodeName === undefined)).toEqual([]);
    });
  }

  /** A pod on the real node, with the ConfigMaps in its environment, behind a Service and an Ingress. */
  async #makeApplication(ingressUrl: string): Promise<void> {
    const labels = { app: 'web' };
    const env = times(CONFIG_MAPS).map((index) => ({
      name: `VALUE_${index}`,
      valueFrom: { configMapKeyRef: { name: `files-${index}`, key: 'absent', optional: true } },
    }));
    const volumeMounts = [{ name: 'data', mountPath: '/data' }];
    const containers = [{ name: 'main', image: 'wherry/echo:1', env, volumeMounts }];
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    const template = { metadata: { labels }, spec: { containers, volumes, terminationGracePeriodSeconds: 0 } };
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
    await this.#create(resources.persistentvolumeclaims, 'data', { spec: claim });
    await this.#create(resources.deployments, 'web', { spec: { selector: { matchLabels: labels }, template } });
    await this.#create(resources.services, 'web', { spec: { selector: labels, ports: [{ port: 8080 }] } });
    const backend = { service: { name: 'web', port: { number: 8080 } } };
    const paths = [{ path: `/${this.#name}`, pathType: 'Prefix', backend }];
    await this.#create(resources.ingresses, 'web', { spec: { rules: [{ http: { paths } }] } });
    await eventually('the pod answers through the Ingress', async () => {
      const response = await fetch(`${ingressUrl}/${this.#name}`);
      expect(response.status, await response.text()).toBe(200);
    });
  }

  async #deleteAll(): Promise<void> {
    for (const { resource, name } of this.#made) {
      await this.#client.delete(resource, name);
    }
    for (const { resource, name } of this.#made) {
      await eventually(`${name} is gone`, () => expect(this.#client.get(resource, name)).rejects.toSatisfy(isNotFound));
    }
  }
}
