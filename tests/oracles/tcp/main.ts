// Records what this kernel's TCP does in each scenario. `npm run oracle:tcp` starts it in a network namespace of its own.
import { readFileSync } from 'node:fs';
import { loadavg, networkInterfaces, release, setPriority } from 'node:os';
import { playOnKernel } from './kernel.ts';
import { writeRecord } from './record.ts';

if (Object.keys(networkInterfaces()).length > 0) {
  throw new Error(
    'The recorder adds addresses and rules, so it needs an empty network namespace: use "npm run oracle:tcp"',
  );
}
// A recorder that waits for the CPU would measure that.
setPriority(-15);
const outcomes = await playOnKernel();
writeRecord({
  kernel: release(),
  congestionControl: readFileSync('/proc/sys/net/ipv4/tcp_congestion_control', 'utf8').trim(),
  load: Math.round(loadavg()[0] ?? 0),
  outcomes,
});
// Connections that are stalled would keep the process alive for minutes.
process.exit(0);
