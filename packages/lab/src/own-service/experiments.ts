// The short experiments of `own-service`. Its file gives them their cluster.
import type { Experiment, PreparedLoad, Step } from '../experiments/experiment.ts';
import type { GivenValues } from '../experiments/parameters.ts';
import { readExperiment } from '../experiments/read-experiment.ts';
import { ZONE_LABEL } from '../steps/nodes.ts';
import { HOSTNAME_LABEL } from '../workloads/pod-templates.ts';
import { type SurveyFault, surveyFaults } from '../workloads/survey.ts';
import { readSettings, type Settings } from './settings.ts';

/**
 * The steps and expectations are those of all the experiments of `own-service`. They describe what it does, and only
 * `playOwnService` plays them.
 */
export interface OwnService extends Experiment {
  readonly settings: Settings;
}

/** `room` loads everything at once, and has no fault. */
export type Part = 'room' | SurveyFault;

interface Variant {
  readonly hasTraffic: boolean;
  /** Whether another experiment follows on the same cluster. */
  readonly cleansUp: boolean;
}

interface Script {
  readonly title: string;
  readonly steps: readonly object[];
  readonly expect: readonly object[];
}

/** node-1 stands for a load balancer. */
export const WORKERS = `${HOSTNAME_LABEL}!=node-1`;
export const WITHOUT_A_ZONE = 'without a zone: longest without a pod';
export const WITH_ALL_NODES = 'with all nodes: longest without a pod';
/** The step has a path of its own, which is no syntax. */
const LOAD = { load: 'manifests', expose: 'default/entry', name: 'loaded' };
const LEAVE_ZONE = { run: `label node node-1 ${ZONE_LABEL}-`, name: 'begun' };

export const longestOf = (fault: SurveyFault): string => `${fault}: longest without a pod`;

/**
 * Names the time of `longestOf` when it has the usual wait until a dead node is noticed, and is rounded up. The bound
 * applies to this adjusted time.
 */
export const adjustedOf = (fault: SurveyFault): string => `${fault}: without a pod, adjusted`;

export const isOwnService = (experiment: Experiment): experiment is OwnService => 'settings' in experiment;

/**
 * @param file the experiment of its file
 * @throws BadExperiment for a value that does not fit
 */
export function asOwnService(file: Experiment, given: GivenValues): OwnService {
  const bare = { ...file, settings: readSettings(file.parameters ?? {}, given) };
  const parts = (['room', 'drain', 'death', 'zone'] as const).map((part) =>
    experimentFor(part, bare, { hasTraffic: true, cleansUp: false }),
  );
  const expect = parts
    .flatMap((part) => part.expect)
    .flatMap((each) => {
      const fault = surveyFaults.find((kind) => longestOf(kind) === each.name);
      return fault === undefined ? [each] : [each, { ...each, name: adjustedOf(fault) }];
    });
  return {
    ...bare,
    steps: parts.flatMap((part) => part.steps),
    expect: expect.filter(({ name }) => name !== WITHOUT_A_ZONE && name !== WITH_ALL_NODES),
  };
}

/** This rate is so high that the evictions of one workload do not wait for the requests about another's pods. */
const DRAIN_QPS = 100_000;

export function experimentFor(part: Part, own: OwnService, variant: Variant, prepared?: PreparedLoad): Experiment {
  const { name, cluster, parameters, settings } = own;
  const script = scripts[part](settings, variant);
  const unload = variant.cleansUp ? [{ stop: 'loaded', phase: 'cleanup' }] : [];
  const file = { ...script, steps: [...script.steps, ...unload] };
  const { title, steps, expect } = readExperiment(name, JSON.stringify(file));
  const { manifests: path, namespace } = settings;
  const complete = (step: Step): Step => {
    if (step.kind === 'load') {
      return { ...step, path, ...(namespace && { namespace }), ...(prepared && { prepared }) };
    }
    return step.kind === 'drain' ? { ...step, qps: DRAIN_QPS } : step;
  };
  return {
    name,
    title,
    description: '',
    cluster,
    ...(parameters && { parameters }),
    steps: steps.map(complete),
    expect,
  };
}

const scripts: Readonly<Record<Part, (settings: Settings, variant: Variant) => Script>> = {
  room(settings) {
    // The zone of the first worker has the most of them.
    const ofZone = (command: string) =>
      settings.zones > 1 ? [{ run: `${command} -l ${ZONE_LABEL}=zone-2`, optional: true }] : [];
    return {
      title: 'All workloads start together, at first without one zone',
      steps: [
        LEAVE_ZONE,
        ...ofZone('cordon'),
        LOAD,
        until('ready', settings),
        { wait: '1s', name: 'short' },
        ...ofZone('uncordon'),
        { ...until('ready', settings), name: 'started' },
        { wait: '1s', name: 'whole' },
      ],
      expect: [
        { name: 'all pods are ready at first', from: 'begun', to: 'started' },
        { name: WITHOUT_A_ZONE, measure: 'workloads', from: 'short', to: 'short' },
        { name: WITH_ALL_NODES, measure: 'workloads', from: 'short', to: 'whole' },
      ],
    };
  },

  drain: (settings, { hasTraffic }) => ({
    title: 'The nodes are drained, one after another',
    steps: [
      ...setUp(settings, hasTraffic),
      {
        drain: 'nodes',
        selector: WORKERS,
        for: `${settings.rebootMs}ms`,
        within: `${settings.patienceMs}ms`,
        optional: true,
        name: 'drained',
        phase: 'fault',
        note: 'A rolling drain begins.',
      },
      ...recovery(settings, hasTraffic),
    ],
    expect: [
      { name: 'drain takes', from: 'calm', to: 'drained' },
      ...(hasTraffic ? [{ name: 'drain: errors end', from: 'calm', to: 'served' }] : []),
      { name: longestOf('drain'), measure: 'workloads', from: 'calm', to: 'over' },
    ],
  }),

  death: (settings, variant) => loss('death', 'A node loses power', HOSTNAME_LABEL, settings, variant),

  zone: (settings, variant) =>
    loss('zone', 'All nodes of a zone lose power', ZONE_LABEL, settings, { ...variant, hasTraffic: false }),
};

function loss(fault: SurveyFault, title: string, worst: string, settings: Settings, variant: Variant): Script {
  const { hasTraffic, cleansUp } = variant;
  const ofRequests = [
    { name: `${fault}: errors end`, from: 'died', to: 'served' },
    { name: `${fault}: failed until then`, measure: 'errorRate', of: 'users', from: 'died', to: 'served' },
  ];
  const repair = [
    { stop: 'died', phase: 'cleanup' },
    { run: 'wait nodes --all --for=condition=Ready --timeout=2m' },
    { wait: '10s', note: 'the nodes have lost their taints by now' },
  ];
  return {
    title,
    steps: [
      ...setUp(settings, hasTraffic),
      {
        fault: 'kill-node',
        target: 'nodes',
        selector: WORKERS,
        worst,
        name: 'died',
        phase: 'fault',
        note: `${title}.`,
      },
      ...recovery(settings, hasTraffic),
      ...(cleansUp ? repair : []),
    ],
    expect: [
      { name: `${fault}: pods are back`, from: 'died', to: 'recovered' },
      ...(hasTraffic ? ofRequests : []),
      { name: longestOf(fault), measure: 'workloads', from: 'died', to: 'over' },
    ],
  };
}

function until(workloads: 'ready' | 'recovered', { patienceMs }: Settings): object {
  return { until: { workloads }, within: `${patienceMs}ms`, optional: true };
}

function setUp(settings: Settings, hasTraffic: boolean): readonly object[] {
  return [
    LEAVE_ZONE,
    LOAD,
    until('ready', settings),
    ...(hasTraffic ? [{ traffic: LOAD.expose, optional: true, name: 'users' }] : []),
    { wait: ['2s', '12s'], name: 'calm', phase: 'setup', note: 'The pods are as close together as their rules allow.' },
  ];
}

function recovery(settings: Settings, hasTraffic: boolean): readonly object[] {
  // Requests to a dead pod of a DaemonSet fail until its node is missed.
  const served = { until: { traffic: 'users', is: 'succeeding' }, within: '70s', optional: true, name: 'served' };
  return [
    { ...until('recovered', settings), name: 'recovered' },
    { wait: '5s', name: 'over', note: 'requests that hang have timed out by now' },
    ...(hasTraffic ? [served, { stop: 'users' }] : []),
  ];
}
