import { expect, it } from 'vitest';
import { exposition } from './exposition.ts';

it('writes families as Prometheus reads them, and no empty ones', () => {
  const samples = [
    { labels: { pod: 'a"b\\c\n' }, value: 1.5, atMs: 1000.4 },
    { labels: {}, value: 2 },
  ];
  const text = exposition([
    { name: 'x_total', help: 'How many.', type: 'counter', samples },
    { name: 'nobody', help: 'None.', type: 'gauge', samples: [] },
  ]);
  expect(text).toBe(
    '# HELP x_total How many.\n# TYPE x_total counter\nx_total{pod="a\\"b\\\\c\\n"} 1.5 1000\nx_total 2\n',
  );
});
