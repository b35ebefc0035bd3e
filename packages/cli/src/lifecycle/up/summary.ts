import type { Node } from '@wherry/api';
import type { Context } from '@wherry/clusters/home';
import { counted } from '@wherry/formats';
import { table } from '@wherry/kubectl';
import { commandFor } from '@wherry/presets';
import { shippedPath, typedCommand } from '../../bundles/invocation.ts';
import { LOOPBACK } from '../../specs/addresses.ts';
import type { ClusterConfig } from '../../state/config.ts';
import { kubectlCommand, objectCommand } from '../next-commands.ts';
import { isReady } from '../wait.ts';
import type { UpResult } from './up.ts';

/** What `up` prints at the end. A cluster inside a container sends it to the host as JSON. */
export interface UpSummary {
  readonly config: ClusterConfig;
  /** Rows of the node table. */
  readonly nodes: readonly (readonly string[])[];
}

export const nodeColumns: readonly string[] = ['NAME', 'STATUS', 'INTERNAL-IP', 'VERSION', 'CONTAINER-RUNTIME'];

export function nodeRow(node: Node): string[] {
  return [
    node.metadata?.name ?? '',
    isReady(node) ? 'Ready' : 'NotReady',
    node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '<none>',
    node.status?.nodeInfo?.kubeletVersion ?? '',
    node.status?.nodeInfo?.containerRuntimeVersion ?? '',
  ];
}

export function summarizeUp({ config, nodes }: UpResult): UpSummary {
  return { config, nodes: nodes.map(nodeRow) };
}

/** @param container the container that the cluster runs in, if any */
export function showSummary(
  context: Context,
  { config, nodes }: UpSummary,
  kubeconfig: string,
  container: string | undefined,
): void {
  const { out } = context.terminal;
  const wherry = typedCommand(context);
  const typed = (words: string): string => commandFor(config, words, wherry);
  const published = config.ports.published ?? [];
  if (nodes.length > 0) {
    out(`${table([...nodeColumns], nodes)}\n`);
  }
  if (config.hollowNodes !== undefined) {
    out(`${counted(config.hollowNodes, 'hollow node')}: ${shippedPath(context, 'docs/use/hollow-nodes.md')}\n`);
  }
  for (const { port, target } of published) {
    out(`${LOOPBACK}:${port} leads to port ${target} of the cluster`);
  }
  if (container !== undefined) {
    out(`The cluster runs inside container ${container}, and the addresses of nodes and pods are reached only there.`);
    if (published.length === 0) {
      out(`"${typed('up --publish 30080')}" publishes a NodePort on ${LOOPBACK}.`);
    }
  }
  if (container !== undefined || published.length > 0) {
    out('');
  }
  out('Next:');
  const suggest = (words: string): void => out(`  ${objectCommand(context, config, kubeconfig, wherry, words)}`);
  if (config.nodes > 0) {
    suggest(`apply -f ${shippedPath(context, 'examples/echo.yaml')}`);
    suggest('get pods -o wide');
  } else if (config.hollowNodes !== undefined) {
    suggest('create deployment many --image=any --replicas=100');
    suggest('get nodes -l type=hollow');
  } else {
    suggest('get namespaces');
    out(`  ${typed('status')}`);
  }
  out(`  ${kubectlCommand(kubeconfig)}`);
  if (config.hollowReason === undefined) {
    return;
  }
  out('\nThe nodes are hollow: pods say Running, but no container runs and no Job ends.');
  out(`Why: ${config.hollowReason}.`);
  out(`For real nodes, do that and then: ${typed('up')}`);
}
