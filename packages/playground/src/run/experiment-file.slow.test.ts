// A saved experiment runs, or saving says what is missing: over generated sequences of commands.
import { readExperiment } from '@wherry/lab';
import { simulate } from '@wherry/simulation/lab';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { newRecording } from '../link/link.ts';
import { experimentFile } from './experiment-file.ts';
import { Run } from './run.ts';

const web = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: "wherry/echo:1" }] }
`;
const note = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: note }\ndata: { text: 'echo $n {{pod}}' }\n";
const files = {
  'web.yaml': web,
  'note.yaml': note,
  'half.yaml': `${note.replace('note', 'half')}---\n${note.replace('note', 'Bad_Name')}`,
  'text.txt': `it's "two"\nlines of {{text}}\n`,
  'patch.yaml': 'spec:\n  replicas: 4\n',
  'a.env': 'A=1\n',
};

const pods = (app, count) => `$(get pods -l app=${app} -o name | head -${count})`;

/** Each can be saved, whatever came before it. */
const lines = [
  'apply -f web.yaml',
  'delete -f web.yaml',
  'replace -f web.yaml',
  'cat note.yaml | kubectl apply -f -',
  'create -f ./note.yaml',
  'delete -f note.yaml -f web.yaml',
  'apply -f half.yaml; label configmap half a=b --overwrite',
  'create namespace team; kubectl -n team apply -f note.yaml',
  'delete namespace team',
  'create configmap text --from-file=text.txt --from-file key=a.env',
  'patch deployment echo --patch-file patch.yaml',
  'get service echo -o yaml > dump.yaml; replace -f dump.yaml',
  'scale deployment echo --replicas 2',
  'rollout restart deployment echo; rollout status deployment echo',
  `delete ${pods('echo', 2)}`,
  `delete ${pods('echo', 1)} pod/missing`,
  `for pod in ${pods('echo', 2)}; do label $pod mark=$RANDOM; done`,
  `get ${pods('web', 1)} deployment/web -o yaml | delete -f -`,
  'delete $(get replicasets -l app=echo -o name | head -1)',
  `fault add pause pods/default/$(echo ${pods('echo', 1)} | cut -d/ -f2) --for 3s`,
  'fault add kill store-leader --for 4s',
  'fault add limit-memory scheduler --memory 900Mi --for 2s',
  'fault add refuse-requests scheduler --status 503 --times 2 --for 2s',
  'fault add refuse-requests scheduler --resource secrets --for 1s',
  'daemon kill scheduler-1; daemon start scheduler-1',
  'drain node-2; uncordon node-2',
];

async function play(sequence, seed) {
  const run = await Run.start(newRecording('1', { kind: 'application' }, seed), {
    nextTurn: setImmediate,
    write: () => undefined,
  });
  for (const [line, pauseMs] of sequence) {
    await run.act({ kind: 'command', line, files });
    await run.advanceUntil(run.shell.ended, run.nowUs + 60e6);
    await run.act({ kind: 'interrupt' });
    await run.advanceTo(run.nowUs + pauseMs * 1000);
  }
  return run;
}

/** With another seed, so that names and leaders differ. */
function resultOf(text, seed) {
  const options = { seed, nextTurn: setImmediate, profile: 'upstream', signal: new AbortController().signal };
  const experiment = readExperiment('saved', text, true);
  return simulate(experiment, { ...options, command: '', node: '', onStep: () => undefined });
}

async function problemsOf(text, seed) {
  const { steps } = await resultOf(text, seed);
  return steps.filter(({ problem }) => problem !== undefined).map(({ what, problem }) => `${what}: ${problem}`);
}

test('a saved run of any sequence of commands is an experiment whose steps all succeed', async () => {
  const pauses = fc.iterator(fc.constantFrom(20, 500, 2_000), { minLength: lines.length });
  const order = fc.shuffledSubarray(lines, { minLength: lines.length - 5 });
  const runs = fc.property(order, pauses, fc.nat(1000), async (chosen, pausesMs, seed) => {
    const sequence = chosen.map((line) => [line, pausesMs.next().value]);
    const text = experimentFile(await play(sequence, seed));
    expect(await problemsOf(text, seed + 1), text).toEqual([]);
  });
  await fc.assert(runs, { numRuns: 2, endOnFailure: true });
}, 600_000);

test('two pods stay two, and the texts of files stay as they are', async () => {
  const sequence = [`delete ${pods('echo', 2)}`, 'apply -f note.yaml', 'create configmap text --from-file=text.txt'];
  const text = experimentFile(await play(sequence.map((line) => [line, 20])));
  const checks = [
    { assert: { object: 'configmaps/note', contains: { data: { text: 'echo $n {{pod}}' } } } },
    { assert: { object: 'configmaps/text', contains: { data: { 'text.txt': files['text.txt'] } } } },
    { run: 'create configmap pods --from-literal={{poda}}=1 --from-literal={{podb}}=2' },
  ];
  expect(await problemsOf(text + checks.map((step) => `  - ${JSON.stringify(step)}\n`).join(''), 2)).toEqual([]);
}, 180_000);

const ONLY_POD = ['scale deployment echo --replicas 1; sleep 35', 0];
const NODE_OF_POD = '$(get pods -o jsonpath={..nodeName})';
const EMPTY_NODE = `$(get nodes -o name | cut -d/ -f2 | grep -v ${NODE_OF_POD} | head -1)`;

test.each([
  ['no fault', 'get pods', 'none'],
  ['the loss of the only pod’s node', `fault add kill-node ${NODE_OF_POD}`, 'all'],
  ['the loss of an empty node', `fault add kill-node ${EMPTY_NODE}`, 'none'],
  ['a command that kills an empty node', `node kill ${EMPTY_NODE}`, 'none'],
  [
    'the loss of the only pod’s node while the API is down',
    `NODE=${NODE_OF_POD}; fault add kill apiserver-1; sleep 3; fault add kill-node $NODE`,
    'all',
  ],
])(
  'with every seed, a run with %s fails the same requests',
  async (_, line, failing) => {
    const text = experimentFile(await play([ONLY_POD, [line, 5_000]]));
    for (const seed of [2, 3, 4, 5]) {
      const { steps, traffic } = await resultOf(text, seed);
      const since = (times, atMs) => times.filter((each) => each > atMs).length;
      const lastWait = steps.at(-1);
      const setUpMs = steps.find(({ phase }) => phase === 'setup').endedMs;
      expect(steps.filter(({ problem }) => problem !== undefined)).toEqual([]);
      if (failing === 'all') {
        expect(since(traffic.acknowledgedMs, lastWait.startedMs), `seed ${seed}`).toBe(0);
      } else {
        expect(since(traffic.failedMs, setUpMs), `seed ${seed}`).toBe(0);
      }
      const others = failing === 'all' ? traffic.failedMs : traffic.acknowledgedMs;
      expect(since(others, lastWait.startedMs), `seed ${seed}`).toBeGreaterThan(50);
    }
  },
  600_000,
);

test('saving names the command that an experiment cannot repeat, and what it would lack', async () => {
  const run = await play([]);
  for (const [line, problem] of [
    ['create configmap a --from-env-file a.env', 'lacks the file a.env'],
    ['apply -f web.yaml -l app!=none', 'without "-l"'],
    ['scale -f web.yaml --replicas 1', 'has no files'],
    [`get ${pods('echo', 1)} -o yaml | replace -f -`, 'was read from this cluster'],
    ['label deployment echo missing a=b', 'only a part of its work'],
  ]) {
    run.draft.begin();
    await run.act({ kind: 'command', line, files });
    await run.advanceUntil(run.shell.ended, run.nowUs + 10e6);
    expect(() => experimentFile(run), line).toThrow(new RegExp(`^".+" cannot be saved: .*${problem}`));
  }
}, 180_000);
