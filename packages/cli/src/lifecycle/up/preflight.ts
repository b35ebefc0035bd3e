import { networkInterfaces } from 'node:os';
import type { ClusterLayout } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { describeCheck } from '../../checks/check.ts';
import { preflight } from '../../checks/preflight.ts';
import { checkRanges, rangesOf } from '../../checks/range-clashes.ts';
import { tryFlags } from '../../daemons/check-flags.ts';
import { configPaths } from '../../daemons/config-files.ts';
import { isolationWarnings } from '../../daemons/isolation.ts';
import { observeDaemons } from '../../daemons/records.ts';
import { dockerAt } from '../../engine/docker.ts';
import { checkNetworkOpens } from '../../nodes/network.ts';
import { ALL_ADDRESSES, isPrivate, LOOPBACK } from '../../specs/addresses.ts';
import { isFree, portInUse } from '../../specs/ports.ts';
import { type ClusterConfig, nodeNetwork } from '../../state/config.ts';
import { checkNodeControllers } from '../../state/controllers.ts';
import type { DaemonSpec } from '../../state/daemon-spec.ts';
import { changedKinds } from '../../state/extra-flags.ts';
import { checkContainerdFolder } from '../containerd.ts';
import { ensureNodePrograms } from '../node-programs.ts';
import { checkOfficialMounts, checkUsersKubeletFiles } from '../official-kubelet-files.ts';
import { rejectForeignEtcd } from '../origins/foreign-etcd.ts';

import { engineHost, type Plan, type Startup, specsOf } from './startup.ts';

/** Checks that this machine can run the configuration, and installs the programs that its nodes need. */
export async function checkMachine(startup: Startup, { flags, config, recorded, rangesInUse }: Plan): Promise<void> {
  const { context, layout, progress } = startup;
  if (recorded === undefined) {
    checkNodeControllers(config);
  }
  if (config.runtime === 'containerd' && config.nodes > 0) {
    checkContainerdFolder(layout, config);
  }
  checkOfficialMounts(layout, config, recorded, flags.mount);
  preflight(context, config, progress);

  const clash = nodeNetwork(config) && checkRanges(config, rangesOf(config), rangesInUse);
  if (clash !== undefined) {
    progress.note(`${clash.name}: ${describeCheck(clash)}`);
  }
  await checkPorts(layout, config);
  const host = isPrivate(config) ? undefined : await engineHost(startup, config);
  if (host !== undefined) {
    await checkNetworkOpens(dockerAt(host), layout, config.bindAddress ?? ALL_ADDRESSES);
  }
  if (config.etcd !== undefined && !flags.etcdAdopt) {
    await rejectForeignEtcd(context, layout, config.etcd, recorded?.etcd);
  }
  await ensureNodePrograms(context, config, flags, { say: (what) => progress.note(what), yes: flags.yes });
}

/**
 * Lets one daemon of each kind parse the user's flags and files, so that a mistyped one stops no running daemon.
 * @returns the daemons whose flags change
 */
export async function checkDaemonFlags(startup: Startup, { flags, config }: Plan): Promise<readonly DaemonSpec[]> {
  const { context, layout, progress } = startup;
  const specs = specsOf(startup, config);
  const firstOf = (kind: string) => specs.find((spec) => spec.kind === kind);
  const warn = (warnings: readonly string[]): void => {
    for (const warning of warnings) {
      progress.note(warning);
    }
  };

  for (const [kind, own] of Object.entries(config.extraFlags ?? {})) {
    const first = firstOf(kind);
    warn(first === undefined ? [] : await isolationWarnings(first, Object.keys(own)));
  }
  if (config.official?.kubelet !== undefined) {
    warn(await checkUsersKubeletFiles(config, layout));
  }

  const kinds = changedKinds(flags);
  // A configuration file may have changed although no flag has.
  const withFiles = specs.filter((spec) => configPaths(spec).length > 0).map(({ kind }) => kind);
  for (const kind of new Set([...kinds, ...withFiles])) {
    const first = firstOf(kind);
    if (first !== undefined) {
      warn(await tryFlags(context, first));
    } else if (config.extraFlags?.[kind] !== undefined) {
      throw new Failure(`Cannot give flags to a ${kind}: cluster "${config.name}" has none`);
    }
  }
  return specs.filter(({ kind }) => kinds.includes(kind));
}

/** Checks the ports and address that the user chose, so that a conflict is reported here and not in a daemon's log. */
async function checkPorts(layout: ClusterLayout, { ports, bindAddress }: ClusterConfig): Promise<void> {
  const own = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  if (
    bindAddress !== undefined &&
    bindAddress !== ALL_ADDRESSES &&
    !own.some(({ address }) => address === bindAddress)
  ) {
    throw new Failure(`Cannot listen on ${bindAddress}: this machine has no such address. Give another --bind-address`);
  }
  const held = observeDaemons(layout).flatMap(({ record, state }) => (state === 'gone' ? [] : record.spec.addresses));
  const chosen = [
    { port: ports.apiserver, flag: '--port' },
    ...(ports.published ?? []).map(({ port }) => ({ port, flag: '--publish' })),
  ];
  for (const { port, flag } of chosen) {
    if (!held.includes(`${LOOPBACK}:${port}`) && !(await isFree(port))) {
      throw portInUse(port, flag);
    }
  }
}
