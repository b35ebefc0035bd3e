import { expect, test } from 'vitest';
import { requireConsent } from './consent.ts';

const host = { name: 'cluster "work"', flag: '--cluster' };
const effects = [
  { what: 'a drain', isUndone: false },
  { what: 'a webhook', isUndone: true },
];

test.each([
  [{ canAsk: false }, false, false],
  [{ canAsk: false }, true, true],
  [{ canAsk: true, ask: async () => '' }, false, false],
  [{ canAsk: true, ask: async () => undefined }, false, false],
  [{ canAsk: true, ask: async () => 'y' }, false, true],
])('with the terminal %j and --yes %s, it is %s that the run goes on', async (terminal, yes, goesOn) => {
  const said = [];
  const asked = requireConsent({ terminal: { ...terminal, err: (text) => said.push(text) } }, host, effects, yes);
  await (goesOn ? asked : expect(asked).rejects.toThrow(/Nothing was changed.*--yes/));
  expect(said.join()).toMatch(/Undone.*a webhook.*cannot undo.*a drain/s);
});
