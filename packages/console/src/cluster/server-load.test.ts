import { expect, test } from 'vitest';
import { nextClientsLoad, nextLoad } from './server-load.ts';

const metrics = (lists, seconds, rejected) => `
apiserver_flowcontrol_current_inqueue_requests{priority_level="a"} 30
apiserver_flowcontrol_current_inqueue_requests{priority_level="b"} 10
apiserver_current_inflight_requests{request_kind="readOnly"} 2
apiserver_request_total{verb="LIST",code="200"} ${lists}
apiserver_request_total{verb="LIST",code="429"} ${rejected}
apiserver_request_duration_seconds_count{verb="LIST"} ${lists}
apiserver_request_duration_seconds_sum{verb="LIST"} ${seconds}
apiserver_request_duration_seconds_count{verb="WATCH"} ${lists}
apiserver_request_duration_seconds_sum{verb="WATCH"} ${300 * lists}
`;

test('the load is that since the last reading, without watches, and begins anew after a restart', () => {
  const first = nextLoad(undefined, metrics(10, 1, 5), 1_000);
  const second = nextLoad(first, metrics(14, 3, 25), 3_000);
  const restarted = nextLoad(second, metrics(1, 1, 0), 5_000);
  expect([first.view, second.view, restarted.view]).toEqual([
    { queue: 42 },
    { queue: 42, latencyMs: 500, rejected: 10 },
    { queue: 42 },
  ]);
});

test('the CPU is the share of a core that the process has used since the last reading', () => {
  const using = (seconds) => `${metrics(10, 1, 5)}process_cpu_seconds_total ${seconds}\n`;
  const first = nextLoad(undefined, using(3), 1_000);
  expect(nextLoad(first, using(3.5), 3_000).view.cpuPercent).toBe(25);
});

test('clients that all wait have their number as the queue, and the latency of those that ended last', () => {
  const clients = (waiting, ended, waitedMs, isStopped = false) => [{ waiting, ended, waitedMs, isStopped }];
  const calm = nextClientsLoad(undefined, clients(0, 150, 15_000));
  const timedOut = nextClientsLoad(calm, clients(140, 160, 75_000));
  const waiting = nextClientsLoad(timedOut, clients(150, 160, 75_000));
  expect([timedOut.view, waiting.view]).toEqual([
    { queue: 140, latencyMs: 6_000 },
    { queue: 150, latencyMs: 6_000 },
  ]);
  expect(nextClientsLoad(waiting, clients(0, 160, 75_000, true))).toBeUndefined();
});
