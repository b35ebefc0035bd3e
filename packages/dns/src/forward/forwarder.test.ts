import { createMetrics, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { encode } from 'dns-packet';
import { expect, it } from 'vitest';
import { parseQuery, RCODE } from '../wire/query.ts';
import { createForwardMetrics } from './forward-metrics.ts';
import { coreDnsPolicy } from './forward-policy.ts';
import { Forwarder } from './forwarder.ts';

/** @param rcodes of each upstream; undefined for one that is silent */
function forwarderOf(rcodes, inFlightMax = 1000) {
  const clock = new VirtualClock();
  const asked = [];
  const udp = async ({ upstream, request, timeoutMs }) => {
    asked.push(upstream.port);
    const rcode = rcodes[upstream.port];
    if (rcode === undefined) {
      await clock.sleep(timeoutMs).then(() => Promise.reject(new Error('no answer')));
    }
    const response = Buffer.from(request);
    response.writeUInt16BE(0x8180 | rcode, 2);
    return response;
  };
  const forwarder = new Forwarder({
    upstreams: () => rcodes.map((_, port) => ({ address: '192.0.2.1', port })),
    policy: coreDnsPolicy,
    exchanges: { udp, tcp: udp },
    clock,
    random: seededRandom(1),
    logger: silentLogger,
    metrics: createForwardMetrics(createMetrics(), 'dns://:53'),
    inFlightMax,
  });
  const resolve = async (name) => {
    const result = await forwarder.resolve(parseQuery(encode({ questions: [{ type: 'A', name }] })).query);
    return result.kind === 'answer' ? result.message.readUInt16BE(2) & 0xf : result.kind;
  };
  return { clock, asked, resolve };
}

it('as CoreDNS, asks any upstream and relays its SERVFAIL', async () => {
  const { asked, resolve } = forwarderOf([RCODE.NOERROR, RCODE.SERVFAIL]);
  const codes = new Set();
  for (let index = 0; index < 10; index++) {
    codes.add(await resolve(`${index}.example.com`));
  }
  expect([codes, asked.length]).toEqual([new Set([RCODE.NOERROR, RCODE.SERVFAIL]), 10]);
});

it('as CoreDNS, caches SERVFAIL for five seconds', async () => {
  const { clock, asked, resolve } = forwarderOf([RCODE.SERVFAIL]);
  for (const expected of [1, 1, 2]) {
    await resolve('example.com');
    expect(asked.length).toBe(expected);
    await clock.advance(3_000);
  }
});

it('as CoreDNS, asks a silent upstream for five seconds, and then once for each query', async () => {
  const { clock, asked, resolve } = forwarderOf([undefined]);
  for (const expected of [3, 4]) {
    const result = resolve('example.com');
    await clock.advance(5_000);
    expect([await result, asked.length]).toEqual(['failed', expected]);
  }
});

it('as CoreDNS, counts each of identical queries against its limit', async () => {
  const { clock, resolve } = forwarderOf([undefined], 1);
  const both = Promise.all([resolve('example.com'), resolve('example.com')]);
  await clock.advance(5_000);
  expect(await both).toEqual(['failed', 'overloaded']);
});
