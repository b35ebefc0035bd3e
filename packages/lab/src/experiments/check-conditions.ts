// Finds the conditions that could only wait in vain, or would hold for no reason, because of a name in them.
import { parseLabelSelector, type Resource, resources } from '@wherry/api';
import { didYouMean, messageOf, ownValue, suggest } from '@wherry/formats';
import { isCustomGroup } from '../faults/resources.ts';
import { containsProblem } from './check-fields.ts';
import { allSteps, type Condition, type Experiment, type Step } from './experiment.ts';

const systemNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease', 'wherry-lab'];
/** The labels that `create deployment` and `run` give. No controller makes up their values. */
const NAMING_LABEL = /^(?:app|run)==?([\w.-]+)$/;
const CHANGES_CLUSTER = /^(up|node|join|addons|store (member|snapshot restore))\b/;
const READS_FILES = /\s(-[fk]|--filename|--kustomize)/;

const isSaved = (text: string): boolean => text.includes('{{');

const commandsOf = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'run' ? step.command : []));

/** Whether one of these steps can add a daemon or a node. */
export const changesCluster = (steps: readonly Step[]): boolean =>
  commandsOf(steps).some((command) => CHANGES_CLUSTER.test(command));

const readsFiles = (steps: readonly Step[]): boolean =>
  steps.some(({ kind }) => kind === 'load') || commandsOf(steps).some((command) => READS_FILES.test(command));

/** Whether a step may create a Node of this name. A manifest in a file is unlikely to have one that is called like Wherry's. */
export function mayCreateNode(steps: readonly Step[], name: string): boolean {
  const creates = (step: Step): boolean =>
    step.kind === 'apply'
      ? step.objects.some(({ kind, metadata }) => kind === 'Node' && metadata?.name === name)
      : step.kind === 'clients' && step.request.pattern === 'heartbeat' && name.startsWith(`${step.name}-`);
  const isLikeOwn = didYouMean(name.replace(/\d+$/, '1'), ['node-1', 'hollow-node-1']) !== undefined;
  return isSaved(name) || steps.some(creates) || (readsFiles(steps) && !isLikeOwn);
}

/** What the cluster of an experiment has, as far as its file tells. */
export class KnownNames {
  /** Whether the file tells of every object: the run makes its cluster, and no step reads manifests or adds to the cluster. */
  readonly #isComplete: boolean;
  readonly #isSized: boolean;
  readonly #steps: readonly Step[];
  readonly #nodes: readonly string[];
  #words: ReadonlySet<string> | undefined;

  /** @param isSized whether the cluster will be made as the file says */
  constructor({ steps, cluster }: Experiment, isSized: boolean) {
    this.#steps = allSteps(steps);
    this.#isSized = isSized && !changesCluster(this.#steps);
    this.#isComplete = this.#isSized && !readsFiles(this.#steps) && !this.#steps.some(createsWithSaved);
    const numbered = (stem: string, count: number) =>
      Array.from({ length: count }, (_, index) => `${stem}-${index + 1}`);
    this.#nodes = [...numbered('node', cluster.nodes), ...numbered('hollow-node', cluster.hollowNodes)];
  }

  nodeProblem(name: string | undefined): string | undefined {
    if (name === undefined || !this.#isSized || this.#nodes.includes(name) || mayCreateNode(this.#steps, name)) {
      return undefined;
    }
    return `the cluster has no node "${name}"${suggest(name, this.#nodes)}`;
  }

  namespaceProblem(name: string | undefined): string | undefined {
    const advice = name === undefined ? undefined : this.#misspelling(name, systemNamespaces);
    return advice && `no step creates the namespace "${name}"${advice}`;
  }

  /** @param service `namespace/name` */
  serviceProblem(service: string): string | undefined {
    const [namespace, name = ''] = service.split('/');
    const advice = namespace === 'kube-system' ? undefined : this.#misspelling(name, ['kubernetes']);
    return advice ? `no step creates the Service "${name}"${advice}` : this.namespaceProblem(namespace);
  }

  selectorProblem(selector = '', namespace = 'default'): string | undefined {
    try {
      parseLabelSelector(selector.replace(/\{\{[a-z]+\}\}/g, 'saved'));
    } catch (error) {
      return isSaved(selector) ? undefined : `"${selector}" is not a label selector: ${messageOf(error)}`;
    }
    const values = selector.split(',').flatMap((term) => NAMING_LABEL.exec(term.trim())?.[1] ?? []);
    const [advice] = values.flatMap((value) => this.#misspelling(value) ?? []);
    return advice && namespace !== 'kube-system' ? `no step gives the label of "${selector}"${advice}` : undefined;
  }

  /**
   * An experiment may wait for what never comes, so only a near miss counts as a mistake.
   * @returns the end of a message with the name that was meant
   */
  #misspelling(name: string, ofCluster: readonly string[] = []): string | undefined {
    const isKnown = !this.#isComplete || isSaved(name) || ofCluster.includes(name) || this.#allWords().has(name);
    return isKnown ? undefined : didYouMean(name, [...ofCluster, ...this.#allWords()]);
  }

  /** The words of the steps that can create an object. */
  #allWords(): ReadonlySet<string> {
    if (this.#words === undefined) {
      const creating = this.#steps.flatMap((step): readonly unknown[] => {
        if (step.kind === 'apply') {
          return step.objects;
        }
        if (step.kind === 'clients') {
          return [step.request];
        }
        return step.kind === 'run' ? [step.command] : [];
      });
      this.#words = new Set(creating.flatMap((each) => JSON.stringify(each).match(NAME) ?? []));
    }
    return this.#words;
  }
}

/** The name of what it creates may be made of a saved value. */
function createsWithSaved(step: Step): boolean {
  if (step.kind === 'apply') {
    return step.objects.some(({ metadata }) => isSaved(JSON.stringify(metadata)));
  }
  return step.kind === 'run' && /^(create|run|expose|label)\b/.test(step.command) && isSaved(step.command);
}

/** Longer words, such as a padding, are no names. */
const NAME = /(?<![\w.-])[\w.-]{1,253}(?![\w.-])/g;

export function conditionProblem(condition: Condition, known: KnownNames): string | undefined {
  switch (condition.kind) {
    case 'node':
      return known.nodeProblem(condition.node);
    case 'pods':
      return (
        known.selectorProblem(condition.pods, condition.namespace) ??
        known.namespaceProblem(condition.namespace) ??
        known.nodeProblem(condition.onNode) ??
        known.nodeProblem(condition.notOnNode)
      );
    case 'settled':
      return known.namespaceProblem(condition.settled);
    case 'endpoints':
      return known.serviceProblem(condition.endpoints);
    case 'object':
      return objectConditionProblem(condition, known);
    case 'writes':
    case 'leader':
    case 'daemon':
    case 'workloads':
    case 'converged':
    case 'run':
    case 'traffic':
    case 'event':
    case 'fact':
    case 'clients':
      return undefined;
  }
}

function objectConditionProblem(condition: Condition<'object'>, known: KnownNames): string | undefined {
  const { object, exists, contains } = condition;
  if (exists === false && contains !== undefined) {
    return 'an object that does not exist contains nothing: leave out "exists" or "contains"';
  }
  const resource = ownValue<Resource>(resources, object.split('/')[0] ?? '');
  return objectProblem(object, known) ?? (resource && contains && containsProblem(resource, contains));
}

/** @param object `resource/name` or `resource/namespace/name` */
export function objectProblem(object: string, known: KnownNames): string | undefined {
  const [type = '', first, second] = object.split('/');
  const [plural = '', ...group] = type.split('.');
  if (group.length > 0 && !isCustomGroup(group.join('.'))) {
    return `a built-in resource is named without its group, as "${plural}"`;
  }
  if (type === 'nodes') {
    return known.nodeProblem(second ?? first);
  }
  const hasNamespace = second !== undefined && ownValue<Resource>(resources, type)?.namespaced !== false;
  return hasNamespace ? known.namespaceProblem(first) : undefined;
}
