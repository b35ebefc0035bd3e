import { expect, it } from 'vitest';
import { browserBundle } from '../harness/browser-bundle.ts';

it('the simulation bundles for a browser without a module of Node.js', async () => {
  const { files } = await browserBundle('packages/simulation/src/index.ts');
  expect([...files.keys()]).toContain('packages/apiserver/src/boot/start.ts');
  expect([...files].filter(([, builtIns]) => builtIns.length > 0)).toEqual([]);
  expect([...files.keys()].filter((file) => /node_modules\/(@grpc|protobufjs|undici|pino)\//.test(file))).toEqual([]);
});
