// Decides which objects of a user's manifests are created, and in what form.
import {
  type ApiObject,
  allContainers,
  type Container,
  controllerOf,
  type Deployment,
  objectKey,
  type PodTemplateSpec,
  type Resource,
  resources,
  type Service,
} from '@wherry/api';
import { omit, pick } from '@wherry/formats';
import { isCustomApiVersion } from '../experiments/check-names.ts';
import { labelOf } from '../steps/workload-of.ts';
import { type Assumptions, someOf } from './assumptions.ts';
import { EXIT_CODE_ANNOTATION, templateOf } from './pod-templates.ts';
import { isBudget, isService, selectingNoPod, selects } from './selection.ts';
import { standInsFor } from './stand-ins.ts';

/** The name of the Service that the lab adds, by which its requests enter. */
export const ENTRY_SERVICE = 'wherry-lab-entry';

interface LoadRequest {
  /** The namespace for objects that name none. By default it is the one that the other objects name. */
  readonly namespace?: string | undefined;
  /** The default is `local`. */
  readonly volumes?: 'zonal' | 'local';
  /** The Service that is to get requests, as `namespace/name`. */
  readonly expose?: string | undefined;
  /** Only a simulation has this function. */
  readonly whatIsNotSimulated?: ((container: Container) => string | undefined) | undefined;
}

export interface LoadPlan {
  /** The objects, in the order in which they are created. */
  readonly objects: readonly ApiObject[];
  /** A NodePort Service for the pods of the exposed one, or why there is none. */
  readonly entry: Service | string;
}

/** What a cluster makes by itself, and an export has all the same. */
const recordKinds = ['Event', 'Node', 'Lease', 'Endpoints', 'EndpointSlice', 'ControllerRevision', 'PodMetrics'];
const controlledKinds = ['Pod', 'ReplicaSet', 'Job'];
/** These kinds are of use only to an application whose own code runs. */
const kindsForCode = ['Job', 'CronJob', 'Pod', 'APIService', 'CustomResourceDefinition'];
const NO_OPERATOR =
  'No operator runs, so these custom resources are left out, and with them any pods that they stand for';
/** Webhooks could refuse the pods that serve them, so they are created last. */
export const isWebhook = ({ kind = '' }: ApiObject): boolean => kind.endsWith('WebhookConfiguration');

/** @throws Error if there is no workload */
export function planLoad(manifests: readonly ApiObject[], request: LoadRequest, notes: Assumptions): LoadPlan {
  const { whatIsNotSimulated, volumes = 'local' } = request;
  const installed = manifests.filter((object) => isWanted(object, notes));
  const namespace = request.namespace ?? releaseNamespace(installed, notes);
  const wanted = distinct(
    installed.map((object) => asServed(asNew(object, namespace), notes)),
    notes,
  );
  const scaled = withoutAutoscalers(wanted, notes);
  const templates = scaled.flatMap((object) => templateOf(object) ?? []);
  if (templates.length === 0) {
    const kinds = [...new Set(manifests.map(({ kind = '' }) => kind))];
    throw new Error(
      `the manifests have no Deployment, StatefulSet, DaemonSet or Pod that keeps running, but only: ${someOf(kinds)}`,
    );
  }

  const pretends = templates.some((template) => lackOf(template, request).length > 0);
  const entry = entryFor(scaled, request, notes);
  const serving = typeof entry === 'string' ? [] : scaled.filter((object) => selects(entry, object));
  const [lack] = serving.flatMap((object) => lackOf(templateOf(object), request));
  // A container that does run would wait in vain for those that do not.
  for (const object of pretends ? scaled : []) {
    const template = templateOf(object);
    if (template !== undefined) {
      pretend(template, lack === undefined && serving.includes(object));
    }
  }
  if (pretends) {
    const what =
      'Containers only pretend to run: they start and stop at once, pass probes after their initial delay, and admit all as webhooks. Not simulated';
    notes.add(
      what,
      ...templates
        .flatMap((template) => lackOf(template, request))
        .map((text) => text.replace(/^the image "(.*?)(@.*)?"$/, '$1')),
    );
  }

  const kept = scaled.filter((object) => whatIsNotSimulated === undefined || isOfUseWithoutCode(object, notes));
  const objects = [...standInsFor(kept, pretends, volumes, notes), ...kept].sort((a, b) => rankOf(a) - rankOf(b));
  notes.add('These select no pod of any workload', ...selectingNoPod(kept).map((each) => labelOf(each.kind, each)));
  return { objects, entry: lack === undefined ? entry : `${lack} is not simulated, so no pod answers requests` };
}

/** What the simulation lacks to run a template's containers. */
function lackOf(template: PodTemplateSpec | undefined, { whatIsNotSimulated }: LoadRequest): readonly string[] {
  return allContainers(template?.spec).flatMap((container) => whatIsNotSimulated?.(container) ?? []);
}

function rankOf(object: ApiObject): number {
  const early = ['Namespace', 'CustomResourceDefinition'].indexOf(object.kind ?? '');
  const isLate = templateOf(object) !== undefined || ['Job', 'CronJob'].includes(object.kind ?? '');
  return early === -1 ? 2 + Number(isLate) : early;
}

function isWanted(object: ApiObject, notes: Assumptions): boolean {
  const { kind = '', metadata } = object;
  const hooks = metadata?.annotations?.['helm.sh/hook'];
  if (hooks !== undefined && !/install/.test(hooks)) {
    notes.add('Left out, as Helm hooks that are no part of an installation', `${kind} ${metadata?.name}`);
    return false;
  }
  const isRemoved = /hook-succeeded/.test(metadata?.annotations?.['helm.sh/hook-delete-policy'] ?? '');
  if (hooks !== undefined && isRemoved && (templateOf(object) !== undefined || isBudget(object))) {
    notes.add('Left out, as Helm hooks that are deleted when they have run', `${kind} ${metadata?.name}`);
    return false;
  }
  // The claims get new volumes here.
  const isExportedVolume = kind === 'PersistentVolume' && metadata?.uid !== undefined;
  if (
    isExportedVolume ||
    recordKinds.includes(kind) ||
    (controlledKinds.includes(kind) && controllerOf(metadata) !== undefined)
  ) {
    notes.add('Left out, as a cluster makes them itself', kind);
    return false;
  }
  return true;
}

function isOfUseWithoutCode(object: ApiObject, notes: Assumptions): boolean {
  const { kind = '', apiVersion = '' } = object;
  if (isCustomApiVersion(apiVersion)) {
    notes.add(NO_OPERATOR, kind);
    return false;
  }
  if (kindsForCode.includes(kind) && templateOf(object) === undefined) {
    notes.add('Left out, as they matter only to code that runs', kind);
    return false;
  }
  return true;
}

function isGlobal(object: ApiObject): boolean {
  const all: readonly Resource[] = Object.values(resources);
  return all.some(({ kind, namespaced }) => kind === object.kind && !namespaced);
}

/**
 * `helm template --namespace` writes the namespace only where a template does, while `helm install` puts everything there.
 * Charts also have a few objects for `kube-system`.
 */
function releaseNamespace(objects: readonly ApiObject[], notes: Assumptions): string {
  const namespaced = objects.filter((object) => !isGlobal(object));
  const namespacesOf = (some: readonly ApiObject[]) => [
    ...new Set(some.flatMap(({ metadata }) => metadata?.namespace || [])),
  ];
  const ofWorkloads = namespacesOf(namespaced.filter(templateOf));
  const named =
    ofWorkloads.length > 0 ? ofWorkloads : namespacesOf(namespaced).filter((name) => name !== 'kube-system');
  const [namespace = 'default'] = named.length === 1 ? named : [];
  if (named.some((name) => name !== 'default')) {
    const without = namespaced.filter(({ metadata }) => !metadata?.namespace);
    const what = `Put into the namespace ${namespace}, as they name none and "namespace" is not set`;
    notes.add(what, ...without.map(({ kind, metadata }) => `${kind} ${metadata?.name}`));
  }
  return namespace;
}

/** Without a cluster Helm knows no kinds, so many charts fall back on a version that `helm install` would not choose. */
function asServed(object: ApiObject, notes: Assumptions): ApiObject {
  if (!isBudget(object) || object.apiVersion !== 'policy/v1beta1') {
    return object;
  }
  notes.add('Loaded as policy/v1, since Kubernetes does not serve policy/v1beta1', labelOf(object.kind, object));
  const { matchLabels, matchExpressions } = object.spec?.selector ?? {};
  // In the older version an empty selector selects no pod, and in the newer one all.
  const isEmpty = Object.keys({ ...matchLabels, ...matchExpressions }).length === 0;
  const spec = isEmpty ? omit(object.spec ?? {}, 'selector') : object.spec;
  return { ...object, apiVersion: 'policy/v1', spec } as ApiObject;
}

/** A copy without what another cluster has added. */
function asNew(original: ApiObject, defaultNamespace: string): ApiObject {
  const object: ApiObject & { spec?: object } = structuredClone(
    omit(original as ApiObject & { status?: unknown }, 'status'),
  );
  const { name, generateName = '', namespace, labels, annotations, uid } = object.metadata ?? {};
  const own = Object.entries(annotations ?? {}).filter(
    ([key]) => !/^(pv|volume(\.beta)?|kubectl|deployment)\.kubernetes\.io\//.test(key),
  );
  const metadata = {
    name: name ?? `${generateName}1`,
    ...(!isGlobal(object) && { namespace: namespace || defaultNamespace }),
    ...(labels && { labels }),
    annotations: Object.fromEntries(own),
  };
  const assigned = object.kind === 'Pod' && uid !== undefined ? ['nodeName', 'priority'] : [];
  const given = object.spec && omit(object.spec as Record<string, unknown>, ...assigned);
  const spec = object.kind === 'Service' ? serviceSpec(object as Service) : given;
  return { ...object, metadata, ...(spec && { spec }) };
}

/** Addresses and ports of another cluster may be taken here, or be out of range. */
function serviceSpec({ spec = {} }: Service): object {
  const rest = omit(spec, 'clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'healthCheckNodePort');
  const ports = spec.ports?.map((port) => omit(port, 'nodePort'));
  return { ...rest, ports, ...(spec.clusterIP === 'None' && { clusterIP: 'None' }) };
}

/** If two objects have the same name, the last one wins, as it does when they are applied in order. */
function distinct(objects: readonly ApiObject[], notes: Assumptions): readonly ApiObject[] {
  const byLabel = Map.groupBy(objects, (object) => labelOf(object.kind, object));
  const repeated = [...byLabel].filter(([, same]) => same.length > 1 && same[0]?.kind !== 'Namespace');
  notes.add('Given more than once, and taken from the last file', ...repeated.map(([label]) => label));
  return [...byLabel.values()].flatMap((same) => same.at(-1) ?? []);
}

/** The scaling fields of a HorizontalPodAutoscaler, and of KEDA's ScaledObject, which creates one. */
interface Scaling {
  readonly scaleTargetRef?: { readonly kind?: string; readonly name?: string };
  readonly minReplicas?: number;
  readonly minReplicaCount?: number;
}

/** Changes the replicas in place. */
function withoutAutoscalers(objects: readonly ApiObject[], notes: Assumptions): readonly ApiObject[] {
  const isAutoscaler = ({ kind }: ApiObject) => kind === 'HorizontalPodAutoscaler' || kind === 'ScaledObject';
  for (const { metadata, spec } of objects.filter(isAutoscaler) as readonly (ApiObject & { spec?: Scaling })[]) {
    const { kind = 'Deployment', name } = spec?.scaleTargetRef ?? {};
    const label = `${kind} ${metadata?.namespace}/${name}`;
    const target = objects.find((object) => labelOf(object.kind, object) === label) as Deployment | undefined;
    if (target?.spec) {
      Object.assign(target.spec, { replicas: spec?.minReplicas || spec?.minReplicaCount || 1 });
      notes.add("Fixed at their autoscaler's minReplicas, as without load", label);
    }
  }
  return objects.filter((object) => !isAutoscaler(object));
}

/** The annotations of hollow nodes take the place of a container's program. */
function pretend(template: PodTemplateSpec, isOnlyInit: boolean): void {
  const init = template.spec?.initContainers?.map(({ name }) => `${EXIT_CODE_ANNOTATION}.${name}`) ?? [];
  const entries = [...init, ...(isOnlyInit ? [] : [EXIT_CODE_ANNOTATION])].map((key) => [key, '0']);
  const annotations = { ...Object.fromEntries(entries), ...template.metadata?.annotations };
  Object.assign(template, { metadata: { ...template.metadata, annotations } });
}

/** A Service of its own leaves the user's as it is, which may be headless or have a local traffic policy. */
function entryFor(objects: readonly ApiObject[], request: LoadRequest, notes: Assumptions): LoadPlan['entry'] {
  const { expose = '' } = request;
  const all = objects.filter(isService);
  const services = all.filter((each) => each.spec?.ports?.length && objects.some((object) => selects(each, object)));
  const [, name] = expose.split('/');
  const named =
    services.find((each) => objectKey(each) === expose) ?? services.find((each) => each.metadata?.name === name);
  const service = named ?? (services.length === 1 && expose !== '' ? services[0] : undefined);
  if (service === undefined) {
    const templates = objects.flatMap((object) => templateOf(object) ?? []);
    if (templates.every((template) => lackOf(template, request).length > 0)) {
      return 'the images are not simulated, so no pod answers requests';
    }
    const names = services.map(({ metadata }) => metadata?.name ?? '');
    return services.length === 0
      ? 'no Service has pods'
      : `no Service is chosen for requests: there are ${someOf(names)}`;
  }
  const answers = objects.every(
    (object) => !selects(service, object) || lackOf(templateOf(object), request).length === 0,
  );
  if (named === undefined && answers) {
    notes.add('Requests are for the only Service', objectKey(service));
  }
  const { selector, ports = [] } = service.spec ?? {};
  const spec = { type: 'NodePort', selector, ports: ports.slice(0, 1).map((port) => pick(port, 'port', 'targetPort')) };
  const metadata = { name: ENTRY_SERVICE, namespace: service.metadata?.namespace };
  return { apiVersion: 'v1', kind: 'Service', metadata, spec } as Service;
}
