// Killing, pausing and starting on docker-compose. A daemon is a process below `keep`, and a node is a whole container.
// The container of a killed daemon runs on. So it keeps its address and its name, and Docker has nothing to start again.

import { type Context, quoted } from '@wherry/clusters/home';
import { counted } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { type Cluster, type FaultRecord, listLoss, lostPackets, stepsOf } from '@wherry/lab';
import { hintFor, holdOn } from '@wherry/presets';
import { hasStatus } from '../engine/docker.ts';
import { faultsInForce } from '../state/fault-records.ts';
import { plug, restoreLosses, runNft } from './network.ts';
import { hasHooks, type Project, type Service } from './project.ts';
import { OTHER_PEER_PORTS } from './roles.ts';

/** The name under which a worker keeps its engine. */
const ENGINE = 'docker';
const NOT_MODIFIED = 304;
/** A container that has just started has no state for a moment. */
const UNTIL_STATE = 'until [ -d "$state/faults/hits" ]; do sleep 0.02; done';

type Operations = Required<
  Pick<
    Cluster,
    | 'kill'
    | 'start'
    | 'pause'
    | 'resume'
    | 'killNode'
    | 'startNode'
    | 'plug'
    | 'nft'
    | 'countLoss'
    | 'readdress'
    | 'refreshFaults'
    | 'killEngine'
    | 'startEngine'
  >
>;

export function composeOperations(
  context: Context,
  project: Project,
  cluster: Pick<Cluster, 'name' | 'flag' | 'folder'>,
): Operations {
  const inForce = () => faultsInForce(cluster, context.clock.now());
  /** Does nothing if the container is stopped. One that its user has paused is resumed. */
  async function inside(name: string, script: (service: Service) => string): Promise<void> {
    const service = await project.serviceOf(name);
    if (service?.state === 'paused') {
      await project.containerOf(service).unpause();
    }
    if (service !== undefined && service.state !== 'gone') {
      await project.succeed(service, script(service));
    }
  }
  async function inWorkers(script: string): Promise<void> {
    const workers = (await project.services()).filter(({ role }) => role === 'worker');
    await Promise.all(workers.map(({ name }) => inside(name, () => script)));
  }
  /** A container starts with a new network and without state, so it gets the faults in force again. */
  async function startContainer(stopped: Service): Promise<void> {
    await project
      .containerOf(stopped)
      .start()
      .catch((error: unknown) => (hasStatus(error, NOT_MODIFIED) ? undefined : Promise.reject(error)));
    const held = [...stopped.daemons, { name: ENGINE, kind: ENGINE }].filter(
      (daemon) => holdOn(inForce(), daemon)?.state === 'gone',
    );
    const halts = held.map(({ name }) => `halt ${name} KILL`);
    await inside(stopped.name, (service) => [UNTIL_STATE, ...halts, shareFaults(service)].join('\n'));
    await restoreLosses(context, project, cluster, stopped);
  }
  /** A daemon learns only of the faults in which it has a part. */
  function shareFaults({ daemons }: Service): string {
    const isOwn = (step: object) =>
      'fault' in step && 'member' in step && daemons.some(({ name }) => name === step.member);
    const records = inForce().filter((fault) => stepsOf([fault]).some(isOwn));
    const write = (record: FaultRecord) =>
      `printf %s ${quoted(JSON.stringify(record))} >$$.new && mv $$.new ${record.id}.json`;
    // The daemons of a worker share the folder, so one may read it meanwhile.
    return [
      'cd "$state/faults"',
      ...records.map(write),
      `for file in *.json; do case $file in ${[...records.map(({ id }) => `${id}.json`), '-'].join('|')}) ;; *) rm -f "$file" ;; esac; done`,
      ...daemons.map(({ name }) => `signal ${name} WINCH`),
    ].join('\n');
  }

  return {
    kill: (member) => inside(member, () => `halt ${member} KILL`),
    async start(member) {
      const service = await project.serviceOf(member);
      if (service === undefined) {
        throw new Failure(`Compose project "${project.name}" has no container for ${member}`);
      }
      const daemon = (await project.daemonsIn(service)).find(({ name }) => name === member);
      if (daemon?.state !== 'gone' || holdOn(inForce(), daemon)?.state === 'gone') {
        return false;
      }
      if (service.state !== 'gone') {
        await project.succeed(service, `launch ${member}`);
      } else if (daemon.node === undefined) {
        await startContainer(service);
      } else {
        throw new Failure(
          `Node ${daemon.node} is not running: start it with ${hintFor(cluster, `node start ${daemon.node}`)}`,
        );
      }
      return true;
    },
    pause: (member) => inside(member, () => `signal ${member} STOP`),
    resume: (member) => inside(member, () => `signal ${member} CONT`),
    async killNode(node) {
      const service = await project.serviceOf(node);
      if (service === undefined || service.state === 'gone') {
        return undefined;
      }
      await project.containerOf(service).kill();
      return `${counted(service.daemons.length, 'daemon')}, its engine and its containers`;
    },
    async startNode(node) {
      const service = await project.serviceOf(node);
      if (service?.state === 'gone') {
        return startContainer(service);
      }
      const free = service?.daemons.filter((daemon) => holdOn(inForce(), daemon) === undefined) ?? [];
      await inside(node, () => free.map(({ name }) => `launch ${name}`).join('\n'));
    },
    plug: (node, isConnected) => plug(context, project, cluster, node, isConnected),
    async nft(member, script) {
      await runNft(project, member, script);
    },
    countLoss: (member, loss) =>
      runNft(project, member, listLoss(loss)).then(
        (listing) => lostPackets(listing ?? '', loss),
        // The table is not there yet, or has gone with a restart of the container.
        () => undefined,
      ),
    readdress: (member) =>
      inside(member, () =>
        [
          `file=$state/${member}.flags port=${OTHER_PEER_PORTS[0]}`,
          `if grep -qs :$port "$file"; then port=${OTHER_PEER_PORTS[1]}; fi`,
          `printf '%s\\n' --listen-peer-urls=https://0.0.0.0:$port --initial-advertise-peer-urls=https://${member}:$port >"$file"`,
        ].join('\n'),
      ),
    async refreshFaults(member) {
      const service = await project.serviceOf(member);
      if (service?.state === 'running' && hasHooks(service)) {
        await project.succeed(service, shareFaults(service));
      }
    },
    killEngine: () => inWorkers(`halt ${ENGINE} KILL`),
    startEngine: () => inWorkers(`launch ${ENGINE}`),
  };
}
