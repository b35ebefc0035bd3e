import {
  type ApiObject,
  type CustomResourceDefinition,
  groupVersion,
  parseGroupVersion,
  parseLabelSelector,
  type Resource,
  resources,
} from '@wherry/api';
import { messageOf, suggest } from '@wherry/formats';
import { isClientFault } from '../faults/client-faults.ts';
import { targetedPod } from '../faults/request.ts';
import { checkResource, isCustomGroup } from '../faults/resources.ts';
import { allSteps, CHOSEN_NODES, type ClusterSize, type Experiment, type Step } from './experiment.ts';
import { runVariables } from './parameters.ts';
import type { ErrorAt, Path } from './read-file.ts';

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
 * Checks what a file refers to by name, so that a misspelling does not wait for its step: steps, daemons, resources, variables.
 * @param isSized whether the cluster will be exactly as large as the file says
 * @throws BadExperiment
 */
export function checkNames(experiment: Experiment, isSized: boolean, errorAt: ErrorAt): void {
  const steps = allSteps(experiment.steps);
  const require = (name: string | undefined, known: readonly string[], path: Path, missing: string) => {
    if (name !== undefined && !known.includes(name)) throw errorAt(path, `${missing} "${name}"${suggest(name, known)}`);
  };
  const namesOf = (...kinds: readonly Step['kind'][]) =>
    steps.flatMap(({ kind, as }) => (kinds.length === 0 || kinds.includes(kind) ? (as ?? []) : []));
  const mayGrow =
    !isSized || steps.some((step) => step.kind === 'run' && /^(up|node|store member)\b/.test(step.command));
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
      )
        require(name, targetNames(mayGrow ? grown : experiment.cluster), path, 'the cluster has no');
    }
  };
  const all: readonly Resource<ApiObject>[] = Object.values(resources);
  const definitions = definitionsIn(steps);
  const plurals = [...Object.keys(resources), ...definitions.flatMap(({ spec }) => spec?.names?.plural ?? [])];
  const variables = [...runVariables, ...steps.flatMap((step) => ('saveAs' in step ? (step.saveAs ?? []) : []))];

  const requireLoad = (path: Path): void => {
    if (!steps.some(({ kind }) => kind === 'load'))
      throw errorAt(path, 'this is about the workloads of a "load" step, and there is none');
  };

  const checkStep = (step: Step, path: Path): void => {
    const condition = 'condition' in step ? step.condition : undefined;
    const given: Partial<Record<'object' | 'command' | 'run' | 'daemon' | 'traffic' | 'clients' | 'since', string>> &
      Pick<Step, 'kind'> = { ...step, ...condition };
    const plural = given.object?.split('/')[0];
    // With its group, it may be a custom resource that a command has installed.
    if (plural?.includes('.') !== true) require(plural, plurals, path, 'there is no resource');
    require(given.traffic, namesOf('traffic'), path, 'no traffic step has the name');
    require(given.clients, namesOf('clients'), path, 'no clients step has the name');
    require(given.since, namesOf(), path, 'no step has the name');
    requireTarget(given.daemon, path);
    const target = step.kind === 'fault' ? step.request.targets.join() : undefined;
    for (const [, name] of (given.command ?? given.run ?? target ?? '').matchAll(/\{\{([a-z]+)\}\}/g))
      require(name, variables, path, 'no step has saveAs');
    const isSaved = target?.includes('{{') === true;
    if (step.kind === 'fault' && !isSaved && targetedPod(step.request) === undefined && !isClientFault(step.request))
      requireTarget(target, [...path, 'target']);
    if (step.kind === 'fault') {
      checkSelector(step.nodes?.selector?.replace(/\{\{[a-z]+\}\}/g, 'saved'), [...path, 'selector'], errorAt);
      const problem = mayGrow ? undefined : targetProblem(step, experiment.cluster);
      if (problem !== undefined) throw errorAt([...path, 'target'], problem);
    }
    try {
      if (step.kind === 'fault') checkResource(step.request, definitions);
    } catch (error) {
      throw errorAt(path, messageOf(error));
    }
    if (step.kind === 'drain') checkSelector(step.selector, [...path, 'selector'], errorAt);
    if ((condition && 'workloads' in condition) || (step.kind === 'fault' && step.nodes?.worst)) requireLoad(path);
    if (step.kind === 'stop')
      require(step.step, namesOf(
        'fault',
        'clients',
        'traffic',
        'load',
      ), path, 'no fault, clients or traffic step has the name');
    // With `times`, later objects repeat the first ones.
    for (const [index, { apiVersion = '', kind }] of step.kind === 'apply' ? step.objects.entries() : []) {
      if (isCustomApiVersion(apiVersion)) continue;
      const at = [...path, 'apply', index];
      require(kind, all.map((each) => each.kind), [...at, 'kind'], 'there is no built-in kind');
      const versions = all.filter((each) => each.kind === kind).map(groupVersion);
      require(apiVersion, versions, [...at, 'apiVersion'], `${kind} has no apiVersion`);
    }
    for (const [index, branch] of step.kind === 'parallel' ? step.branches.entries() : [])
      for (const [position, each] of branch.entries()) checkStep(each, [...path, 'parallel', index, position]);
  };
  for (const [index, step] of experiment.steps.entries()) checkStep(step, ['steps', index]);

  const checkPeriod = (period: { readonly from?: string; readonly to: string }, path: Path): void => {
    const { to, from = to } = period;
    for (const end of ['from', 'to'] as const) require(period[end], namesOf(), [...path, end], 'no step has the name');
    if (comesBefore(experiment.steps, to, from))
      throw errorAt([...path, 'to'], `the step "${to}" comes before "${from}": swap "from" and "to"`);
  };
  if (experiment.allowDataLoss !== undefined) checkPeriod(experiment.allowDataLoss, ['allowDataLoss']);
  for (const [index, expectation] of experiment.expect.entries()) {
    checkPeriod(expectation, ['expect', index]);
    require(expectation.of, namesOf('traffic', 'clients'), [
      'expect',
      index,
      'of',
    ], 'no traffic or clients step has the name');
    requireTarget(expectation.daemon, ['expect', index, 'daemon']);
    if (expectation.measure === 'workloads') requireLoad(['expect', index]);
    const { resource, selector } = expectation.count ?? {};
    const path = ['expect', index, 'count'];
    if (resource === 'events')
      throw errorAt(path, 'Events cannot be counted, because their sources merge and drop them');
    require(resource, Object.keys(resources), [...path, 'resource'], 'there is no built-in resource');
    checkSelector(selector, [...path, 'selector'], errorAt);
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

function checkSelector(selector: string | undefined, path: Path, errorAt: ErrorAt): void {
  try {
    parseLabelSelector(selector ?? '');
  } catch (error) {
    throw errorAt(path, `"${selector}" is not a label selector: ${messageOf(error)}`);
  }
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
  const indexOf = (name: string) => steps.findLastIndex((step) => allSteps([step]).some(({ as }) => as === name));
  const at = indexOf(first);
  const otherAt = indexOf(second);
  const step = steps[at];
  if (at !== otherAt || step?.kind !== 'parallel') return at >= 0 && at < otherAt;
  // A parallel step completes after all the steps in its branches.
  if (step.as === second && first !== second) return true;
  return step.branches.some((branch) => comesBefore(branch, first, second));
}
