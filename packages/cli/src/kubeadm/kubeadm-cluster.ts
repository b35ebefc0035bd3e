// A cluster that kubeadm has installed, on the machines of `wherry up --kubeadm` or on hosts that are reached by ssh.
// All of it is done by scripts on the machines, so it works without the API, and with Wherry's programs as with upstream's.

import type { Context } from '@wherry/clusters/home';
import { withoutUndefined } from '@wherry/formats';
import { type Cluster, whyLacks } from '@wherry/lab';
import { withFaults } from '../faults/fault-lifecycle.ts';
import { Breaking } from './breaking.ts';
import type { Installation } from './installation.ts';
import { MachineLogs } from './machine-logs.ts';
import { FlagChanges } from './manifests.ts';
import { metricsOf } from './probes.ts';
import { Roster } from './roster.ts';
import { installationStatus } from './status.ts';
import { runStepCommand, stepCommands } from './step-commands.ts';
import { storedConfigMaps, storeHashes } from './store.ts';
import { officialVersions } from './versions.ts';

/** A kubelet keeps the log of a container that has ended until the next but one has. That takes at least 10 s. */
const LOG_AGE_MS_MAX = 5000;

export function kubeadmCluster(caller: Context, installation: Installation): Cluster {
  const roster = new Roster(installation, caller);
  const logs = new MachineLogs(installation, roster, caller.clock);
  const flags = new FlagChanges(roster);
  return withFaults(caller, (context) => {
    const api = installation.api(context);
    const breaking = new Breaking(context, { installation, roster, logs, folder: api.folder });
    return {
      ...api,
      async setup() {
        return { ...installation.setup, ...withoutUndefined({ official: await officialVersions(roster) }) };
      },
      whyNotForGuest: async (need) => (typeof need === 'string' ? undefined : whyLacks('hosts', need)),
      async daemons() {
        const daemons = await roster.daemons();
        // A run looks at the daemons all the time, and at the logs perhaps only at its end.
        void logs.keepUp(daemons, LOG_AGE_MS_MAX);
        return daemons;
      },
      members: () => roster.members(),
      status: (isBrief) => installationStatus(installation, roster, isBrief),
      isStarting: (member) => roster.isStarting(member),
      untilHealthy: (members, isWhole) => roster.untilHealthy(context, members, isWhole),
      command: (words) =>
        stepCommands.includes(words[0] ?? '') ? runStepCommand(context, roster, flags, words) : api.command(words),

      logs: () => logs.list(),
      async metrics(name) {
        const member = await roster.program(name);
        const server = (await roster.programs()).find(({ kind, state }) => kind === 'apiserver' && state !== 'gone');
        return metricsOf(roster.host(member.machine), member, roster.host((server ?? member).machine));
      },
      storeHashes: () => storeHashes(roster),
      storedObjects: (path) => storedConfigMaps(roster, path),

      planFault: (request, id) => breaking.planFault(request, id),
      kill: (member) => breaking.kill(member),
      start: (member, command) => breaking.start(member, command),
      pause: (member) => breaking.pause(member),
      resume: (member) => breaking.resume(member),
      killNode: (node) => breaking.killNode(node),
      startNode: (node) => breaking.startNode(node),
      plug: (node, isConnected) => breaking.plug(node, isConnected),
      nft: (node, script) => breaking.nft(node, script),
      countLoss: (node, loss) => breaking.countLoss(node, loss),
    };
  });
}
