import {
  type ApiObject,
  type CustomResourceDefinition,
  groupVersion,
  parseGroupVersion,
  type Resource,
  resources,
} from '@wherry/api';
import { messageOf, ownValue, suggest } from '@wherry/formats';
import { isClientFault } from '../faults/client-faults.ts';
import { targetedPod } from '../faults/request.ts';
import { checkResource, isCustomGroup } from '../faults/resources.ts';
import { changesCluster, conditionProblem, KnownNames, objectProblem } from './check-conditions.ts';
import { containsProblem, unknownField } from './check-fields.ts';
import { checkReferences, placedSteps } from './check-references.ts';
import { allSteps, CHOSEN_NODES, type ClusterSize, type Experiment, type Step } from './experiment.ts';
import { type ErrorAt, mapAll, type Path } from './read-file.ts';

const addOns = ['dns', 'metrics-server', 'local-path', 'ingress', 'vertical-pod-autoscaler', 'balancer'];

/** Every name of a target in a cluster of this size. */
function targetNames({
  stores,
  apiservers,
  schedulers,
  controllerManagers,
  nodes,
  hollowNodes,
  dns = 1,
  topology,
}: ClusterSize): string[] {
  const numbered = (kind: string, count: number) => Array.from({ length: count }, (_, index) => `${kind}-${index + 1}`);
  const elected = { store: stores, scheduler: schedulers, 'controller-manager': controllerManagers };
  return [
    ...Object.entries(elected).flatMap(([kind, count]) => [
      kind,
      ...numbered(kind, count),
      ...(count > 1 ? ['leader', 'follower', 'followers'] : ['leader']).map((role) => `${kind}-${role}`),
    ]),
    'apiserver',
    ...numbered('apiserver', apiservers),
    ...addOns,
    ...(topology === undefined ? [] : numbered('control-plane', stores)),
    ...numbered('dns', dns).slice(1),
    ...(nodes > 0 ? ['kubelet', 'proxy', 'docker'] : []),
    ...['node', 'kubelet-node', 'proxy-node'].flatMap((kind) => numbered(kind, nodes)),
    ...(hollowNodes > 0 ? ['hollow-nodes'] : []),
    ...(nodes + hollowNodes > 0 ? [CHOSEN_NODES] : []),
    ...numbered('hollow-node', hollowNodes),
  ];
}

const anyCluster = { stores: 3, apiservers: 2, schedulers: 2, controllerManagers: 2, nodes: 1, hollowNodes: 1 };

/**
 * Checks what a file refers to by name, so that a misspelling does not wait for its step: steps, daemons, nodes, resources, fields, variables.
 * @param isSized whether the cluster will be exactly as large as the file says
 * @throws BadExperiment
 */
export function checkNames(experiment: Experiment, isSized: boolean, errorAt: ErrorAt): void {
  checkReferences(experiment, errorAt);
  const steps = allSteps(experiment.steps);
  const known = new KnownNames(experiment, isSized);
  const refuse = (problem: string | undefined, path: Path): void => {
    if (problem !== undefined) {
      throw errorAt(path, problem);
    }
  };
  const require = (name: string | undefined, known: readonly string[], path: Path, missing: string) => {
    if (name !== undefined && !known.includes(name)) {
      throw errorAt(path, `${missing} "${name}"${suggest(name, known)}`);
    }
  };
  const namesOf = (...kinds: readonly Step['kind'][]) =>
    steps.flatMap(({ kind, name }) => (kinds.length === 0 || kinds.includes(kind) ? (name ?? []) : []));
  const mayGrow = !isSized || changesCluster(steps);
  const { topology, stores } = experiment.cluster;
  const grown = { ...anyCluster, ...(topology && { topology, stores }) };
  const requireTarget = (target: string | undefined, path: Path) => {
    for (const name of target?.split(',') ?? []) {
      if (
        !(
          mayGrow &&
          /-\d+$/.test(name) &&
          [...targetNames(anyCluster), 'dns-1', 'publish-1'].includes(name.replace(/\d+$/, '1'))
        )
      ) {
        require(name, targetNames(mayGrow ? grown : experiment.cluster), path, 'the cluster has no');
      }
    }
  };
  const all: readonly Resource<ApiObject>[] = Object.values(resources);
  const definitions = definitionsIn(steps);
  const plurals = [...Object.keys(resources), ...definitions.flatMap(({ spec }) => spec?.names?.plural ?? [])];

  const requireLoad = (path: Path): void => {
    if (!steps.some(({ kind }) => kind === 'load')) {
      throw errorAt(path, 'this is about the workloads of a "load" step, and there is none');
    }
  };

  const checkStep = (step: Step, path: Path): void => {
    const condition = 'condition' in step ? step.condition : undefined;
    const given: Partial<Record<'object' | 'daemon' | 'fact', string>> & { kind: string } = condition ?? step;
    const plural = given.object?.split('/')[0];
    // A plural with a group may name a custom resource that a command has installed.
    if (!/[.{]/.test(plural ?? '')) {
      require(plural, plurals, path, 'there is no resource');
    }
    if (given.daemon?.includes('{{') === false) {
      requireTarget(given.daemon, path);
      refuse(daemonProblem(given.daemon, mayGrow ? undefined : experiment.cluster), path);
    }
    if (given.fact?.startsWith('a client ') && !steps.some(({ kind }) => kind === 'clients')) {
      throw errorAt(path, `"${given.fact}" is about the clients of a "clients" step, and there is none`);
    }
    refuse(condition && conditionProblem(condition, known), path);
    if (step.kind === 'delete') {
      refuse(objectProblem(step.object, known), path);
    }
    if (step.kind === 'traffic') {
      refuse(known.serviceProblem(step.service), path);
    }
    const target = step.kind === 'fault' ? step.request.targets.join() : undefined;
    const isSaved = target?.includes('{{') === true;
    if (step.kind === 'fault' && !isSaved && targetedPod(step.request) === undefined && !isClientFault(step.request)) {
      requireTarget(target, [...path, 'target']);
    }
    if (step.kind === 'fault') {
      refuse(known.selectorProblem(step.nodes?.selector), [...path, 'selector']);
      const problem = mayGrow ? undefined : targetProblem(step, experiment.cluster);
      if (problem !== undefined) {
        throw errorAt([...path, 'target'], problem);
      }
    }
    try {
      if (step.kind === 'fault') {
        checkResource(step.request, definitions);
      }
    } catch (error) {
      throw errorAt(path, messageOf(error));
    }
    if (step.kind === 'drain') {
      refuse(known.selectorProblem(step.selector), [...path, 'selector']);
    }
    if (condition?.kind === 'workloads' || (step.kind === 'fault' && step.nodes?.worst)) {
      requireLoad(path);
    }
    // With `times`, later objects repeat the first ones.
    for (const [index, object] of step.kind === 'apply' ? step.objects.entries() : []) {
      const { apiVersion = '', kind } = object;
      if (isCustomApiVersion(apiVersion)) {
        continue;
      }
      const at = [...path, 'apply', index];
      require(kind, all.map((each) => each.kind), [...at, 'kind'], 'there is no built-in kind');
      const versions = all.filter((each) => each.kind === kind).map(groupVersion);
      require(apiVersion, versions, [...at, 'apiVersion'], `${kind} has no apiVersion`);
      const resource = all.find((each) => each.kind === kind && groupVersion(each) === apiVersion);
      // Another cluster may know more fields.
      const mustPass = isSized && step.kind === 'apply' && !step.fails && step.optional !== true;
      refuse(mustPass && resource ? unknownField(resource, object)?.text : undefined, at);
    }
  };
  mapAll([...placedSteps(experiment.steps)], ({ step, path }) => checkStep(step, path));

  const checkPeriod = (period: { readonly from?: string; readonly to: string }, path: Path): void => {
    const { to, from = to } = period;
    for (const end of ['from', 'to'] as const) {
      require(period[end], namesOf(), [...path, end], 'no step has the name');
    }
    if (comesBefore(experiment.steps, to, from)) {
      throw errorAt([...path, 'to'], `the step "${to}" comes before "${from}": swap "from" and "to"`);
    }
  };
  if (experiment.allowDataLoss !== undefined) {
    checkPeriod(experiment.allowDataLoss, ['allowDataLoss']);
  }
  for (const [index, expectation] of experiment.expect.entries()) {
    checkPeriod(expectation, ['expect', index]);
    require(expectation.of, namesOf('traffic', 'clients'), [
      'expect',
      index,
      'of',
    ], 'no traffic or clients step has the name');
    requireTarget(expectation.daemon, ['expect', index, 'daemon']);
    if (expectation.measure === 'workloads') {
      requireLoad(['expect', index]);
    }
    const { resource, namespace, selector, contains } = expectation.count ?? {};
    const path = ['expect', index, 'count'];
    if (resource === 'events') {
      throw errorAt(path, 'Events cannot be counted, because their sources merge and drop them');
    }
    require(resource, Object.keys(resources), [...path, 'resource'], 'there is no built-in resource');
    refuse(known.selectorProblem(selector, namespace), [...path, 'selector']);
    refuse(namespace === '*' ? undefined : known.namespaceProblem(namespace), [...path, 'namespace']);
    const counted = ownValue<Resource>(resources, resource ?? '');
    refuse(counted && contains && containsProblem(counted, contains), [...path, 'contains']);
  }
}

/** What would keep a fault from beginning in a cluster of this size. */
function targetProblem({ request, nodes: choice }: Step & { kind: 'fault' }, size: ClusterSize): string | undefined {
  const [from = '', to] = request.targets;
  const { count = 0 } = choice ?? {};
  const nodes = size.nodes + size.hollowNodes;
  if (count > nodes) {
    return `"count" is ${count}, but the cluster has ${nodes} nodes`;
  }
  const isMesh = from === 'store' ? size.stores > 1 : /^store-(followers$|.*,)/.test(from);
  return from === to && !isMesh
    ? `"${from}" has no links within itself: only several members of the store have those`
    : undefined;
}

/**
 * A condition accepts only the targets that always mean the same single daemon.
 * @param size undefined if the file does not decide it
 */
function daemonProblem(name: string, size: ClusterSize | undefined): string | undefined {
  if (/-(leader|followers?)$/.test(name)) {
    return `"${name}" is a role, which moves between daemons: name a daemon, or use the condition "leader"`;
  }
  if (/^(hollow-)?node-\d+$|^(nodes|docker|control-plane-\d+)$|,/.test(name)) {
    return `"${name}" is not one daemon, such as kubelet-node-1; a node has the condition "node"`;
  }
  const numbered =
    size === undefined
      ? []
      : targetNames(size).filter((each) => each.replace(/(-node)?-\d+$/, '') === name && each !== name);
  return numbered.length > 1 && name !== 'dns'
    ? `"${name}" is ${numbered.length} daemons: name one, such as ${numbered[0]}`
    : undefined;
}

function definitionsIn(steps: readonly Step[]): readonly CustomResourceDefinition[] {
  const applied = steps.flatMap((step) => (step.kind === 'apply' ? step.objects : []));
  return applied.filter(
    (each): each is CustomResourceDefinition => each.kind === resources.customresourcedefinitions.kind,
  );
}

export const isCustomApiVersion = (apiVersion: string): boolean =>
  isCustomGroup(parseGroupVersion(apiVersion)?.group ?? '');

/** Whether one named step is sure to complete before another. Steps in different branches have no order. */
function comesBefore(steps: readonly Step[], first: string, second: string): boolean {
  const indexOf = (name: string) => steps.findLastIndex((step) => allSteps([step]).some((each) => each.name === name));
  const at = indexOf(first);
  const otherAt = indexOf(second);
  const step = steps[at];
  if (at !== otherAt || step?.kind !== 'parallel') {
    return at >= 0 && at < otherAt;
  }
  // A parallel step completes after all the steps in its branches.
  if (step.name === second && first !== second) {
    return true;
  }
  return step.branches.some((branch) => comesBefore(branch, first, second));
}
