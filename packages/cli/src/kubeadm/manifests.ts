// Changes the flags of the control plane's programs as an operator does: in the manifests of their static pods.
import type { Pod } from '@wherry/api';
import { readYaml, toYaml } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { jsonEqual } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { changeExtraFlags, type ExtraFlagChanges, extraFlagOptions, replaceFlags } from '@wherry/presets';
import { asUserError } from '../context/user-error.ts';
import type { ProgramMember } from './members.ts';
import { controlPlanePrograms } from './observe.ts';
import type { Roster } from './roster.ts';

const POLL_MS = 250;
/** A kubelet first replaces the mirror pod, and waits a minute for an API server that hangs without its store. */
const REPLACE_MS_MAX = 240_000;

/** A kubelet reads every file of that folder, so the draft is beside it. */
const WRITE = `
draft=$(mktemp -p /etc/kubernetes) &&
  printf %s "$2" >"$draft" &&
  mv "$draft" "$1"`;

const manifestOf = ({ program }: ProgramMember): string => `/etc/kubernetes/manifests/${program}.yaml`;

/** @returns whether the manifest has changed, so that the kubelet will replace the pod */
export async function changeCommand(
  roster: Roster,
  member: ProgramMember,
  change: (command: readonly string[]) => readonly string[],
): Promise<boolean> {
  const { shells } = roster.host(member.machine);
  const pod = readYaml(await shells.text('cat "$1"', [manifestOf(member)])).value as Pod;
  const [container, ...others] = pod.spec?.containers ?? [];
  const before = container?.command ?? [];
  const command = change(before);
  if (jsonEqual(command.toSorted(), before.toSorted())) {
    return false;
  }
  const changed = { ...pod, spec: { ...pod.spec, containers: [{ ...container, command }, ...others] } };
  await shells.run(WRITE, [manifestOf(member), toYaml(changed)]);
  return true;
}

/** `up --etcd-arg …` and the like, for one run of the lab. */
export class FlagChanges {
  readonly #roster: Roster;
  /** Maps each member to the command that it had before the run changed any flag. */
  readonly #first = new Map<string, readonly string[]>();

  constructor(roster: Roster) {
    this.#roster = roster;
  }

  /** Replaces one pod after the other, so that the store keeps its quorum. */
  async apply(context: Context, changes: ExtraFlagChanges): Promise<void> {
    const given = asUserError(() => changeExtraFlags(undefined, changes, (path) => path)) ?? {};
    for (const { option, key, kind } of extraFlagOptions.filter(({ key }) => changes[key] !== undefined)) {
      const members = (await this.#roster.programs()).filter((member) => member.kind === kind);
      if (members.length === 0 || !members.every(({ program }) => controlPlanePrograms.includes(program))) {
        throw new Failure(`Cannot use --${option} on machines: only the flags of static pods can change there`);
      }
      const set = Object.entries(given[kind] ?? {}).map(([name, value]) => `--${name}=${value}`);
      const removed = (changes[key] ?? []).flatMap((change) => /^(?:--)?([^=]+)-$/.exec(change)?.[1] ?? []);
      for (const member of members) {
        const change = (command: readonly string[]) => {
          const first = this.#first.get(member.name) ?? command;
          this.#first.set(member.name, first);
          return replaceFlags(withoutChanges(command, first, removed), set);
        };
        if (await changeCommand(this.#roster, member, change)) {
          await this.#untilReplaced(context, member);
        }
      }
    }
  }

  async #untilReplaced(context: Context, { name, pid }: ProgramMember): Promise<void> {
    const { clock, signal } = context;
    const endMs = clock.monotonicMs() + REPLACE_MS_MAX;
    while ([pid, undefined].includes((await this.#roster.program(name)).pid)) {
      if (clock.monotonicMs() > endMs) {
        throw new Failure(`${name} does not run with its new flags: see "wherry daemon logs ${name}"`);
      }
      await clock.sleep(POLL_MS, signal);
    }
    await this.#roster.untilHealthy(context, [name], true);
  }
}

/** A flag that the run has changed gets its first value again. One that it has not changed is removed. */
export function withoutChanges(
  command: readonly string[],
  first: readonly string[],
  names: readonly string[],
): readonly string[] {
  const isNamed = (word: string): boolean => names.some((name) => word.startsWith(`--${name}=`));
  const former = first.filter((word) => isNamed(word) && !command.includes(word));
  return [...command.filter((word) => !isNamed(word)), ...former];
}
