// The scheduler places pods differently in each run, so a saved experiment looks a node up by what ran on it.
import type { ObjectRecord } from '@wherry/console';
import { lookUpSteps, patternOf, type Step, variableName } from './saved-names.ts';

/** The name of a node, alone or in that of one of its daemons. */
const NODE = /(?<=(?:^|[^\w.-])(?:kubelet-|proxy-)?)node-\d+(?![\w-])/g;
/** This command lists the nodes before the pods. */
const LIST = 'get nodes,pods -A -o wide';
const ENDED = ['Terminating', 'Completed', 'Failed', 'Evicted'];

/** Pods that stand for each other. */
interface Workload {
  /** A regular expression for the line of such a pod, up to its node. */
  readonly line: string;
  /** The node of each pod. */
  readonly nodes: readonly string[];
}

/** Gives each node a variable when it is first named, so that one node stays one and two stay two. */
export class SavedNodes {
  /** The keys are the names that the nodes have in the playground's run. */
  readonly #variables = new Map<string, string>();
  readonly #count: number;

  /** @param count how many nodes the cluster has */
  constructor(count: number) {
    this.#count = count;
  }

  /**
   * @param texts the words of a command or a fault, or manifests
   * @param objects those that existed then
   * @returns the steps that fill the variables of the nodes which the texts name for the first time
   */
  lookUp(texts: readonly string[], objects: readonly ObjectRecord[]): readonly Step[] {
    const named = new Set(texts.flatMap((text) => text.match(NODE) ?? []));
    return [...named]
      .filter((node) => !this.#variables.has(node) && Number(node.replace('node-', '')) <= this.#count)
      .flatMap((node) => {
        const others = [...this.#variables.values()].map((variable) => `(?!{{${variable}}} )`);
        const conditions = this.#conditionsFor(node, workloadsOf(objects));
        const variable = variableName('node', this.#variables.size);
        this.#variables.set(node, variable);
        return lookUpSteps(LIST, `node/${others.join('')}(node-\\d+) ${conditions.join('')}`, variable);
      });
  }

  /** Replaces the names of the nodes that have been looked up. */
  fill(text: string): string {
    return text.replace(NODE, (node) => (this.#variables.has(node) ? `{{${this.#variables.get(node)}}}` : node));
  }

  /**
   * The node has a pod of the workload that depended on it most. It has none of the workloads that it did not have, as
   * far as those are too small to be on every node that is left: no placement may leave the experiment without a node.
   */
  #conditionsFor(node: string, workloads: readonly Workload[]): readonly string[] {
    const share = ({ nodes }: Workload): number => nodes.filter((each) => each === node).length / nodes.length;
    const [present] = workloads.filter((each) => share(each) > 0).sort((a, b) => share(b) - share(a));
    const absent = workloads.filter((each) => share(each) === 0).sort((a, b) => a.nodes.length - b.nodes.length);
    // The workload may have been deleted just before, and its pods may go sooner in another run.
    const conditions = present === undefined ? [] : [`(?=[^]*${present.line} \\1 |(?![^]*${present.line}))`];
    let candidates = (present === undefined ? this.#count : new Set(present.nodes).size) - this.#variables.size;
    for (const { line, nodes } of absent) {
      // A pod on a node that has a variable is usually there in the next run too.
      candidates -= nodes.filter((each) => !this.#variables.has(each)).length;
      if (candidates > 0) {
        conditions.push(`(?![^]*${line} \\1 )`);
      }
    }
    return conditions;
  }
}

function workloadsOf(objects: readonly ObjectRecord[]): readonly Workload[] {
  const pods = objects.filter(({ node, item }) => node !== undefined && !ENDED.includes(item.status));
  const byLine = Map.groupBy(pods, (pod) => {
    const { namespace, name } = pod.item;
    return `\\n${namespace} +pod/${patternOf(pod) ?? name.replaceAll('.', '\\.')} (?!.*Terminating).*`;
  });
  return [...byLine].map(([line, own]) => ({ line, nodes: own.flatMap(({ node }) => node ?? []) }));
}
