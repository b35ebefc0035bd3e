import { createMetrics, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { expect, it } from 'vitest';
import { WebhookCaller } from './webhook-caller.ts';
import { WebhookMetrics } from './webhook-metrics.ts';

it('has the seconds of a call in its metrics', async () => {
  const metrics = createMetrics();
  const clock = new VirtualClock();
  const post = async (_, { body }) => {
    const { uid } = JSON.parse(body).request;
    await clock.sleep(250);
    return { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response: { uid, allowed: true } };
  };
  const caller = new WebhookCaller({
    client: { post },
    metrics: new WebhookMetrics(metrics),
    clock,
    random: seededRandom(1),
    logger: silentLogger,
    credentials: {},
  });
  const context = {
    endsAtMs: Infinity,
    signal: new AbortController().signal,
    latency: { add() {} },
    query: new URLSearchParams(),
  };
  const target = { kind: {}, served: { resource: {} } };
  const attributes = { operation: 'CREATE', dryRun: false, user: { name: 'jane', groups: [], extra: {} } };
  const request = { attributes, original: target, context };
  const webhook = { name: 'slow.example', admissionReviewVersions: ['v1'] };
  const call = { type: 'admit', matched: { hook: { webhook }, target }, request, texts: { object: '{}', old: 'null' } };
  await Promise.all([caller.call(call, () => undefined), clock.advance(1_000)]);
  const labels = 'name=slow.example,operation=CREATE,rejected=false,type=admit';
  expect(await scrape(metrics)).toMatchObject({
    [`apiserver_admission_webhook_admission_duration_seconds_sum{${labels}}`]: 0.25,
  });
});
