import { createMetrics, silentLogger, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { expect, test } from 'vitest';
import { probePeers } from './prober.ts';

test("the metrics have a peer's smoothed round-trip time in seconds, and its failures", async () => {
  const clock = new VirtualClock();
  const metrics = createMetrics();
  const link = {
    counts: { sentFailures: 3, sentBytes: 100, disconnections: 1 },
    isUp: true,
    probe: () => clock.sleep(64).then(() => clock.now()),
  };
  const replica = { options: { memberId: 10 }, cluster: { member: () => undefined } };
  const stop = new AbortController();
  const probing = probePeers(
    { replica, links: new Map([[11, link]]) },
    { clock, metrics, logger: silentLogger },
    stop.signal,
  );
  await clock.advance(11_000);
  stop.abort();
  await probing;
  expect(await scrape(metrics)).toMatchObject({
    // Each of the two samples moves the time an eighth of the way to 64 ms.
    'etcd_network_peer_round_trip_time_seconds_sum{To=b}': 0.023,
    'etcd_network_peer_sent_failures_total{To=b}': 3,
  });
});
