/** The options of `wherry fault add`: flag, help and default. */
export const faultOptions: readonly (readonly [string, string, string?])[] = [
  ['--for <duration>', 'how long the fault lasts', '60s'],
  ['--delay <duration>', 'added delay'],
  ['--jitter <duration>', 'maximum random delay on top of --delay'],
  ['--percent <number>', 'percentage of packets to drop; for slow-cpu, of one core'],
  ['--field <change>', 'field to override, for example deployments/default/web:spec.replicas=9'],
  ['--skew <duration>', 'clock offset, for example 1h or -30s'],
  ['--rate <factor>', 'clock speed; 1 is normal'],
  ['--one-way', 'affect only traffic from the first target to the second'],
];
