import { afterEach, describe, expect, it, vi } from 'vitest';
import { createMetrics } from '../ops/metrics.ts';
import { addProcessMetrics } from './process-metrics.ts';

const read = (text: string, name: string): number => Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)?.[1]);

describe('addProcessMetrics', () => {
  afterEach(() => void vi.restoreAllMocks());

  it('reports resource use under the metric names of upstream', async () => {
    vi.spyOn(Date, 'now').mockReturnValue(1_000_000);
    vi.spyOn(process, 'uptime').mockReturnValue(40);
    const cpuUsage = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 2e6, system: 1e6 });
    const { registry } = createMetrics();
    addProcessMetrics(registry);
    const first = await registry.metrics();
    expect(read(first, 'process_resident_memory_bytes')).toBeGreaterThan(10 << 20);
    expect(read(first, 'process_start_time_seconds')).toBe(960);
    expect(read(first, 'process_cpu_seconds_total')).toBe(3);
    // A second scrape must not add the total again.
    cpuUsage.mockReturnValue({ user: 3e6, system: 1e6 });
    expect(read(await registry.metrics(), 'process_cpu_seconds_total')).toBe(4);
  });

  it.runIf(process.platform === 'linux')('reports what only /proc tells', async () => {
    const { registry } = createMetrics();
    addProcessMetrics(registry);
    const text = await registry.metrics();
    expect(read(text, 'process_virtual_memory_bytes')).toBeGreaterThan(10 << 20);
    expect(read(text, 'process_open_fds')).toBeGreaterThan(2);
    expect(read(text, 'process_max_fds')).toBeGreaterThan(2);
  });
});
