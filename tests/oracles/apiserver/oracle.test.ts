import { testComparisons } from './comparison-tests.ts';

// A sample; `npm run oracle` runs every case.
testComparisons([
  ['requests', {}],
  ['stories', {}],
  ['empty-values', { share: 5 }],
  ['permissions', {}],
  ['subresources', {}],
  ['subresource-writes', {}],
  ['lifecycle', { kinds: ['Deployment'] }],
  ['invalid-objects', { share: 120 }],
  ['invalid-updates', { kinds: ['ConfigMap', 'Deployment', 'Service'], share: 10 }],
]);
