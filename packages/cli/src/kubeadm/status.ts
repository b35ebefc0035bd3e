import type { ClusterStatus } from '@wherry/lab';
import type { Installation } from './installation.ts';
import { membersOf } from './members.ts';
import { examine, isUpstreamProgram, problemsOf } from './observe.ts';
import type { Roster } from './roster.ts';
import { type VersionedProgram, withVersions } from './versions.ts';

/** @param isBrief whether to leave out the versions, for which processes are started */
export async function installationStatus(
  installation: Installation,
  roster: Roster,
  isBrief = false,
): Promise<ClusterStatus> {
  const [observed, roles] = await Promise.all([Promise.all(installation.hosts.map(examine)), roster.members()]);
  const versioned = observed.map(async (status) =>
    isBrief ? status.programs : withVersions(roster.host(status.name), status),
  );
  const programs: readonly VersionedProgram[] = (await Promise.all(versioned)).flat();
  const daemons = membersOf(observed).flatMap(({ name, localName }) => {
    const found = programs.filter((each) => each.name === localName);
    const leader = roles.some((member) => member.name === name && member.leader);
    return found.map((status) => ({ ...status, name, leader }));
  });
  const official = daemons.flatMap(({ implementation, program }) =>
    implementation === 'official' && isUpstreamProgram(program) ? program : [],
  );
  const machines = observed.map(({ name, address, state, bare }) => ({ name, address, state, bare }));
  const { notes = [], isIntact, ...described } = await installation.describe({ machines, official });
  const silent = observed.filter(({ problem }) => problem !== undefined).flatMap(problemsOf);
  return {
    ...described,
    daemons,
    isIntact: isIntact && observed.flatMap(problemsOf).length === 0,
    columns: [
      { header: 'PROGRAM', cells: daemons.map(({ implementation }) => implementation ?? '-') },
      { header: 'VERSION', cells: daemons.map(({ version }) => version ?? '-') },
    ],
    notes: [...silent, ...notes],
  };
}
