/** So many that a link which loses half of them loses neither all nor none. */
export const PINGS = 40;

/** A shell's line that sends them, whatever becomes of them. */
export const pingLine = (to: string): string => `busybox ping -q -c ${PINGS} -i 0.005 -W 1 ${to} || :`;

/** How many pings a machine has got so far: unlike answers, that tells of one direction alone. @param snmp its /proc/net/snmp */
export function echoRequestsIn(snmp: string): number {
  const [names = [], values = []] = snmp.match(/^Icmp: .*/gm)?.map((line) => line.split(' ')) ?? [];
  return Number(values[names.indexOf('InEchos')]);
}
