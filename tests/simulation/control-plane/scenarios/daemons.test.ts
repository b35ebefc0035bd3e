import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { identityOf, inDefault, scenario } from './scenario.ts';

const holder = (stored, kind) => stored.get('Lease', `kube-system/kube-${kind}`)?.spec.holderIdentity?.split('_')[0];

it.each([
  ['controller-manager', 'kill', 'start', [0, 5]],
  // It leads on for the renew deadline of 10 s, exits, and is started again after a back-off of 10 s.
  ['scheduler', 'pause', 'resume', [20, 25]],
])('a standby %s takes over when the Lease has expired after a %s', async (kind, begin, end, [least, most]) => {
  const settings = { hollowNodes: 1, schedulers: 2, controllerManagers: 2 };
  const { cluster, client, stored, until, deploy, ready, ...daemons } = await scenario(settings);
  await deploy('web', 1);
  const first = holder(stored, kind);
  daemons[begin](first);
  await client.patch(resources.deployments, 'web', { spec: { replicas: 2 } }, inDefault);
  // The lease of 15 s was renewed up to 2 s ago. A standby looks every 2 to 4.4 s: for that renewal, and for the expiry.
  expect(await until(() => ready('web').length === 2, 24)).toBeGreaterThanOrEqual(13);

  const second = holder(stored, kind);
  expect(second).not.toBe(first);
  const { log } = cluster.process(first);
  const { count } = log;
  daemons[end](first);
  expect(await until(() => log.lines(count).join().includes('standing by'), most)).toBeGreaterThanOrEqual(least);
  expect(holder(stored, kind)).toBe(second);
});

it('no container restarts when any one daemon is killed, and it works again when it is started', async () => {
  const { cluster, client, until, advance, kill, start, deploy, ready } = await scenario({ nodes: 1 });
  await deploy('web', 1);
  for (const name of cluster.processes.keys()) {
    const before = ready('web').map(identityOf);
    kill(name);
    await advance(1);
    start(name);
    await cluster.run(cluster.up());
    await client.patch(resources.deployments, 'web', { spec: { replicas: before.length + 1 } }, inDefault);
    await until(() => ready('web').length > before.length);
    expect(ready('web').slice(0, -1).map(identityOf), name).toEqual(before);
  }
});
