import { expect, test } from 'vitest';
import { simulatedCluster } from '../cluster.ts';

const { run } = await simulatedCluster({ nodes: 2 });
await run('kubectl label node node-1 example.com/team=red && kubectl label node node-2 example.com/team=blue');

const start = (name, team) => run(`kubectl run ${name} --image wherry/echo:1 --labels example.com/team=${team}`);
/** The pod's node 15 seconds later; '' if it has none. */
const nodeOf = (name) => run(`sleep 15 && kubectl get pod ${name} -o jsonpath={.spec.nodeName}`);

test("a team's pods run on its node, although the other is emptier", async () => {
  for (const name of ['red-1', 'red-2', 'red-3', 'red-4']) {
    await start(name, 'red');
    expect(await nodeOf(name)).toBe('node-1');
  }
});

test('a pod of no team waits, and is told why', async () => {
  await run('kubectl run plain --image wherry/echo:1');
  expect(await nodeOf('plain')).toBe('');
  const events = await run('kubectl events --for pod/plain');
  expect(events).toContain('2 node(s) belong to another team');
  expect(events).toContain('2 Preemption is not helpful');
});

test('a waiting pod is scheduled soon after a node loses its label', async () => {
  await start('green-1', 'green');
  expect(await nodeOf('green-1')).toBe('');
  await run('kubectl label node node-2 example.com/team-');
  expect(await nodeOf('green-1')).toBe('node-2');
});

test('or soon after a node is given to its team', async () => {
  await run('kubectl label node node-2 example.com/team=blue --overwrite');
  await start('white-1', 'white');
  expect(await nodeOf('white-1')).toBe('');
  await run('kubectl label node node-2 example.com/team=white --overwrite');
  expect(await nodeOf('white-1')).toBe('node-2');
});

test('or soon after a new node joins', async () => {
  await run('wherry daemon kill kubelet-node-2 && kubectl delete node node-2');
  await start('black-1', 'black');
  expect(await nodeOf('black-1')).toBe('');
  await run('wherry daemon start kubelet-node-2');
  expect(await nodeOf('black-1')).toBe('node-2');
});
