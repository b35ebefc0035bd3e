import { expect, it } from 'vitest';
import { caseOf } from './cases.ts';
import { contentOf } from './record.ts';
import { compareTimes } from './verdict.ts';

it.each([
  [[3_000], [4_500], true],
  [[3_000], [4_501], false],
  [[100_000], [90_000], true],
  [[100_000], [89_999], false],
  [[5_000, 19_000], [6_000, 18_000], true],
  [[5_000, 21_000], [6_000, 18_000], false],
  [[null], [null], true],
  [[null], [4_000], false],
  [[4_000], [null], false],
  [[], [4_000], false],
])('official times of %j and simulated ones of %j agree: %s', (official, simulated, agrees) => {
  const runs = (times) => times.map((ms) => ({ time: ms }));
  expect(compareTimes(runs(official), runs(simulated))).toMatchObject([{ measurement: 'time', agrees }]);
});

const file = (description, steps = "[{ wait: '{{pause}}' }]") =>
  `{ title: t, description: "${description}", parameters: { pause: 1s }, steps: ${steps} }`;
const command = 'wherry lab run a.yaml --official all,kubelet --set pause=1s,9s --seeds 3';

it('reads the runs from the last line of the description', () => {
  const { official, seeds, variants } = caseOf('a.yaml', file(`Why.\\n${command}`));
  expect([official, seeds, variants.map(({ values }) => values.pause)]).toEqual(['all,kubelet', 3, ['1s', '9s']]);
  expect(() => caseOf('a.yaml', file('Why.'))).toThrow('must end with a line such as');
});

it('a run counts for its values and steps, whatever the description', () => {
  const contents = (...text) => caseOf('a.yaml', file(...text)).variants.map(contentOf);
  const [short, long] = contents(command);
  expect(short).not.toBe(long);
  expect(contents(`Why.\\n${command}`)).toEqual([short, long]);
  expect(contents(command, "[{ wait: '{{pause}}' }, { wait: 1s }]")).not.toContain(short);
});
