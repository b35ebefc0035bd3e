// The scripts that kill and pause the programs of a machine.
//
// Problem: the computer that has begun a fault may sleep, or lose its connection, and then nobody would end it.
// Idea: before a script changes anything, it leaves its own reversal on the machine, with a timer of systemd for it.
// Invariant: the reversal runs at the timer, at the next boot or when the fault is ended, and removes itself. It does no
// harm if it runs twice, or if the outage never began.
import { quoted } from '@wherry/clusters/home';
import type { ProgramMember } from './members.ts';
import { isUnit, OUTAGES, processName } from './observe.ts';
import { forEachContainer } from './pod-shims.ts';

export interface Outage {
  /** Unique on its machine, and fit for the name of a unit. */
  readonly name: string;
  readonly begin: string;
  readonly end: string;
}

/** The timer is only for when nobody else ends the fault, and records when. */
const TIMER_GRACE_SECONDS = 3;

type Victim = Pick<ProgramMember, 'program' | 'localName'>;

/** A pattern for the name of its pod. */
const podOf = ({ program, localName }: Victim): string =>
  program === 'kube-proxy' ? 'kube-proxy-[a-z0-9]{5}' : localName;
/** A machine may have several DNS servers. */
const labelOf = ({ program, localName }: Victim): string => (program === 'coredns' ? localName : program);

function signal(name: string, victim: Victim): string {
  if (victim.program === 'coredns') {
    return forEachContainer(podOf(victim), `[ $type = sandbox ] || kill -${name} $pid`);
  }
  // A pod of a user's may run a program of the same name, but not in the machine's network namespace.
  return `pkill -${name} --ns 1 --nslist net --exact ${processName(victim.program)} || [ $? = 1 ]`;
}

export function pausing(victim: Victim): Outage {
  return { name: `pause-${labelOf(victim)}`, begin: signal('STOP', victim), end: signal('CONT', victim) };
}

export function killing(victim: Victim): Outage {
  const { program } = victim;
  const name = `kill-${labelOf(victim)}`;
  const kill = signal('KILL', victim);
  if (isUnit(program)) {
    return { name, begin: `${kill}\nsystemctl stop ${program}`, end: `systemctl start --no-block ${program}` };
  }
  // A kubelet learns of an exit from the pod's shim, so it restarts nothing while that is stopped. Afterwards it does what
  // it does after any crash. To take a static pod's manifest away instead would make it wait for the API, which may hang.
  const toShim = (sent: string): string => forEachContainer(podOf(victim), `kill -${sent} "$shim"`);
  return { name, begin: `${toShim('STOP')}\n${kill}`, end: toShim('CONT') };
}

const killingKubelet = killing({ program: 'kubelet', localName: 'kubelet' });

/** The first process of each container is a child of its shim, and takes the others with it. */
const KILL_CONTAINERS = `
shims=$(pgrep --delimiter , --full '^[^ ]*containerd-shim[^ ]* -namespace k8s.io ') || [ $? = 1 ]
[ -z "$shims" ] || pkill -KILL --parent "$shims" || [ $? = 1 ]`;

/** What a power failure does to Kubernetes, for a host without a switch. The host must be disconnected first. */
export const halting: Outage = {
  name: 'halt',
  begin: `${killingKubelet.begin}\n${KILL_CONTAINERS}`,
  end: `[ -e ${OUTAGES}/kill-kubelet ] || ${killingKubelet.end}`,
};

const fileOf = ({ name }: Outage): string => `${OUTAGES}/${name}`;
const unitOf = ({ name }: Outage): string => `wherry-end-${name}`;
const bootUnitOf = (outage: Outage): string => `/etc/systemd/system/${unitOf(outage)}-at-boot.service`;
const BOOT_TARGET = '/etc/systemd/system/multi-user.target.wants';

/** @param forMs undefined for a command such as `daemon kill`, which only another command or a boot undoes */
export function beginScript(outage: Outage, forMs: number | undefined): string {
  const file = fileOf(outage);
  const bootUnit = bootUnitOf(outage);
  const unit = `[Service]\nType=oneshot\nExecStart=/bin/sh -e ${file}\n`;
  const timer = [
    `systemd-run --quiet --collect --unit=${unitOf(outage)}`,
    `--on-active=${Math.ceil((forMs ?? 0) / 1000) + TIMER_GRACE_SECONDS}s`,
    `--timer-property=AccuracySec=100ms --timer-property=RemainAfterElapse=no /bin/sh -e ${file}`,
  ];
  return [
    `if [ -e ${file} ]; then ${stopTimer(outage)}; fi`,
    `mkdir -p ${OUTAGES} ${BOOT_TARGET}`,
    `printf %s ${quoted(endScript(outage))} >${file}`,
    `printf %s ${quoted(unit)} >${bootUnit}`,
    `ln -sf ${bootUnit} ${BOOT_TARGET}/`,
    `sync ${file} ${bootUnit} ${BOOT_TARGET}`,
    ...(forMs === undefined ? [] : [timer.join(' ')]),
    outage.begin,
  ].join('\n');
}

export function endScript(outage: Outage): string {
  const bootUnit = bootUnitOf(outage);
  const link = bootUnit.replace(/^.*\//, `${BOOT_TARGET}/`);
  return [outage.end, stopTimer(outage), `rm -f ${fileOf(outage)} ${bootUnit} ${link}`, ''].join('\n');
}

/** systemctl exits with 5 if there is no such unit. */
const stopTimer = (outage: Outage): string => `systemctl stop --quiet ${unitOf(outage)}.timer || [ $? = 5 ]`;
