// The commands of the lessons' exercises and of the challenges' hints, on simulated clusters in this process.
import { playOn, runLine, SimulatedCluster } from '@wherry/simulation/lab';
import { expect, test } from 'vitest';
import { builtInFiles, challengeFileOf } from '../../../packages/playground/src/course/built-in.ts';
import { challengeSettings, startChallenge } from '../../../packages/playground/src/course/challenges.ts';
import { builtInExperiment } from '../../../packages/playground/src/course/experiments.ts';
import { textFolder } from '../../../packages/playground/src/course/folder.ts';
import { commandsOf } from '../../../packages/playground/src/course/lesson.ts';
import { challengeCatalog, lessons } from '../../../packages/playground/src/course/lessons.ts';
import { readAlone } from '../../../packages/playground/src/course/read-course.ts';
import { withFlagsAtStart } from '../../../packages/playground/src/run/lesson-experiment.ts';
import { testSeed } from '../../harness/seed.ts';

const { signal } = new AbortController();
const playOptions = { seed: 1, profile: 'upstream', command: '', node: '', signal, onStep() {} };

async function start(settings) {
  const cluster = new SimulatedCluster({ ...settings, seed: testSeed(), nextTurn: setImmediate });
  await cluster.run(cluster.up());
  async function type(line) {
    let output = '';
    const write = (text) => {
      output += text;
    };
    const code = await cluster.run(runLine(cluster, line, { files: {}, write, signal }));
    return { code, output };
  }
  return { cluster, type };
}

async function startPlay(name) {
  const { challenge } = readAlone(textFolder(builtInFiles), challengeFileOf(name)).part;
  const { cluster, type } = await start(challengeSettings(challenge));
  const { check } = await cluster.run(startChallenge(cluster, challenge, signal));
  return { type, check: () => cluster.run(check()) };
}

/** The first term is 1, and a split vote adds one. */
const ELECTED = /leader +\d+ +[2-9] /;

/** For each command of a lesson's exercises: the seconds that a student takes before it, and what the lesson says it shows. */
const exercises = {
  'pod-deleted': [
    [0, /deleted.*deleted/s],
    [2, /^NAME.*\n(lab-web.* Running .*\n){2}$/],
    [0, /replicaset/i],
  ],
  'container-crashes': [
    [0, /Exit Code: +2/],
    [0, /^usage: client/],
    [0, /image updated/],
    [5, /1\/1 +Running +0/],
  ],
  'rollout-stuck': [
    [0, /image updated/],
    [5, /ImagePullBackOff|ErrImagePull/],
    [0, /^Hello from lab-web/],
    [0, /rolled back/],
  ],
  'leader-kill': [
    [0, /pause/],
    [0, /^$/],
    [0, ELECTED],
  ],
  'leader-cut-off': [
    [0, /→/],
    [5, ELECTED],
  ],
  'follower-returns': [
    [0, /^/],
    [5, /partition/],
    // The member returns after 10 s, and without pre-vote the election can take several rounds.
    [25, /leader +\d+ +([5-9]|\d\d) /],
  ],
  'apiserver-kill': [
    [0, /pause/],
    [40, /backend is down/],
  ],
  'manager-kill': [
    [0, /renewTime/],
    [0, /kill/],
    [5, /created/],
    [20, /No resources/],
  ],
  'leader-frozen': [
    [0, /clock/],
    [5, /partition/],
    [25, /scheduler-1 .* yes .*\nscheduler-2 .* yes /],
  ],
  'node-dies': [
    [0, /created/],
    [5, /kill-node/],
    [5, /deleted/],
    [90, /^NAME.*\n(web.* Running .* node-1 .*\n){4}$/],
  ],
  'node-cut-off': [
    [0, /created/],
    [5, /disconnect-node/],
    [380, /^(?=.*Terminating[^\n]* node-2 )(.*Running[^\n]* node-1 ){2}/s],
  ],
  'namespace-deleted': [
    [0, /created/],
    [0, /created/],
    [0, /patched/],
    [0, /deleted/],
    [10, /Terminating.*example.com\/mine/s],
    [0, /patched/],
  ],
  'quorum-lost': [
    [0, /kill/],
    [5, /Error from server/],
    [0, /kube-system/],
  ],
  'herd-after-restart': [
    [0, /limit-cpu/],
    [0, /kill/],
    [20, /EXITED.*scheduler-1/s],
  ],
  'machine-cut-off': [
    [0, /kill/],
    [0, /^$/],
    [0, /apiserver-\d .*(unhealthy|not ready)/],
  ],
  'retry-storm': [
    [0, /limit-memory/],
    [20, /apiserver-1 +1 .*code 137, .* ago: OOMKilled/],
  ],
  'retry-storm-with-fairness': [
    [0, /^(?!.*error)/is],
    [0, /^/],
  ],
};

test.each(lessons)(
  'the exercises of "$title" show what it says',
  async ({ isWarmUp, experiment, exercises: prose }) => {
    const lines = prose.filter(({ tag }) => tag === 'command').map(({ children }) => children[0]);
    expect(lines).toHaveLength(exercises[experiment].length);
    const { cluster, type } = await start(withFlagsAtStart(builtInExperiment(experiment)).cluster);
    // The exercises of the first steps use what their experiments leave.
    if (isWarmUp) {
      await cluster.run(playOn(cluster, builtInExperiment(experiment), playOptions));
    }
    for (const [index, [afterS, shows]] of exercises[experiment].entries()) {
      await cluster.advance(afterS * 1000);
      expect((await type(lines[index])).output, lines[index]).toMatch(shows);
    }
  },
);

const playable = challengeCatalog.filter(({ whyNot }) => whyNot === undefined);

test('only the challenge about a certificate needs real processes', () => {
  expect(challengeCatalog.filter((each) => !playable.includes(each)).map(({ name }) => name)).toEqual([
    'dead-after-restart',
  ]);
  expect(() => challengeFileOf('dead-after-restart')).toThrow(/no TLS.*wherry lab challenge start dead-after-restart/);
  expect(() => challengeFileOf('constructor')).toThrow('There is no challenge "constructor": there are connection-');
});

test.each(playable)('the hints of $name name only commands that the terminal has', async ({ name, hints }) => {
  const { type } = await startPlay(name);
  const lines = hints.flatMap(commandsOf);
  expect(lines).not.toEqual([]);
  for (const line of lines) {
    expect((await type(line)).output, line).not.toMatch(/^$|simulated|unknown (command|option|flag)|needs real/);
  }
});

const budget = 'pdb payments -n payments';
const minAvailable = (count) => `wherry patch ${budget} -p '{"spec":{"minAvailable":${count}}}'`;

test.each([
  [`wherry delete ${budget}`, `wherry create ${budget} --selector app=payments --min-available 2`],
  [minAvailable(0), minAvailable(2)],
])('endless-drain is not solved by a drain after "%s", even if that is undone', async (lift, restore) => {
  const { type, check } = await startPlay('endless-drain');
  const scale = 'wherry scale deployment payments -n payments --replicas 3';
  for (const line of [lift, 'wherry drain hollow-node-1', scale, 'sleep 5', restore]) {
    expect(await type(line)).toMatchObject({ code: 0 });
  }
  expect(await check()).toMatch(/^For a while a safeguard/);
});
