import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { ServiceRule } from '../../packages/proxy/src/plan/service-rules.ts';
import { ADDRESSES, NetnsWorld } from '../../packages/proxy/src/testing/netns-world.ts';
import { ruleTo } from '../../packages/proxy/src/testing/service-rule.ts';
import { printRows, type Row } from './figures.ts';

const POD_IPS = ADDRESSES.IPv4;
const SERVICES = 10_000;
const REPEATS = 7;
const DOWNLOAD_BYTES = 1024 * 2 ** 20;
const DATA_PORT = 9000;
const CHANGES = 50;

/**
 * The cost per packet and per update with many Services. Pods are network namespaces of this machine; downloads
 * between two of them alternate between the pod's address and a Service's.
 */
export async function run(): Promise<void> {
  const rows: Row[] = [];
  for (const [mode, services, goal] of [
    ['nftables', SERVICES, '≥ 0.95 ×'],
    ['userspace', 1, '≥ 0.6 ×'],
  ] as const) {
    const world = new NetnsWorld(`${process.pid}b`);
    try {
      await world.build();
      world.startRunner(mode);
      rows.push(...(await measure(world, mode, services, goal)));
    } finally {
      await world.tearDown();
    }
  }
  printRows(rows);
}

async function measure(world: NetnsWorld, mode: string, services: number, goal: string): Promise<readonly Row[]> {
  const rules = Array.from({ length: services }, (_, index) => serviceRule(index, POD_IPS.pod1));
  const allMs = await world.call('resync', rules);
  await once(world.spawn('pod1', SERVER, `${DATA_PORT}`, `${DOWNLOAD_BYTES}`).stdout ?? process.stdin, 'data');
  const asked = rules[services >> 1] ?? serviceRule(0, POD_IPS.pod1);
  const [direct, served]: [number[], number[]] = [[], []];
  for (let repeat = 0; repeat < REPEATS; repeat++) {
    direct.push(await download(world, POD_IPS.pod1, DATA_PORT));
    served.push(await download(world, asked.clusterIp, asked.port));
  }
  const at = `${mode}, ${services === 1 ? 'one service' : `${services.toLocaleString('en')} services`}`;
  const peer = { name: 'direct', series: direct };
  const path: Row = { number: '21', what: `download by cluster IP: ${at}`, unit: 'MiB/s', ours: served, peer, goal };
  if (services === 1) {
    return [path];
  }
  const changes: number[] = [];
  for (let turn = 0; turn < CHANGES; turn++) {
    const [before, after] = turn % 2 === 0 ? [POD_IPS.pod1, POD_IPS.pod2] : [POD_IPS.pod2, POD_IPS.pod1];
    const change = {
      kind: 'replace',
      previous: serviceRule(7, before),
      rule: serviceRule(7, after),
      why: 'bench',
    } as const;
    changes.push(await world.call('apply', [change]));
  }
  return [
    path,
    { number: '21', what: `one endpoint replaced: ${at}`, unit: 'ms', ours: changes, goal: '≤ 2' },
    { number: '21', what: `all rules made anew: ${at}`, unit: 'ms', ours: [allMs], goal: 'no goal' },
  ];
}

function serviceRule(index: number, ip: string): ServiceRule {
  const target = { kind: 'forward', endpoints: [{ ip, port: DATA_PORT }] } as const;
  const clusterIp = `10.96.${(index >> 8) + 1}.${index & 255}`;
  return ruleTo(target, { key: `bench/s${index}:80/tcp`, clusterIp });
}

/** Arguments: port, bytes to send on each connection. */
const SERVER = `const [port, bytes] = process.argv.slice(1).map(Number); const piece = Buffer.alloc(1 << 20);
  require('net').createServer((s) => { let left = bytes; s.on('error', () => 0);
    const send = () => { while (left > 0) { left -= piece.length; if (!s.write(piece)) return s.once('drain', send); } s.end(); }; send();
  }).listen(port, () => process.stdout.write('up'));`;

/** Arguments: host, port. Prints bytes and milliseconds. */
const CLIENT = `const [host, port] = process.argv.slice(1); const start = performance.now(); let bytes = 0;
  require('net').connect({ host, port, onread: { buffer: Buffer.alloc(1 << 20), callback: (size) => { bytes += size; return true; } } })
    .on('close', () => process.stdout.write(JSON.stringify([bytes, performance.now() - start])));`;

/** @returns MiB/s */
async function download(world: NetnsWorld, host: string, port: number): Promise<number> {
  const client = world.spawn('pod3', CLIENT, host, `${port}`);
  const [bytes = 0, ms = 0] = JSON.parse(await outputOf(client)) as number[];
  if (bytes < DOWNLOAD_BYTES) {
    throw new Error(`Only ${bytes} bytes came from ${host}:${port}`);
  }
  return bytes / 2 ** 20 / (ms / 1000);
}

async function outputOf({ stdout }: ChildProcess): Promise<string> {
  let text = '';
  for await (const chunk of stdout ?? []) {
    text += String(chunk);
  }
  return text;
}
