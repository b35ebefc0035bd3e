import { expect, test } from 'vitest';
import { dnsPorts } from './scrape-targets.ts';

test('the Endpoints of kube-dns have every port of its Service', () => {
  expect(dnsPorts({ flags: ['--port=5353', '--metrics-port=9000'] })).toEqual([
    { name: 'dns', port: 5353, protocol: 'UDP' },
    { name: 'dns-tcp', port: 5353, protocol: 'TCP' },
    { name: 'metrics', port: 9000, protocol: 'TCP' },
  ]);
});
