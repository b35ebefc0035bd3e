import { join } from 'node:path';
import { Recording } from '../recording.ts';
import { testComparisons } from './comparison-tests.ts';

// A sample; `npm run oracle` runs every case.
await testComparisons(
  [
    ['requests', {}],
    ['stories', {}],
    ['empty-values', { share: 5 }],
    ['permissions', {}],
    ['subresources', {}],
    ['subresource-writes', {}],
    ['lifecycle', { kinds: ['Deployment'] }],
    ['invalid-objects', { share: 120 }],
    ['invalid-updates', { kinds: ['ConfigMap', 'Deployment', 'Service'], share: 10 }],
  ],
  { recording: new Recording(join(import.meta.dirname, 'recorded.jsonl.gz')) },
);
