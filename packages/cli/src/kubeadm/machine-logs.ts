import type { Context } from '@wherry/clusters/home';
import type { DaemonLog } from '@wherry/lab';
import type { Installation } from './installation.ts';
import { auditLog, LogCopy, programLog } from './logs.ts';
import { BALANCER, type ProgramMember } from './members.ts';
import type { Roster } from './roster.ts';

/** Prints the path of the audit log, if the machine has that file where the API server's pod has it. */
const AUDIT_PATH = String.raw`
path=$(cat /etc/kubernetes/manifests/kube-apiserver.yaml | sed -n 's/.*--audit-log-path=\(\/[^"'\'' ]*\).*/\1/p')
[ ! -f "$path" ] || printf %s "$path"`;

/** The copies of all logs of an installation. */
export class MachineLogs {
  readonly #roster: Roster;
  readonly #clock: Context['clock'];
  /** The keys are the names of the members. */
  readonly #copies = new Map<string, readonly LogCopy[]>();
  readonly #ofBalancer: readonly LogCopy[];

  constructor({ balancer }: Installation, roster: Roster, clock: Context['clock']) {
    this.#roster = roster;
    this.#clock = clock;
    this.#ofBalancer = balancer === undefined ? [] : [new LogCopy(BALANCER, balancer.log, clock)];
  }

  async list(): Promise<readonly DaemonLog[]> {
    for (const member of await this.#roster.programs()) {
      if (!this.#copies.has(member.name)) {
        this.#copies.set(member.name, await this.#open(member));
      }
    }
    return [...[...this.#copies.values()].flat(), ...this.#ofBalancer];
  }

  /** Copies what the logs in use have got, before it is deleted or out of reach. */
  async keepUp(members: readonly { readonly name: string }[], ageMsMax: number): Promise<void> {
    for (const copy of members.flatMap(({ name }) => this.#copies.get(name) ?? [])) {
      await copy.keepUp(ageMsMax);
    }
  }

  async #open(member: ProgramMember): Promise<readonly LogCopy[]> {
    const { name, program, machine } = member;
    const host = this.#roster.host(machine);
    const own = new LogCopy(name, programLog(host, member), this.#clock);
    const { state, problem } = (await this.#roster.machines()).find((each) => each.name === machine) ?? {};
    const canAudit = program === 'kube-apiserver' && state === 'running' && problem === undefined;
    const path = canAudit ? await host.shells.text(AUDIT_PATH) : '';
    return path === '' ? [own] : [own, new LogCopy(name, auditLog(host, path), this.#clock, true)];
  }
}
