import { expect, test } from 'vitest';
import { playOnModel } from './model.ts';
import { readRecord } from './record.ts';
import { type Scenario, scenarios } from './scenarios.ts';

const SEED = 1;
const { outcomes } = readRecord();
const modelled = scenarios.filter(({ lostAt }) => lostAt !== 'sender');
const named = (chosen: readonly Scenario[]) => chosen.map((scenario) => [scenario.name, scenario] as const);

/** Two times agree if they differ by at most `ms`, or by at most that factor. */
function expectClose(what: string, modelMs: number, kernelMs: number, ms: number, factor: number): void {
  const lowerMs = Math.min(modelMs, kernelMs);
  const allowedMs = Math.max(lowerMs + ms, lowerMs * factor);
  const message = `${what}: ${modelMs} ms in the model, and ${kernelMs} ms on the kernel`;
  expect(Math.max(modelMs, kernelMs), message).toBeLessThanOrEqual(allowedMs);
}

test('the record has each scenario, and no other', () => {
  expect(Object.keys(outcomes).toSorted()).toEqual(scenarios.map(({ name }) => name).toSorted());
});

test.each(named(modelled.filter(({ percent }) => percent === 100)))('%s', async (name, scenario) => {
  const model = await playOnModel(scenario, SEED);
  const kernel = outcomes[name];
  expectClose('the silence', model.silenceMs, kernel.silenceMs, 1_500, 1.1);
  expect(model.failedMs === undefined).toBe(kernel.failedMs === undefined);
  expectClose('the failure', model.failedMs ?? 0, kernel.failedMs ?? 0, 1_500, 1.1);
});

// Each further loss doubles a wait, so two samples of the same kernel differ by a large factor too.
test.each(named(modelled.filter(({ percent }) => percent < 100)))('%s', async (name, scenario) => {
  // With more clients, the model adds little chance to that of the record.
  const model = await playOnModel({ ...scenario, clients: 3 * scenario.clients }, SEED);
  const kernel = outcomes[name];
  expect(Math.abs(model.silentPercent - kernel.silentPercent)).toBeLessThanOrEqual(8);
  expectClose('the longest silence', model.silenceMs, kernel.silenceMs, 1_500, 1.5);
  expectClose('the median', model.latencyMs[0], kernel.latencyMs[0], 250, 2.5);
  expectClose('the 90th percentile', model.latencyMs[1], kernel.latencyMs[1], 1_000, 2.5);
});

test('a kernel that has dropped its own packet sends it with the next write, so the lab drops at the receiver', () => {
  const name = 'heartbeats, cut of 30 s, in and out';
  expect(outcomes[`${name}, dropped by the sender`].silenceMs).toBeLessThan(31_000);
  expect(outcomes[name].silenceMs).toBeGreaterThan(50_000);
});
