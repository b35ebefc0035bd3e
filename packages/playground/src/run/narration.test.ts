import { describeStep, readExperiment } from '@wherry/lab';
import { expect, test } from 'vitest';
import { sentenceAfter, sentenceBefore, withNarration } from './narration.ts';

function told(steps) {
  const experiment = withNarration(readExperiment('t', JSON.stringify({ title: 't', steps })));
  return experiment.steps.flatMap(
    (step) => sentenceBefore(step) ?? sentenceAfter({ ...step, what: describeStep(step) }) ?? [],
  );
}

test('a lesson tells its notes, and its steps if it has none', () => {
  const steps = [{ run: 'delete pod a' }, { wait: '5s' }, { until: { pods: 'app=a', ready: 2 } }];
  expect(told(steps)).toEqual(['Step: wherry delete pod a.', 'Step: wait 5s.', 'Now 2 pods app=a are ready.']);
  expect(told([...steps, { wait: '1s', note: 'It is over.' }])).toEqual(['It is over.']);
});

test('a fault without a note begins and ends', () => {
  const steps = [{ fault: 'kill', target: 'store', name: 'a' }, { stop: 'a' }, { wait: '1s', note: 'It is over.' }];
  expect(told(steps)).toEqual(['The fault begins: kill store.', 'The fault ends: kill store.', 'It is over.']);
});
