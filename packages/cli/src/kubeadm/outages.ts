// The scripts that kill and pause the programs of a machine.
//
// Problem: the computer that has begun a fault may sleep, or lose its connection, and then nobody would end it.
// Idea: before a script changes anything, it leaves its own reversal on the machine, with a timer of systemd for it.
// Invariant: the reversal runs at the timer, at the next boot or when the fault is ended, and removes itself. It does no
// harm if it runs twice, or if the outage never began.
import { quoted } from '../host/shell-quote.ts';
import { isUnit, type MachineProgram, OUTAGES, processName } from './observe.ts';

export interface Outage {
  /** Unique on its machine, and fit for the name of a unit. */
  readonly name: string;
  readonly begin: string;
  readonly end: string;
}

/** The timer is only for when nobody else ends the fault, and records when. */
const TIMER_GRACE_SECONDS = 3;

/** A pod of a user's may run a program of the same name, but not in the machine's network namespace. */
const signal = (name: string, program: MachineProgram): string =>
  `pkill -${name} --ns 1 --nslist net --exact ${processName(program)} || [ $? = 1 ]`;

export function pausing(program: MachineProgram): Outage {
  return { name: `pause-${program}`, begin: signal('STOP', program), end: signal('CONT', program) };
}

export function killing(program: MachineProgram): Outage {
  const name = `kill-${program}`;
  const kill = signal('KILL', program);
  if (isUnit(program)) {
    return { name, begin: `${kill}\nsystemctl stop ${program}`, end: `systemctl start --no-block ${program}` };
  }
  if (program === 'kube-proxy') {
    // It stays down for as long as its kubelet does.
    return { name, begin: kill, end: '' };
  }
  // The kubelet would restart a static pod, so its manifest is set aside. The kubelet answers that with SIGTERM, which a
  // stopped process cannot act on.
  const manifest = `/etc/kubernetes/manifests/${program}.yaml`;
  const aside = `/etc/kubernetes/killed-${program}.yaml`;
  const move = (from: string, to: string): string => `if [ -e ${from} ]; then mv ${from} ${to}; fi`;
  const begin = [signal('STOP', program), move(manifest, aside), kill].join('\n');
  return { name, begin, end: `${signal('CONT', program)}\n${move(aside, manifest)}` };
}

/** The first process of each container is a child of its shim, and takes the others with it. */
const KILL_CONTAINERS = `
shims=$(pgrep --delimiter , --full '^[^ ]*containerd-shim[^ ]* -namespace k8s.io ') || [ $? = 1 ]
[ -z "$shims" ] || pkill -KILL --parent "$shims" || [ $? = 1 ]`;

/** What a power failure does to Kubernetes, for a host without a switch. The host must be disconnected first. */
export const halting: Outage = {
  name: 'halt',
  begin: `${killing('kubelet').begin}\n${KILL_CONTAINERS}`,
  end: `[ -e ${OUTAGES}/kill-kubelet ] || ${killing('kubelet').end}`,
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
