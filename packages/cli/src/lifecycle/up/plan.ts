import { hasClusterData, readRemains } from '@wherry/clusters/home';
import { replacedValues } from '@wherry/presets';
import type Docker from 'dockerode';
import { startFaultExpiry } from '../../daemons/fault-expiry.ts';
import { rejectFaultsOnApi } from '../../daemons/holds.ts';
import { observeDaemons } from '../../daemons/records.ts';
import { killOrphans } from '../../daemons/stop.ts';
import { readSurroundings, type Surroundings } from '../../nodes/taken-ranges.ts';
import { findOfficialPrograms } from '../../official/find-programs.ts';
import { checkOfficialFlags } from '../../official/refusals.ts';
import type { ClusterConfig, UpFlags } from '../../state/config.ts';
import { readCheckedConfig } from '../../state/config-schema.ts';
import { finishDataSwitch } from '../../state/data-switch.ts';
import { usesEncryption } from '../../state/encryption-config.ts';
import { expandShorthands } from '../../state/extra-flags.ts';
import type { TakenRange } from '../../state/ranges/ranges.ts';
import { configure } from '../configure.ts';
import { flagsFromRemains } from '../origins/lost-config.ts';

import type { Plan, Startup } from './startup.ts';

/** Finishes or removes what an interrupted command, or a restart of the host, has left behind. */
export async function recover({ context, layout, progress, faults, hasFaults }: Startup): Promise<void> {
  // The process that ends faults on time may itself have ended with the host.
  if (hasFaults) {
    startFaultExpiry(context, `--name=${layout.name}`);
  }
  rejectFaultsOnApi(layout, faults);
  await killOrphans(context, layout);
  if (await finishDataSwitch(layout)) {
    progress.note('finished an interrupted restore or recovery');
  }
}

/**
 * Combines the recorded configuration, the flags, and the ports and addresses that are free.
 * @param askForNodes tells whether the cluster's API has a Node. It is called only if a change of the ranges depends on that.
 */
export async function makePlan(startup: Startup, given: UpFlags, askForNodes: () => Promise<boolean>): Promise<Plan> {
  const { context, layout, progress, findEngine } = startup;
  const recorded = readCheckedConfig(layout);
  const remains = recorded === undefined && hasClusterData(layout) ? readRemains(layout) : undefined;
  const flags = expandShorthands(remains === undefined ? given : flagsFromRemains(layout, remains, given));
  checkOfficialFlags(flags, recorded);
  for (const warning of replacedValues(given)) {
    progress.note(warning);
  }

  const running = observeDaemons(layout).filter(({ state }) => state !== 'gone');
  let rangesInUse: readonly TakenRange[] = [];
  const known = {
    held: new Set(running.map(({ record }) => record.spec.name)),
    random: context.random,
    isRoot: context.userId === 0,
    hasNodes: async () => recorded?.hollowNodes !== undefined || (await askForNodes()),
    async survey(docker: Docker | undefined): Promise<Surroundings> {
      const surroundings = await readSurroundings(context, layout, docker, recorded?.subnet);
      rangesInUse = [...surroundings.inUse, ...(flags.outerRanges ?? [])];
      return surroundings;
    },
  };
  const configured = await configure(layout.name, flags, recorded, known, findEngine);

  const install = { say: (what: string) => progress.note(what), yes: flags.yes };
  const official = await findOfficialPrograms(context, flags, recorded?.official, install);
  const secretsEncryption = usesEncryption(layout, !!flags.secretsEncryption, !!recorded?.secretsEncryption);
  const config: ClusterConfig = {
    ...configured,
    ...(remains?.storeMembers && { storeMembers: remains.storeMembers }),
    ...(official && { official }),
    ...(secretsEncryption && { secretsEncryption }),
  };
  const isFirst = recorded === undefined && remains === undefined;
  const isNewCluster = isFirst && config.etcd === undefined;
  return { flags, config, recorded, isFirst, isNewCluster, wasRunning: running.length > 0, rangesInUse };
}
