import { expect, test } from 'vitest';
import { worstGroup } from './worst-group.ts';

const nodes = ['a', 'b', 'c'].map((name) => ({ metadata: { name, labels: { host: name } } }));
const on = (...names) => names.map((nodeName) => ({ spec: { nodeName } }));
const ready = new Map([
  ['web', on('a', 'b')],
  ['api', on('a', 'b')],
  ['ledger', on('c')],
]);

test.each([
  [[], ['c'], ['web', 'api']],
  [['web'], ['a'], ['ledger']],
])('with %j exposed the worst node is %j, which spares %j', (exposed, worst, spared) => {
  expect(worstGroup(nodes, 'host', ready, exposed)).toEqual({ nodes: worst, spared });
});
