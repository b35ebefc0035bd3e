import { expect, it } from 'vitest';
import { browserBundle } from '../harness/browser-bundle.ts';

// This entry point has all the code of the main one.
const { code, files, eager } = await browserBundle('packages/simulation/src/lab/index.ts', { process: 'NODE_PROCESS' });

it('the simulation and its commands bundle for a browser without a module of Node.js', () => {
  expect([...files.keys()]).toContain('packages/apiserver/src/boot/start.ts');
  expect([...files.keys()]).toContain('packages/kubectl/src/commands/apply/apply.ts');
  expect([...files].filter(([, builtIns]) => builtIns.length > 0)).toEqual([]);
  expect([...files.keys()].filter((file) => /node_modules\/(@grpc|protobufjs|undici|pino)\//.test(file))).toEqual([]);
});

it('that bundle does not use the global process', () => {
  expect(
    code
      .split('NODE_PROCESS')
      .slice(1)
      .map((rest) => rest.slice(0, 60)),
  ).toEqual([]);
});

it('kubectl and commander are loaded only with the first command', () => {
  expect(eager).toContain('packages/simulation/src/lab/experiment-cluster.ts');
  expect(eager.filter((file) => /^(packages\/kubectl|node_modules\/commander)\//.test(file))).toEqual([]);
});
