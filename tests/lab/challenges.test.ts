import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { logsIn, reportDaemonLogs } from '../harness/daemon-logs.ts';
import { Student } from './student.ts';

/** Plays all challenges. To save cluster starts they share one, with --reuse; challenges.long.test.ts starts each anew. */

const student = new Student('challenges');
const usersCluster = join(student.home, 'challenge');
const expectedErrors = [
  // A member that replaces another at its address dials that one, and so itself, until it has replayed the removal.
  'peer refused us',
  // In dead-after-restart the API server exits for want of its store, and the leaders exit for want of the API.
  'command failed',
  'leaderelection lost/stopped',
  'Leaderelection lost',
];
const reportLogs = () =>
  reportDaemonLogs('challenge-2', logsIn(join(student.home, 'challenge-2/logs')), expectedErrors);

beforeAll(async () => {
  await student.cleanUp();
  mkdirSync(usersCluster, { recursive: true });
  writeFileSync(join(usersCluster, 'kubeconfig'), '');
});
afterAll(() => student.cleanUp());

interface Play {
  readonly name: string;
  readonly symptom: string;
  /** A script that does not repair the cluster, and the symptom that remains after it. */
  readonly shortcut?: readonly [string, string];
  /** Runs before the solution. */
  readonly after?: () => Promise<unknown>;
}

const ignoreWebhook = `wherry patch mutatingwebhookconfiguration mesh --type json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'`;
const banOnlyIn = (labels: string) =>
  `wherry patch validatingadmissionpolicy host-network --type merge -p '{"spec":{"matchConstraints":{"namespaceSelector":{"matchLabels":${labels}}}}}'`;

const plays: readonly Play[] = [
  {
    name: 'connection-refused',
    symptom: 'do not reach the three pods',
  },
  {
    name: 'pending-forever',
    symptom: 'stay Pending',
    after: async () => {
      expect((await student.challenge('hint')).stdout).toMatch(/^Hint 1 of 3/);
      expect((await student.challenge('hint pending-forever')).stdout).toMatch(/^Hint 2 of 3/);
      const other = await student.challenge('check connection-refused');
      expect(other).toMatchObject({ code: 1, stderr: expect.stringContaining('not started, "pending-forever" is') });
    },
  },
  { name: 'missing-replicas', symptom: 'does not have four ready pods' },
  { name: 'database-down', symptom: 'does not run' },
  {
    name: 'endless-drain',
    symptom: 'is not drained',
    shortcut: ['wherry cordon hollow-node-1; wherry delete pods -n payments --all', 'next node would hang'],
    after: async () => {
      await student.types('wherry scale deployment payments -n payments --replicas 3');
      await student.failsCheck('fewer than two pods');
      await student.start('endless-drain');
    },
  },
  {
    name: 'pipeline-fails',
    symptom: 'last step fails',
    shortcut: [
      'wherry create clusterrolebinding all --clusterrole cluster-admin --serviceaccount ci:deployer',
      'can read Secrets',
    ],
    after: () => student.types('wherry delete clusterrolebinding all'),
  },
  {
    name: 'namespace-stays',
    symptom: 'stay Terminating',
    after: async () =>
      expect(await student.types('wherry api-resources 2>&1 || echo failed')).toMatch(
        /^pods .*complete list of server APIs: custom.metrics.k8s.io\/v1beta1: stale .*\nfailed/ms,
      ),
  },
  {
    name: 'no-new-pods',
    symptom: 'cannot start pods',
    shortcut: [`${ignoreWebhook}; ${banOnlyIn('{"kubernetes.io/metadata.name":"chat"}')}`, 'no longer banned'],
    after: () => student.types(banOnlyIn('null')),
  },
  { name: 'changes-ignored', symptom: 'does not have five ready pods' },
  {
    name: 'dead-after-restart',
    symptom: 'hang or fail',
    after: async () => expect(await student.types('wherry daemon logs store-1')).toContain('certificate has expired'),
  },
  {
    name: 'nothing-is-saved',
    symptom: 'Writes are refused',
  },
  { name: 'after-the-outage', symptom: 'hang or fail' },
];

test('list has every challenge, and the others say what is wrong with a name', async () => {
  const listed = JSON.parse((await student.challenge('list -o json')).stdout);
  expect(listed).toEqual(
    plays.map(({ name }) => ({ name, title: expect.any(String), difficulty: expect.any(String) })),
  );
  for (const [words, error] of [
    ['start ../nonsense', 'There is no challenge "../nonsense": there are connection-refused, '],
    ['check', 'No challenge is started'],
    ['solution no-new-pods', 'The challenge "no-new-pods" is not started'],
  ]) {
    expect(await student.challenge(words)).toMatchObject({ code: 1, stderr: expect.stringContaining(error) });
  }
});

test.each(plays)(
  '$name fails its check until it is solved',
  async (play) => {
    if (play === plays.at(-1)) {
      reportLogs();
    }
    await student.start(`${play.name} --reuse`);
    await student.failsCheck(play.symptom);
    if (play.shortcut !== undefined) {
      await student.types(play.shortcut[0]);
      await student.failsCheck(play.shortcut[1]);
    }
    await play.after?.();
    await student.pastesSolution();
    await student.passesCheck();
  },
  480_000,
);

test("stop removes the challenge's cluster, and the user's own was never touched", async () => {
  reportLogs();
  expect((await student.challenge('stop')).code).toBe(0);
  expect(readdirSync(student.home, { recursive: true })).toEqual(['challenge', 'challenge/kubeconfig']);
});
