// Linux answers for its bridges' addresses on every link, and Docker may forward to them. So a neighbour that
// sets a route through this host would reach a cluster's gateway, nodes and pods, although nothing listens on its link.

import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';

/** Names the cluster's table of nftables, and marks its rules of iptables. */
const nameOf = (cluster: string): string => `wherry-private-${cluster}`;

const iptablesPrograms = { IPv4: 'iptables', IPv6: 'ip6tables' } as const;

const MANGLE = ['-w', '5', '-t', 'mangle'];

/** This host itself, and the containers on Docker's default network. */
const localLinks = ['lo', 'docker0'];

/**
 * Drops what reaches these ranges or the cluster's bridge by another link, except for translated connections: the replies
 * to pods, and published ports. The rules apply after routing. With br_netfilter, the hook before it also sees what other
 * bridges only pass on, such as the traffic between the pods of machines or of kind, which have the same range.
 * @throws Failure if neither nft nor iptables takes the rules
 */
export async function keepOutNeighbours(
  context: Context,
  cluster: string,
  bridge: string,
  ranges: readonly string[],
): Promise<void> {
  const links = [...localLinks, bridge];
  if (await tryNft(context, tableScript(cluster, bridge, links, ranges))) {
    return;
  }
  await removeIptablesRules(context, cluster);
  const selectors = [
    ...ranges.map((cidr) => ({ family: familyOf(cidr), chain: ['INPUT', '-d', cidr] })),
    ...[...new Set(ranges.map(familyOf))].map((family) => ({ family, chain: ['FORWARD', '-o', bridge] })),
  ];
  for (const { family, chain } of selectors) {
    const selector = [...chain, '-m', 'comment', '--comment', nameOf(cluster)];
    const insert = (...rule: readonly string[]) =>
      run(context, iptablesPrograms[family], [...MANGLE, '-I', ...selector, ...rule]);
    await insert('-m', 'conntrack', '!', '--ctstate', 'SNAT,DNAT', '-j', 'DROP');
    for (const link of links) {
      await insert('-i', link, '-j', 'ACCEPT');
    }
  }
}

/** Removes the rules of `keepOutNeighbours`, if there are any. */
export async function admitNeighbours(context: Context, cluster: string): Promise<void> {
  if (!(await tryNft(context, removalScript(cluster)))) {
    await removeIptablesRules(context, cluster);
  }
}

/** Adding the table first makes its deletion succeed whether it exists or not. */
const removalScript = (cluster: string): string =>
  `add table inet ${nameOf(cluster)}\ndelete table inet ${nameOf(cluster)}`;

function tableScript(cluster: string, bridge: string, links: readonly string[], ranges: readonly string[]): string {
  const table = `inet ${nameOf(cluster)}`;
  return [
    removalScript(cluster),
    `add table ${table}`,
    `add chain ${table} ranges`,
    ...links.map((link) => `add rule ${table} ranges iifname "${link}" accept`),
    `add rule ${table} ranges ct status snat,dnat accept`,
    ...ranges.map((cidr) => `add rule ${table} ranges ${familyOf(cidr) === 'IPv4' ? 'ip' : 'ip6'} daddr ${cidr} drop`),
    `add chain ${table} input { type filter hook input priority -150; }`,
    `add rule ${table} input jump ranges`,
    `add chain ${table} forward { type filter hook forward priority -150; }`,
    `add rule ${table} forward oifname "${bridge}" jump ranges`,
    `add rule ${table} forward oifname "${bridge}" drop`,
  ].join('\n');
}

/** @returns false if this host has no nft, or its kernel no nftables */
async function tryNft(context: Context, script: string): Promise<boolean> {
  try {
    await run(context, 'nft', [script]);
    return true;
  } catch (error) {
    if (error instanceof Failure) {
      return false;
    }
    throw error;
  }
}

async function removeIptablesRules(context: Context, cluster: string): Promise<void> {
  for (const program of Object.values(iptablesPrograms)) {
    const listed = await run(context, program, [...MANGLE, '-S']).catch((error: unknown) => {
      // A table that cannot be listed has taken no rule either.
      if (error instanceof Failure) {
        return '';
      }
      throw error;
    });
    const rules = listed.split('\n').map((line) => line.replaceAll('"', '').split(' '));
    for (const [, ...rule] of rules.filter((words) => words.includes(nameOf(cluster)))) {
      await run(context, program, [...MANGLE, '-D', ...rule]);
    }
  }
}

/** Ctrl-C does not interrupt it, because the rules are removed after an interruption too. */
async function run({ environment }: Context, name: string, args: readonly string[]): Promise<string> {
  const program = findSystemProgram(name, environment);
  if (program === undefined) {
    throw new Failure(
      `Cannot keep other hosts from the cluster's network without ${name}: install the package nftables`,
    );
  }
  return runProgram(program, args, { environment, detached: true });
}
