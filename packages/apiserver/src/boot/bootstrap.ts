import {
  type ApiObject,
  type ClusterRole,
  type ClusterRoleBinding,
  type ConfigMap,
  isInvalid,
  type Service,
  type ServiceCIDR,
} from '@wherry/api';
import { type Json, jsonEqual } from '@wherry/formats';
import { bootstrapPolicy, systemPriorityClasses } from '@wherry/kinds';
import { flowControlSteps } from '../controllers/flowcontrol-controller.ts';
import { changeExisting, createIfMissing, createOrChange } from '../controllers/loopback-writes.ts';
import { addressAt, parseServiceRanges } from '../registry/allocation/ip-range.ts';
import type { Apiserver } from './assemble.ts';
import {
  extensionAuthentication,
  type FrontProxy,
  kubernetesService,
  serviceCidr,
  systemNamespaces,
} from './bootstrap-objects.ts';
import { reconciledBinding, reconciledRole } from './rbac-reconciliation.ts';

export interface BootstrapOptions {
  readonly serviceRange: string;
  readonly securePort: number;
  /** PEM. */
  readonly clientAuthority: string;
  /** undefined: this server does not speak for its callers elsewhere. */
  readonly frontProxy: FrontProxy | undefined;
  readonly authorizationModes: readonly string[];
}

/** Writes under way at a time while the policy is laid down. */
const WORKERS = 16;
const RBAC = 'rbac.authorization.k8s.io';

type Step = () => Promise<unknown>;

/** What a cluster has before anyone asks for anything. Safe to run on every start, and on several servers at once. */
export async function bootstrap(server: Apiserver, options: BootstrapOptions): Promise<void> {
  const { registry, kinds } = server;
  const create =
    (group: string, resource: string, object: ApiObject): Step =>
    () =>
      createIfMissing(registry, kinds, group, resource, object);
  await all(systemNamespaces.map((namespace) => create('', 'namespaces', namespace)));
  const ranges = parseServiceRanges(options.serviceRange);
  await all([
    ...policy(server, options.authorizationModes),
    ...flowControlSteps(server),
    ...systemPriorityClasses.map((item) => create('scheduling.k8s.io', 'priorityclasses', item)),
    () => publishService(server, kubernetesService(addressAt(ranges[0], 1), options.securePort)),
    () => publishServiceCidr(server, serviceCidr(ranges.map(({ cidr }) => cidr))),
    () => publishAuthorities(server, options),
  ]);
}

function policy(server: Apiserver, modes: readonly string[]): readonly Step[] {
  const extra = modes.includes('Node') ? [] : bootstrapPolicy.withoutNodeAuthorizer;
  return [
    ...bootstrapPolicy.clusterRoles.map((role) => () => reconcileRole(server, 'clusterroles', role)),
    ...[...bootstrapPolicy.clusterRoleBindings, ...extra].map(
      (binding) => () => reconcileBinding(server, 'clusterrolebindings', binding),
    ),
    ...bootstrapPolicy.roles.map((role) => () => reconcileRole(server, 'roles', role)),
    ...bootstrapPolicy.roleBindings.map((binding) => () => reconcileBinding(server, 'rolebindings', binding)),
  ];
}

const reconcileRole = ({ registry, kinds }: Apiserver, resource: string, wanted: ClusterRole): Promise<void> =>
  createOrChange(registry, kinds, RBAC, resource, wanted, (present) => reconciledRole(present, wanted));

const reconcileBinding = (
  { registry, kinds }: Apiserver,
  resource: string,
  wanted: ClusterRoleBinding,
): Promise<void> =>
  createOrChange(registry, kinds, RBAC, resource, wanted, (present) =>
    reconciledBinding(present as ClusterRoleBinding, wanted),
  );

/** How long another server may take between the address of the Service and the Service itself. */
const OTHER_SERVER_MS_MAX = 2_000;
const LOOK_MS = 20;

/** A server that starts at the same moment takes the address first and writes the Service then: that is no conflict. */
async function createService({ registry, kinds }: Apiserver, wanted: Service): Promise<boolean> {
  const { clock } = registry;
  const endMs = clock.monotonicMs() + OTHER_SERVER_MS_MAX;
  for (;;) {
    try {
      return await createIfMissing(registry, kinds, '', 'services', wanted);
    } catch (error) {
      if (!isInvalid(error) || clock.monotonicMs() >= endMs) {
        throw error;
      }
      await clock.sleep(LOOK_MS);
    }
  }
}

/** A cluster whose API servers moved to another port must not keep the Service that names the old one. */
async function publishService(server: Apiserver, wanted: Service): Promise<void> {
  const { registry, kinds } = server;
  if (await createService(server, wanted)) {
    return;
  }
  const { namespace = '', name = '' } = wanted.metadata ?? {};
  await changeExisting(registry, kinds, '', 'services', namespace, name, (object) => {
    const { spec, ...rest } = object as Service;
    const same = jsonEqual(spec?.ports as unknown as Json, wanted.spec?.ports as unknown as Json);
    return same ? undefined : ({ ...rest, spec: { ...spec, ports: wanted.spec?.ports } } as ApiObject);
  });
}

/** One that has only the first family so far gets the second. */
function publishServiceCidr({ registry, kinds }: Apiserver, wanted: ServiceCIDR): Promise<void> {
  const cidrs = wanted.spec?.cidrs ?? [];
  return createOrChange(registry, kinds, 'networking.k8s.io', 'servicecidrs', wanted, (present) => {
    const [first, ...others] = (present as ServiceCIDR).spec?.cidrs ?? [];
    const lacksSecond = cidrs.length === 2 && others.length === 0 && first === cidrs[0];
    return lacksSecond ? ({ ...present, spec: { cidrs } } as ApiObject) : undefined;
  });
}

function publishAuthorities(
  { registry, kinds }: Apiserver,
  { clientAuthority, frontProxy }: BootstrapOptions,
): Promise<void> {
  const wanted = extensionAuthentication(clientAuthority, frontProxy);
  return createOrChange(registry, kinds, '', 'configmaps', wanted, (object) => {
    const present = object as ConfigMap;
    const data = { ...present.data, ...wanted.data };
    const isSame = jsonEqual(present.data as unknown as Json, data as unknown as Json);
    return isSame ? undefined : ({ ...present, data } as ApiObject);
  });
}

async function all(steps: readonly Step[]): Promise<void> {
  let next = 0;
  const work = async (): Promise<void> => {
    while (next < steps.length) {
      const step = steps[next];
      next += 1;
      await step?.();
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, work));
}
