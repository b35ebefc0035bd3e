import {
  type ApiObject,
  type ClusterRole,
  type ClusterRoleBinding,
  type ConfigMap,
  type IPAddress,
  isInvalid,
  resources,
  type Service,
  type ServiceCIDR,
} from '@wherry/api';
import type { FrontProxy } from '@wherry/client';
import { type Json, jsonEqual, omit, pick } from '@wherry/formats';
import { bootstrapPolicy, systemPriorityClasses } from '@wherry/kinds';
import { flowControlSteps } from '../controllers/flowcontrol-controller.ts';
import { changeExisting, changeIfPresent, createIfMissing, createOrChange } from '../controllers/loopback-writes.ts';
import { warnOfOtherServiceCidr } from '../controllers/range-warnings.ts';
import type { SystemObjects } from '../controllers/system-objects.ts';
import { addressAt, parseServiceRanges } from '../registry/allocation/ip-range.ts';
import { forEachConcurrently } from '../registry/concurrently.ts';
import type { BootstrapHook } from '../startup/post-start-hooks.ts';
import { HOOK_DEADLINE, HOOK_POLL } from '../startup/waits.ts';
import type { Apiserver } from './assemble.ts';
import { extensionAuthentication, kubernetesService, serviceCidr, systemNamespaces } from './bootstrap-objects.ts';
import { isProtected, reconciledBinding, reconciledRole } from './rbac-reconciliation.ts';

export interface BootstrapOptions {
  /** Further paths that the role `system:monitoring` may read. */
  readonly monitoredPaths?: readonly string[] | undefined;
  readonly serviceRange: string;
  readonly securePort: number;
  /** The node port of the Service default/kubernetes. */
  readonly nodePort?: number;
  /** The client CA as PEM. It may change. */
  readonly clientAuthority: string;
  /** Undefined without --requestheader-client-ca-file. */
  readonly frontProxy: FrontProxy | undefined;
  /** As upstream, controllers then have no rights without their accounts. */
  readonly hasOnlyUpstreamBindings?: boolean | undefined;
}

const RBAC = 'rbac.authorization.k8s.io';

type Step = () => Promise<unknown>;
const runSteps = (steps: readonly Step[]): Promise<void> => forEachConcurrently(steps, (step) => step());

const TIMED_OUT = 'timed out waiting for the condition';

/**
 * The hooks that create or reconcile the objects that every cluster needs. They are safe on every start, and on several
 * servers at once.
 */
export function bootstrapHooks(
  server: Apiserver,
  options: BootstrapOptions,
): { readonly first: BootstrapHook; readonly others: readonly BootstrapHook[] } {
  const { registry, kinds } = server;
  const createAll = (group: string, resource: string, objects: readonly ApiObject[]): Promise<void> =>
    runSteps(objects.map((object) => () => createIfMissing(registry, kinds, group, resource, object)));
  const ranges = parseServiceRanges(options.serviceRange);
  const first: BootstrapHook = {
    name: 'start-system-namespaces-controller',
    retryMs: 60_000,
    run: () => createAll('', 'namespaces', systemNamespaces),
  };
  const others: BootstrapHook[] = [
    {
      name: 'rbac/bootstrap-roles',
      retryMs: HOOK_POLL.ms,
      pausesFirst: true,
      deadline: { ms: HOOK_DEADLINE.ms, error: `unable to initialize roles: ${TIMED_OUT}` },
      run: () => runSteps(rbacSteps(server, options)),
    },
    {
      name: 'scheduling/bootstrap-system-priority-classes',
      retryMs: HOOK_POLL.ms,
      pausesFirst: true,
      deadline: { ms: HOOK_DEADLINE.ms, error: `unable to add default system priority classes: ${TIMED_OUT}` },
      run: () => createAll('scheduling.k8s.io', 'priorityclasses', systemPriorityClasses),
    },
    {
      name: 'priority-and-fairness-config-producer',
      retryMs: HOOK_POLL.ms,
      deadline: { ms: 300_000, error: `unable to initialize APF bootstrap configuration: ${TIMED_OUT}` },
      run: () => runSteps(flowControlSteps(server)),
    },
    {
      name: 'bootstrap-controller',
      retryMs: 10_000,
      run: () =>
        runSteps([
          () => ensureService(server, kubernetesService(addressAt(ranges[0], 1), options.securePort, options.nodePort)),
          () => ensureServiceCidr(server, serviceCidr(ranges.map(({ cidr }) => cidr))),
        ]),
    },
    {
      name: 'start-cluster-authentication-info-controller',
      retryMs: 60_000,
      run: () => ensureAuthenticationConfigMap(server, options),
    },
  ];
  return { first, others };
}

/** The objects of the post-start hooks that a running server creates again. */
export function systemObjects(options: BootstrapOptions): readonly SystemObjects[] {
  const ranges = parseServiceRanges(options.serviceRange);
  const service = kubernetesService(addressAt(ranges[0], 1), options.securePort, options.nodePort);
  const range = serviceCidr(ranges.map(({ cidr }) => cidr));
  const authentication = () => [extensionAuthentication(options.clientAuthority, options.frontProxy)];
  return [
    { resource: resources.namespaces, objects: () => systemNamespaces, everyMs: 60_000 },
    { resource: resources.services, objects: () => [service], everyMs: 10_000 },
    { resource: resources.servicecidrs, objects: () => [range], everyMs: 10_000 },
    { resource: resources.configmaps, objects: authentication, everyMs: 60_000, isWatched: true },
  ];
}

function rbacSteps(server: Apiserver, options: BootstrapOptions): readonly Step[] {
  const { hasOnlyUpstreamBindings, monitoredPaths = [] } = options;
  const monitoring = monitoredPaths.map((path) => ({ verbs: ['get'], nonResourceURLs: [path] }));
  const clusterRoles = bootstrapPolicy.clusterRoles.map((role) =>
    role.metadata?.name === 'system:monitoring' ? { ...role, rules: [...(role.rules ?? []), ...monitoring] } : role,
  );
  const bindings = bootstrapPolicy.clusterRoleBindings.filter(
    (binding) => !(hasOnlyUpstreamBindings && lendsControllerRole(binding)),
  );
  return [
    ...clusterRoles.map((role) => () => reconcileRole(server, 'clusterroles', role)),
    ...bindings.map((binding) => () => reconcileClusterBinding(server, binding)),
    ...bootstrapPolicy.roles.map((role) => () => reconcileRole(server, 'roles', role)),
    ...bootstrapPolicy.roleBindings.map((binding) => () => reconcileBinding(server, 'rolebindings', binding)),
  ];
}

/**
 * `system:public-info-viewer` was split off `system:discovery`, and begins as its copy. So where an administrator has
 * protected that one and deleted this one, anonymous users get no rights back.
 */
async function reconcileClusterBinding(server: Apiserver, desired: ClusterRoleBinding): Promise<void> {
  const { registry, kinds } = server;
  const name = desired.metadata?.name;
  if (name === 'system:public-info-viewer') {
    const source = registry.reader.read(resources.clusterrolebindings, '', 'system:discovery');
    if (source !== undefined && isProtected(source)) {
      const metadata = { name, ...pick(source.metadata, 'labels', 'annotations') };
      const copy: ClusterRoleBinding = { ...desired, metadata, subjects: source.subjects ?? [] };
      await createIfMissing(registry, kinds, RBAC, 'clusterrolebindings', copy);
    }
  }
  await reconcileBinding(server, 'clusterrolebindings', desired);
}

/** Whether it gives a controller's role to the manager's own user. */
function lendsControllerRole({ roleRef, subjects = [] }: ClusterRoleBinding): boolean {
  return roleRef?.name?.startsWith('system:controller:') === true && subjects.some(({ kind }) => kind === 'User');
}

const reconcileRole = ({ registry, kinds }: Apiserver, resource: string, desired: ClusterRole): Promise<void> =>
  createOrChange(registry, kinds, RBAC, resource, desired, (existing) => reconciledRole(existing, desired));

const reconcileBinding = (
  { registry, kinds }: Apiserver,
  resource: string,
  desired: ClusterRoleBinding,
): Promise<void> =>
  createOrChange(registry, kinds, RBAC, resource, desired, (existing) =>
    reconciledBinding(existing as ClusterRoleBinding, desired),
  );

/** How long another server may take between allocating the Service's IP and creating the Service. */
const OTHER_SERVER_MS_MAX = 2_000;
const RETRY_MS = 20;

/**
 * Retries Invalid for a while: a server that starts at the same time may hold the IP without having written the
 * Service. After that the IP has leaked, through a crash or a write that timed out. It is released for the next attempt,
 * because the regular repair starts only after the bootstrap.
 */
async function createService(server: Apiserver, desired: Service): Promise<boolean> {
  const { registry, kinds } = server;
  const { clock } = registry;
  const endMs = clock.monotonicMs() + OTHER_SERVER_MS_MAX;
  for (;;) {
    try {
      return await createIfMissing(registry, kinds, '', 'services', desired);
    } catch (error) {
      if (!isInvalid(error)) {
        throw error;
      }
      if (clock.monotonicMs() >= endMs) {
        await releaseOwnAddress(server, desired);
        throw error;
      }
      await clock.sleep(RETRY_MS);
    }
  }
}

function releaseOwnAddress(server: Apiserver, { metadata, spec }: Service): Promise<void> {
  return changeIfPresent<IPAddress>(server, resources.ipaddresses, spec?.clusterIP ?? '', (address) => {
    const { namespace, name } = address.spec?.parentRef ?? {};
    return namespace === metadata?.namespace && name === metadata?.name ? 'remove' : undefined;
  });
}

/**
 * Creates default/kubernetes, or updates its target port if the API servers have moved to another one. As upstream, it
 * keeps its type and its node port until it is deleted.
 */
async function ensureService(server: Apiserver, desired: Service): Promise<void> {
  const { registry, kinds } = server;
  if (await createService(server, desired)) {
    return;
  }
  const { namespace = '', name = '' } = desired.metadata ?? {};
  await changeExisting(registry, kinds, '', 'services', namespace, name, (object) => {
    const { spec, ...rest } = object as Service;
    const nodePort = spec?.ports?.[0]?.nodePort;
    const ports = desired.spec?.ports?.map((port) => ({ ...omit(port, 'nodePort'), ...(nodePort && { nodePort }) }));
    const same = jsonEqual(spec?.ports as unknown as Json, ports as unknown as Json);
    return same ? undefined : ({ ...rest, spec: { ...spec, ports } } as ApiObject);
  });
}

/** Creates the default ServiceCIDR, or adds the second IP family to it. */
function ensureServiceCidr(server: Apiserver, desired: ServiceCIDR): Promise<void> {
  const { registry, kinds } = server;
  const cidrs = desired.spec?.cidrs ?? [];
  const stored = registry.reader.read(resources.servicecidrs, '', 'kubernetes');
  if (stored !== undefined && stored.spec?.cidrs?.join() !== cidrs[0]) {
    return warnOfOtherServiceCidr(server, stored, cidrs);
  }
  return createOrChange(registry, kinds, 'networking.k8s.io', 'servicecidrs', desired, (existing) => {
    const [first, ...others] = (existing as ServiceCIDR).spec?.cidrs ?? [];
    const lacksSecond = cidrs.length === 2 && others.length === 0 && first === cidrs[0];
    return lacksSecond ? ({ ...existing, spec: { cidrs } } as ApiObject) : undefined;
  });
}

export function ensureAuthenticationConfigMap(
  { registry, kinds }: Apiserver,
  { clientAuthority, frontProxy }: Pick<BootstrapOptions, 'clientAuthority' | 'frontProxy'>,
): Promise<void> {
  const desired = extensionAuthentication(clientAuthority, frontProxy);
  return createOrChange(registry, kinds, '', 'configmaps', desired, (object) => {
    const existing = object as ConfigMap;
    const data = { ...existing.data, ...desired.data };
    const isSame = jsonEqual(existing.data as unknown as Json, data as unknown as Json);
    return isSame ? undefined : ({ ...existing, data } as ApiObject);
  });
}
