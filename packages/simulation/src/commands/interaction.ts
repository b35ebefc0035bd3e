// `exec`, `attach` and `edit` in a simulation. The first two reach the container directly, and not through its kubelet's port.
import { resources } from '@wherry/api';
import { CommandError, type Interaction } from '@wherry/kubectl/portable';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { NeedsRealCluster } from '../cluster/needs-real.ts';
import type { Streams } from '../containers/container.ts';
import { type Input, type Keyboard, NotSimulated, unlessKilled } from '../sh/process.ts';
import type { Waits } from './waits.ts';

/** What a command can ask of the user at a terminal. */
export interface User {
  readonly stdin?: Input | undefined;
  readonly keyboard?: Keyboard | undefined;
  readonly editor?: Editor | undefined;
}

export interface Editor {
  /** @returns the text as the user has left it */
  edit(name: string, text: string): Promise<string>;
  /** Stores a text that could not be applied. */
  keep(name: string, text: string): void;
}

export function simulatedInteraction(cluster: SimulatedCluster, user: User, waits: Waits): Interaction {
  return {
    async openEditedFile({ signal }, name) {
      const { editor } = user;
      if (editor === undefined) {
        throw new NeedsRealCluster('Only the playground has an editor for a simulated cluster');
      }
      let last = '';
      return {
        async edit(text) {
          last = await waits.on(unlessKilled(editor.edit(name, text), signal));
          return last;
        },
        keep() {
          editor.keep(`edit-${name}`, last);
          return `edit-${name}`;
        },
        remove: () => undefined,
      };
    },
    async streamContainer(session, request) {
      const { terminal, signal } = session;
      await authorize(session, request);
      const run = runningContainer(cluster, request);
      const streams: Streams = {
        stdin: request.stdin ? user.stdin : undefined,
        keyboard: request.stdin && user.stdin === undefined ? user.keyboard : undefined,
        stdout: (text) => {
          void terminal.write(text);
        },
        stderr: (text) => {
          if (request.tty) {
            void terminal.write(text);
          } else {
            terminal.err(text.replace(/\n$/, ''));
          }
        },
        signal,
      };
      if (request.kind === 'attach') {
        if (streams.stdin !== undefined) {
          throw new NeedsRealCluster('A pipe into an attached container is not simulated');
        }
        if (run.notSimulated !== undefined) {
          throw new NeedsRealCluster(`Cannot attach: ${run.notSimulated} is not simulated`);
        }
        await waits.on(run.attach(streams));
        return 0;
      }
      const result = await waits.on(run.exec(request.command, streams)).catch((error: unknown) => {
        throw error instanceof NotSimulated
          ? new NeedsRealCluster(`In a container, ${error.message} is not simulated`)
          : error;
      });
      if (typeof result === 'string') {
        throw new CommandError(`Internal error occurred: error executing command in container: ${result}`);
      }
      return result;
    },
  };
}

type Session = Parameters<Interaction['streamContainer']>[0];
type Request = Parameters<Interaction['streamContainer']>[1];

async function authorize({ client }: Session, { pod, kind }: Request): Promise<void> {
  const { name = '', namespace = '' } = pod.metadata ?? {};
  const resourceAttributes = { verb: 'create', resource: 'pods', subresource: kind, name, namespace };
  const { status } = await client.create(resources.selfsubjectaccessreviews, { spec: { resourceAttributes } });
  if (status?.allowed === true) {
    return;
  }
  throw new CommandError(
    `pods "${name}" is forbidden: the user cannot create resource "pods/${kind}" in the namespace "${namespace}"`,
  );
}

function runningContainer({ nodes, processes, world }: SimulatedCluster, { pod, container }: Request) {
  const { nodeName } = pod.spec ?? {};
  if (nodeName === undefined) {
    throw new CommandError(`pod ${pod.metadata?.name} does not have a host assigned`);
  }
  const kubelet = processes.get(`kubelet-${nodeName}`);
  if (kubelet === undefined) {
    throw new NeedsRealCluster(`The node ${nodeName} is hollow, so its containers have no processes`);
  }
  if (kubelet.state !== 'running' || !world.network.isReachable(nodeName)) {
    throw new CommandError(`error dialing backend: the kubelet of ${nodeName} does not answer`);
  }
  const run = nodes.container(pod.metadata?.uid ?? '', container);
  if (run === undefined) {
    throw new CommandError(`unable to upgrade connection: container not found ("${container}")`);
  }
  return run;
}
