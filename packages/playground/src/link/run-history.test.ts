import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RUNS_MAX } from './kept-runs.ts';
import { newRecording, toFragment } from './link.ts';
import { RunHistory } from './run-history.ts';

const recordingOf = (seed) => newRecording('1', { kind: 'application' }, seed);

/** A tab whose clusters start only when `settle` lets them. Each run has a seed of its own. */
class Browser {
  entries = [{ id: undefined, link: '' }];
  index = 0;
  stored = new Map();
  complaints = [];
  version = '1';
  canStart = true;
  /** The run of the cluster, as its start got it. */
  replayed;
  #ids = 0;
  #starting;
  #busy = new Set();

  constructor() {
    this.reload();
  }

  reload() {
    const page = {};
    this.page = page;
    this.#starting = undefined;
    this.#busy = new Set();
    const cancelStart = () => {
      this.#starting?.resolve(false);
      this.#starting = undefined;
    };
    const tab = {
      isReloaded: true,
      entry: () => this.entries[this.index],
      push: (entry) => this.push(entry),
      replace: (entry) => this.entries.splice(this.index, 1, entry),
      newId: () => `run-${this.#ids++}`,
      storage: {
        get: (key) => this.stored.get(key),
        set: (key, text) => Boolean(text === undefined ? this.stored.delete(key) : this.stored.set(key, text)),
      },
    };
    const start = (run, _, onSet) => {
      const started = Promise.withResolvers();
      // A page that was reloaded does nothing more.
      if (this.page === page) {
        cancelStart();
        this.#starting = { ...started, run, onSet };
      }
      return started.promise;
    };
    const complain = ({ message }) => this.complaints.push(message);
    this.history = new RunHistory(tab, { start, cancelStart, complain }, this.version);
    this.track(this.history.follow());
  }

  push(entry) {
    this.index++;
    this.entries.splice(this.index, Infinity, entry);
  }

  go(steps) {
    if (this.entries[this.index + steps] !== undefined) {
      this.index += steps;
      this.track(this.history.follow());
    }
  }

  openLink(link) {
    this.push({ id: undefined, link });
    this.track(this.history.follow());
  }

  act(line) {
    const { recording, screen } = this.history.shown;
    const untilUs = screen.untilUs + 10;
    const actions = [
      ...recording.actions.filter(([atUs]) => atUs <= screen.untilUs),
      [untilUs, { kind: 'command', line }],
    ];
    this.history.noteAction({ ...recording, actions, untilUs });
  }

  track(work) {
    const busy = this.#busy;
    busy.add(work);
    work.then(() => busy.delete(work));
  }

  get isSettled() {
    return this.#busy.size === 0;
  }

  async settle() {
    while (!this.isSettled) {
      await new Promise(setImmediate);
      const starting = this.#starting;
      this.#starting = undefined;
      if (starting !== undefined && this.canStart) {
        starting.onSet();
        this.replayed = starting.run;
      }
      starting?.resolve(this.canStart);
    }
  }
}

const linesOf = ({ recording }) => recording.actions.map(([, { line }]) => line);
const workOf = (run) => ({ lines: linesOf(run), untilUs: run.screen.untilUs, typed: run.screen.line });

const moves = ['back', 'back', 'forward', 'forward', 'reload', 'select', 'new cluster', 'link', 'bad link'];
const edits = ['act', 'act', 'type', 'wait', 'rewind'];

test('no sequence of Back, Forward and reloads loses work', async () => {
  // A step that is hasty is followed by the next one before its cluster has started.
  const steps = fc.array(fc.tuple(fc.constantFrom(...moves, ...edits), fc.boolean()), { maxLength: 40, size: 'max' });
  const property = fc.property(steps, async (sequence) => {
    const browser = new Browser();
    /** What the user has done in each run, by its ID. */
    const done = new Map();
    const settle = async () => {
      await browser.settle();
      const { shown } = browser.history;
      const work = done.getOrInsert(shown.id, { lines: [], untilUs: 0, typed: undefined });
      expect(browser.entries[browser.index].id).toBe(shown.id);
      expect(browser.replayed.id).toBe(shown.id);
      expect(workOf(shown)).toEqual(work);
      return work;
    };
    for (const [number, [step, isHasty]] of sequence.entries()) {
      const work = edits.includes(step) ? await settle() : undefined;
      const { history } = browser;
      const before = browser.isSettled ? browser.entries.map(({ id }) => id) : undefined;
      if (step === 'back' || step === 'forward') {
        browser.go(step === 'back' ? -1 : 1);
      } else if (step === 'reload') {
        browser.reload();
      } else if (step === 'select') {
        browser.push(browser.entries[browser.index]);
      } else if (step === 'new cluster') {
        await settle();
        browser.track(history.open(recordingOf(number), `seed=${number}`));
      } else if (step === 'link' || step === 'bad link') {
        browser.openLink(step === 'link' ? `seed=${100 + number}` : 'seed=none');
        // A bad link has no run to return to.
        await (step === 'link' || settle());
      } else if (step === 'act') {
        const kept = history.shown.recording.actions.filter(([atUs]) => atUs <= work.untilUs).length;
        work.lines = [...work.lines.slice(0, kept), `line ${number}`];
        work.untilUs += 10;
        browser.act(`line ${number}`);
      } else if (step === 'type') {
        work.typed = `text ${number}`;
        history.noteScreen({ line: work.typed });
      } else if (step === 'wait') {
        work.untilUs += 5;
        history.noteScreen({ untilUs: work.untilUs });
      } else {
        work.untilUs = Math.floor(work.untilUs / 2);
        browser.track(history.rewind(work.untilUs));
        await settle();
      }
      if (!isHasty) {
        await settle();
      }
      if (!isHasty && before !== undefined && ['back', 'forward', 'rewind'].includes(step)) {
        expect(browser.entries.map(({ id }) => id)).toEqual(before);
      }
    }
    await settle();
    for (browser.go(-browser.index); browser.index < browser.entries.length - 1; browser.go(1)) {
      await settle();
    }
  });
  await fc.assert(property, { numRuns: 300 });
});

async function browserWithWork() {
  const browser = new Browser();
  await browser.settle();
  browser.act('with the value');
  const actions = [[10, { kind: 'command', line: 'without the value' }]];
  browser.history.noteScreen({ link: await toFragment({ ...recordingOf(1), actions, untilUs: 10 }) });
  return browser;
}

test('another version opens the link, and not what the tab has kept', async () => {
  const browser = await browserWithWork();
  browser.version = '2';
  browser.reload();
  await browser.settle();
  expect(linesOf(browser.replayed)).toEqual(['without the value']);
});

test.each([
  [RUNS_MAX - 1, 'with the value'],
  [RUNS_MAX, 'without the value'],
])('after %i other runs, Back replays the first one %s', async (count, line) => {
  const browser = await browserWithWork();
  for (let seed = 0; seed < count; seed++) {
    browser.track(browser.history.open(recordingOf(seed), ''));
    await browser.settle();
  }
  expect(browser.stored.size).toBe(2 * RUNS_MAX + 1);
  browser.go(-count);
  await browser.settle();
  expect(linesOf(browser.replayed)).toEqual([line]);
});

test('a reload that has dropped the ID of its entry shows the same run', async () => {
  const browser = await browserWithWork();
  browser.entries = [{ id: undefined, link: '' }];
  browser.reload();
  await browser.settle();
  expect(linesOf(browser.replayed)).toEqual(['with the value']);
});

test('a kept run that cannot start stays in its entry', async () => {
  const browser = await browserWithWork();
  browser.track(browser.history.open(recordingOf(2), ''));
  await browser.settle();
  browser.canStart = false;
  browser.go(-1);
  await browser.settle();
  browser.history.noteScreen({ link: 'seed=2' });
  browser.canStart = true;
  browser.reload();
  await browser.settle();
  expect(linesOf(browser.replayed)).toEqual(['with the value']);
});

test('a bad link gives a message, and its entry then has the run that goes on', async () => {
  const browser = await browserWithWork();
  browser.openLink('version=1&run=AAAA');
  await browser.settle();
  expect(browser.complaints).toEqual([expect.stringContaining('damaged')]);
  expect(browser.entries[1]).toEqual(browser.entries[0]);
});
