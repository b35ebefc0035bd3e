import { createMetrics, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { expect, it } from 'vitest';
import { AdmissionMetrics } from './admission-metrics.ts';
import { AdmissionChain } from './chain.ts';

it('has the seconds of each plugin, and their sum for the step', async () => {
  const metrics = createMetrics();
  const clock = new VirtualClock();
  const refuse = async () => {
    await clock.sleep(500);
    throw new Error('refused');
  };
  const plugins = [
    { name: 'First', admit: (_, object) => clock.sleep(100).then(() => object), validate: () => clock.sleep(250) },
    { name: 'Second', validate: refuse },
  ];
  const chain = new AdmissionChain(plugins, new AdmissionMetrics(metrics, clock));
  const refused = expect(chain.admitPosted({ storedKind: {} }, {})).rejects.toThrow('refused');
  await clock.advance(1_000);
  await refused;
  const plugin = 'apiserver_admission_controller_admission_duration_seconds_sum';
  const step = 'apiserver_admission_step_admission_duration_seconds_sum';
  expect(await scrape(metrics)).toMatchObject({
    [`${plugin}{name=First,operation=CREATE,rejected=false,type=admit}`]: 0.1,
    [`${plugin}{name=First,operation=CREATE,rejected=false,type=validate}`]: 0.25,
    [`${plugin}{name=Second,operation=CREATE,rejected=true,type=validate}`]: 0.5,
    [`${step}{operation=CREATE,rejected=false,type=admit}`]: 0.1,
    [`${step}{operation=CREATE,rejected=true,type=validate}`]: 0.75,
  });
});
