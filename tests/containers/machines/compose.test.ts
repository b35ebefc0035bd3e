import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';
import { composeProgram } from '../compose/compose-cluster.ts';
import { docker, FIRST, SLOW, TestMachines } from './test-machines.ts';

const program = await composeProgram();
const IMAGE = 'wherry-test/machine:compose';
const ECHO_PORT = 19_471;
const machines = [FIRST, 'control-plane-2', 'control-plane-3', 'node-1', 'node-2'];

test.skipIf(program === undefined)('the compose file makes a cluster that outlives its containers', async () => {
  const builder = new TestMachines('machines-compose');
  const override = join(builder.home, 'override.json');
  mkdirSync(builder.home, { recursive: true });
  writeFileSync(
    override,
    JSON.stringify({ services: Object.fromEntries(machines.map((name) => [name, { dns: '127.0.0.1' }])) }),
  );
  const files = ['-p', 'wherry-machines-test', '-f', join(repository, 'deploy/kubeadm/compose.yaml'), '-f', override];
  const environment = {
    WHERRY_IMAGE: IMAGE,
    WHERRY_PORT: '19470',
    WHERRY_ECHO_PORT: String(ECHO_PORT),
    WHERRY_NETWORK: '172.29.67',
  };
  const compose = (line: string) =>
    succeed(program, [...files, ...line.split(' ')], { environment, timeoutMs: 900_000 });
  const echoAnswers = async () => {
    const response = await fetch(`http://127.0.0.1:${ECHO_PORT}/`, { signal: AbortSignal.timeout(3000) });
    expect(await response.text()).toContain('echo-');
  };
  onTestFinished(async () => {
    await compose('down -v -t 0');
    await builder.remove();
    await docker('rmi', IMAGE);
  });
  await compose('down -v -t 0');
  await builder.wherry(`node image --tag ${IMAGE}`);

  await compose('up --wait');
  const ready = await compose(`exec -T ${FIRST} kubectl wait nodes --all --for condition=Ready --timeout 5m`);
  expect(ready.match(/(?<=node\/)\S+/g)).toEqual(machines);
  await compose(`exec -T ${FIRST} kubectl apply -f /usr/local/lib/wherry/examples/echo.yaml`);
  await eventually('echo answers', echoAnswers, SLOW);
  await compose(`exec -T ${FIRST} kubectl -n kube-system rollout status daemonset/network-policy --timeout 5m`);

  await compose('down');
  await compose('up --wait');
  await eventually('echo answers again', echoAnswers, SLOW);
  expect(await compose('exec -T node-2 ssh control-plane-2 hostname')).toBe('control-plane-2\n');
});
