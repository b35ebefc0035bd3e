import { type ApiObject, isConditionTrue, type Labels, objectKey } from '@wherry/api';
import { CONTROLLER } from '../../routing/classes.ts';
import { ageOf, type HostClaim } from '../../routing/routing-table.ts';
import { type Attachment, attach, isClosest } from './attachments.ts';
import { type DesiredCondition, mergeConditions, no, withTransitionTimes, yes } from './conditions.ts';
import {
  claimOf,
  type Frontend,
  type ListenerFacts,
  type ListenerPlan,
  planListener,
  type Scheme,
} from './listeners.ts';
import { planRules, type RuleFacts } from './rules.ts';
import {
  type Address,
  GATEWAY_GROUP,
  type Gateway,
  type GatewayClass,
  type HttpRoute,
  type ParentReference,
  type RouteParentStatus,
} from './types.ts';

/** The input of `planGateways`, from the informer caches. */
export interface GatewayFacts extends RuleFacts, Pick<ListenerFacts, 'frontend' | 'hasCertificate'> {
  readonly classes: readonly GatewayClass[];
  readonly gateways: readonly Gateway[];
  readonly routes: readonly HttpRoute[];
  readonly labelsOf: (namespace: string) => Labels | undefined;
}

export interface GatewayPlan {
  readonly claims: Readonly<Record<Scheme, readonly HostClaim[]>>;
  readonly certificates: readonly { readonly host: string; readonly secret: string }[];
  /** The desired statuses, by the key of each object. */
  readonly statuses: {
    readonly classes: ReadonlyMap<string, DesiredStatus<GatewayClass>>;
    readonly gateways: ReadonlyMap<string, DesiredStatus<Gateway>>;
    readonly routes: ReadonlyMap<string, DesiredStatus<HttpRoute>>;
  };
}

/** The desired status of an object. */
export interface DesiredStatus<T> {
  /** The generation that the plan was made for. */
  readonly generation: number | undefined;
  /**
   * @param object the current object
   * @param now RFC 3339
   */
  readonly status: (object: T, now: string) => object;
}

const desiredStatus = <T extends ApiObject>({ metadata }: T, status: DesiredStatus<T>['status']): DesiredStatus<T> => ({
  generation: metadata?.generation,
  status,
});

interface OwnGateway {
  readonly gateway: Gateway;
  readonly addresses: readonly Address[];
  readonly problem: DesiredCondition | undefined;
  readonly listeners: readonly ListenerPlan[];
}

/** Computes the routes and certificates of all Gateways, and the status of their objects. */
export function planGateways(facts: GatewayFacts): GatewayPlan {
  const classes = facts.classes.filter(({ spec }) => spec.controllerName === CONTROLLER);
  const accepted = new Set(
    classes.filter(({ spec }) => spec.parametersRef === undefined).map(({ metadata }) => metadata?.name),
  );
  const own = planListeners(facts, (name) => accepted.has(name));
  const all = [...own.values()].flatMap(({ listeners }) => listeners);
  const served = all.filter(({ isServed }) => isServed);
  const claims: Record<Scheme, HostClaim[]> = { http: [], https: [] };
  for (const { scheme, host } of served) {
    // A listener reserves its hostname even while it has no routes.
    if (scheme !== undefined && host !== '') {
      claims[scheme].push({ host, api: 'gateway', routes: [], fallback: undefined, age: '' });
    }
  }
  const attached = new Map<ListenerPlan, Set<string>>();
  const countOf = (listener: ListenerPlan) => attached.get(listener)?.size ?? 0;
  const routes = new Map<string, DesiredStatus<HttpRoute>>();
  for (const route of facts.routes) {
    const { attachments, parents } = planRoute(route, own, facts, claims, served);
    const key = objectKey(route);
    for (const { listener } of attachments) {
      attached.set(listener, (attached.get(listener) ?? new Set()).add(key));
    }
    const status = desiredStatus(route, (object, now) => routeStatus(object, parents, now));
    routes.set(key, status);
  }
  return {
    claims,
    certificates: served.flatMap(({ host, certificate }) =>
      certificate === undefined ? [] : [{ host, secret: certificate }],
    ),
    statuses: {
      classes: new Map(classes.map((item) => [objectKey(item), desiredStatus(item, classStatus)])),
      gateways: new Map(
        [...own].map(([key, item]) => [
          key,
          desiredStatus(item.gateway, (object, now) => gatewayStatus(object, item, countOf, now)),
        ]),
      ),
      routes,
    },
  };
}

function planListeners(facts: GatewayFacts, isOurs: (className: string) => boolean): ReadonlyMap<string, OwnGateway> {
  const { frontend, grants, hasCertificate } = facts;
  const taken = new Map<string, string>();
  const own = new Map<string, OwnGateway>();
  const gateways = facts.gateways.filter(({ spec }) => isOurs(spec.gatewayClassName));
  for (const gateway of gateways.toSorted((left, right) => (ageOf(left) < ageOf(right) ? -1 : 1))) {
    const { problem, addresses } = addressesOf(gateway, frontend);
    const listenerFacts = { frontend, grants, hasCertificate, taken, refusal: problem?.message };
    const listeners = gateway.spec.listeners.map((listener) => planListener(gateway, listener, listenerFacts));
    for (const item of listeners) {
      if (item.isServed) {
        taken.set(claimOf(item), `the older Gateway ${objectKey(gateway)}`);
      }
    }
    own.set(objectKey(gateway), { gateway, addresses, problem, listeners });
  }
  return own;
}

/** The Gateway's addresses. Its spec may select some of this controller's. */
function addressesOf({ spec }: Gateway, frontend: Frontend): Pick<OwnGateway, 'addresses' | 'problem'> {
  const refused = (type: string, reason: string, message: string) => ({
    addresses: [],
    problem: no(type, reason, message),
  });
  if (spec.infrastructure?.parametersRef !== undefined) {
    return refused('Accepted', 'InvalidParameters', 'infrastructure.parametersRef is not supported');
  }
  const asked = (spec.addresses ?? []).filter(({ value = '' }) => value !== '');
  const unsupported = asked.find(({ type = 'IPAddress' }) => type !== 'IPAddress');
  if (unsupported !== undefined) {
    return refused('Accepted', 'UnsupportedAddress', `addresses of type ${unsupported.type} are not supported`);
  }
  const foreign = asked.find(({ value = '' }) => !frontend.addresses.includes(value));
  if (foreign !== undefined) {
    const message = `${foreign.value} is not one of this controller's addresses ${frontend.addresses.join(', ')}`;
    return refused('Programmed', 'AddressNotUsable', message);
  }
  const values = asked.length > 0 ? asked.map(({ value = '' }) => value) : frontend.addresses;
  return { addresses: values.map((value) => ({ type: 'IPAddress', value })), problem: undefined };
}

interface DesiredParentStatus {
  readonly parentRef: ParentReference;
  readonly desired: readonly DesiredCondition[];
}

/** Attaches a route to its parents, and adds its rules to `claims`. */
function planRoute(
  route: HttpRoute,
  own: ReadonlyMap<string, OwnGateway>,
  facts: GatewayFacts,
  claims: Record<Scheme, HostClaim[]>,
  served: readonly ListenerPlan[],
): { readonly attachments: readonly Attachment[]; readonly parents: readonly DesiredParentStatus[] } {
  const references = (route.spec.parentRefs ?? []).flatMap((parentRef) => {
    const { group = GATEWAY_GROUP, kind = 'Gateway', namespace = route.metadata?.namespace, name } = parentRef;
    const gateway = group === GATEWAY_GROUP && kind === 'Gateway' ? own.get(`${namespace}/${name}`) : undefined;
    return gateway === undefined ? [] : [{ parentRef, gateway }];
  });
  if (references.length === 0) {
    return { attachments: [], parents: [] };
  }
  const { routes, dropped, resolvedRefs } = planRules(route, facts);
  const isEmpty = routes.length === 0 && dropped.length > 0;
  const found: Attachment[] = [];
  const parents = references.map(({ parentRef, gateway }): DesiredParentStatus => {
    const { attachments, accepted } = attach(route, parentRef, gateway.listeners, facts.labelsOf);
    if (accepted.status !== 'True') {
      return { parentRef, desired: [accepted, resolvedRefs] };
    }
    const message = `Dropped ${dropped.join('; ')}`;
    if (isEmpty) {
      return { parentRef, desired: [no('Accepted', 'UnsupportedValue', message), resolvedRefs] };
    }
    found.push(...attachments);
    const partly = dropped.length === 0 ? [] : [yes('PartiallyInvalid', 'UnsupportedValue', message)];
    return { parentRef, desired: [accepted, resolvedRefs, ...partly] };
  });
  for (const { listener, hosts } of found) {
    if (!listener.isServed || listener.scheme === undefined) {
      continue;
    }
    for (const host of hosts.filter((name) => isClosest(listener, name, served))) {
      claims[listener.scheme].push({ host, api: 'gateway', routes, fallback: undefined, age: ageOf(route) });
    }
  }
  return { attachments: found, parents };
}

const generationOf = ({ metadata }: ApiObject): number => metadata?.generation ?? 0;

function classStatus(item: GatewayClass, now: string): object {
  const message = 'parametersRef is not supported';
  const condition =
    item.spec.parametersRef === undefined ? yes('Accepted') : no('Accepted', 'InvalidParameters', message);
  return { conditions: mergeConditions([condition], item.status?.conditions, generationOf(item), now) };
}

function gatewayStatus(
  gateway: Gateway,
  { addresses, problem, listeners }: OwnGateway,
  count: (item: ListenerPlan) => number,
  now: string,
): object {
  const generation = generationOf(gateway);
  const isTrue = ({ conditions }: ListenerPlan, type: string) => isConditionTrue(conditions, type);
  const bad = listeners.filter((item) => !isTrue(item, 'Accepted') || !isTrue(item, 'ResolvedRefs'));
  const message = bad.length === 0 ? '' : `see the status of ${bad.map(({ listener }) => listener.name).join(', ')}`;
  const isAccepted = listeners.some((item) => isTrue(item, 'Accepted'));
  const accepted =
    bad.length === 0
      ? yes('Accepted')
      : { type: 'Accepted', status: isAccepted ? 'True' : 'False', reason: 'ListenersNotValid', message };
  const programmed = listeners.some(({ isServed }) => isServed)
    ? yes('Programmed')
    : no('Programmed', 'Invalid', message);
  const desired = [
    problem?.type === 'Accepted' ? problem : accepted,
    problem === undefined
      ? programmed
      : { ...problem, type: 'Programmed', reason: problem.type === 'Programmed' ? problem.reason : 'Invalid' },
  ];
  return {
    conditions: mergeConditions(desired, gateway.status?.conditions, generation, now),
    addresses,
    listeners: listeners.map((plan) => {
      const { name } = plan.listener;
      const last = gateway.status?.listeners?.find((item) => item.name === name)?.conditions;
      const conditions = withTransitionTimes(plan.conditions, last, generation, now);
      return { name, supportedKinds: plan.kinds, attachedRoutes: count(plan), conditions };
    }),
  };
}

const isOwn = ({ controllerName }: RouteParentStatus): boolean => controllerName === CONTROLLER;

/** Keeps the entries of other controllers. */
function routeStatus(route: HttpRoute, desired: readonly DesiredParentStatus[], now: string) {
  const present = route.status?.parents ?? [];
  // A route that never referred to a Gateway of this controller is not updated.
  if (desired.length === 0 && !present.some(isOwn)) {
    return {};
  }
  const keyOf = ({ group, kind, namespace, name, sectionName, port }: ParentReference) =>
    [group, kind, namespace, name, sectionName, port].join('/');
  const parents = desired.map(({ parentRef, desired: conditions }) => {
    const last = present.find((item) => isOwn(item) && keyOf(item.parentRef) === keyOf(parentRef))?.conditions;
    return {
      parentRef,
      controllerName: CONTROLLER,
      conditions: withTransitionTimes(conditions, last, generationOf(route), now),
    };
  });
  return { parents: [...present.filter((item) => !isOwn(item)), ...parents] };
}
