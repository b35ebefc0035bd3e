import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished } from 'vitest';
import { listMachines } from './node-machines.ts';

const list = (source) => listMachines(source, 'test', new AbortController().signal);

// An empty list would have Nodes deleted.
it('fails when the folder is missing, or the engine refuses, breaks off or is down', async () => {
  const answers = [
    (response) => response.writeHead(500).end('[]'),
    (response) => response.writeHead(200, { 'content-length': 9 }).write('[]', () => response.destroy()),
  ];
  const engine = createServer((_, response) => answers.shift()(response)).listen(0, '127.0.0.1');
  onTestFinished(() => void engine.close());
  await once(engine, 'listening');
  const source = `tcp://127.0.0.1:${engine.address().port}`;
  await expect(list(source)).rejects.toThrow('Cannot list the containers');
  await expect(list(source)).rejects.toThrow('aborted');
  await expect(list(`unix://${import.meta.dirname}/absent.sock`)).rejects.toThrow('ENOENT');
  await expect(list(`${import.meta.dirname}/absent`)).rejects.toThrow('ENOENT');
});
