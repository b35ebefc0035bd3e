import { createMetrics, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { countedTransport } from './counted-transport.ts';

it('counts responses by status code, and requests without one', async () => {
  const metrics = createMetrics();
  const scripted = new ScriptedTransport(({ path }) => (path === '/gone' ? undefined : json({}, 404)));
  const transport = countedTransport(scripted, 'https://10.0.0.1:6443', metrics);
  await transport.request({ method: 'GET', path: '/api' });
  await expect(transport.request({ method: 'GET', path: '/gone' })).rejects.toThrow('Connection refused');
  const text = await metrics.registry.metrics();
  expect(text).toContain('rest_client_requests_total{code="404",host="10.0.0.1:6443",method="GET"} 1');
  expect(text).toContain('rest_client_requests_total{code="<error>",host="10.0.0.1:6443",method="GET"} 1');
});

it('measures the latency of requests other than watches', async () => {
  const metrics = createMetrics();
  const clock = new VirtualClock();
  const slow = new ScriptedTransport(() => clock.sleep(250).then(() => json({})));
  const transport = countedTransport(slow, 'https://api', metrics, clock);
  const sent = ['/api', '/api/v1/pods?watch=true'].map((path) => transport.request({ method: 'GET', path }));
  await Promise.all([...sent, clock.advance(250)]);
  expect(await metrics.registry.metrics()).toContain(
    'rest_client_request_duration_seconds_sum{host="api",verb="GET"} 0.25\n',
  );
});

it("names the request of a failed connection in Go's words, and keeps the code", async () => {
  const refused = Object.assign(new Error('connect ECONNREFUSED 10.0.0.1:6443'), { code: 'ECONNREFUSED' });
  const transport = countedTransport(
    { request: () => Promise.reject(refused) },
    'https://10.0.0.1:6443',
    createMetrics(),
  );
  await expect(transport.request({ method: 'POST', path: '/api/v1/nodes' })).rejects.toMatchObject({
    code: 'ECONNREFUSED',
    message: 'Post "https://10.0.0.1:6443/api/v1/nodes": dial tcp 10.0.0.1:6443: connect: connection refused',
  });
});
