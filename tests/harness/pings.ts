/** Enough pings that a link with 50 % loss drops neither all nor none. */
export const PINGS = 40;

/** A shell command that sends the pings and always succeeds. */
export const pingLine = (to: string): string => `busybox ping -q -c ${PINGS} -i 0.005 -W 1 ${to} || :`;

/**
 * The echo requests that a machine has received. Unlike replies, they measure one direction only.
 * @param snmp its /proc/net/snmp
 */
export function echoRequestsIn(snmp: string): number {
  const [names = [], values = []] = snmp.match(/^Icmp: .*/gm)?.map((line) => line.split(' ')) ?? [];
  return Number(values[names.indexOf('InEchos')]);
}
