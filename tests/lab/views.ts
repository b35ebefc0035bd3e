// Draws a run in every view, and checks that each has the run's own figures under their names.
import {
  compareRuns,
  figureOf,
  measurementsOf,
  outcomeOf,
  renderReport,
  renderStudy,
  studyCsv,
  studyRows,
} from '@wherry/lab';
import { expect } from 'vitest';
import { printResult } from '../../packages/clusters/src/lab/print-result.ts';
import { storyText } from '../../packages/clusters/src/lab/print-story.ts';
import { printJson } from '../../packages/clusters/src/lab/report-run.ts';

const COLUMNS = 80;
const assets = { css: '', scripts: [] };

function printed(print): string {
  const lines = [];
  print({ terminal: { out: (text) => lines.push(text) } });
  return lines.join('\n');
}

const textOf = (html) =>
  html
    .replace(/<[^>]*>/g, '')
    .replaceAll('&quot;', '"')
    .replaceAll('&lt;', '<')
    .replaceAll('&amp;', '&');

/** `name: value` of each line below the heading of the figures. */
function listedIn(text: string): readonly string[] {
  const [, block = ''] = /^Measured, in the order of time:\n(.*?)\n\n/ms.exec(text) ?? [];
  const lines = block.replace(/\n {4}/g, ' ').split('\n');
  return lines.filter(Boolean).map(withoutCircumstances);
}

const withoutCircumstances = (line) => line.replace(/^ *. /, '').replace(/ \((from|at|should be) [^()]*\)$/, '');

export function expectViewsToAgree(result): void {
  const all = result.expectations.map(figureOf);
  const { figures } = JSON.parse(printed((context) => printJson(context, { run: '', page: '' }, result)));
  expect(all).toEqual(expect.arrayContaining(figures));
  expect(figures).toEqual(expect.arrayContaining(all.filter(({ value }) => value !== null)));
  expectStudyToAgree(result, all);
  // The answer of own-service is its table of workloads.
  if (result.survey !== undefined) {
    return;
  }

  const lines = figures.map(({ name, text }) => `${name}: ${text}`);
  const story = storyText(result, { columns: COLUMNS, name: 'a', run: 'a', next: undefined });
  expect(listedIn(story), 'at a terminal').toEqual(lines);
  expect(listedIn(printed((context) => printResult(context, result, true))), 'in a pipe').toEqual(lines);
  const page = JSON.parse(/id="run">(.*?)<\/script>/s.exec(renderReport(result, assets))[1]);
  const items = page.answerHtml.match(/<li>.*?<\/li>/g) ?? [];
  expect(items.map(textOf).map(withoutCircumstances), 'on the page').toEqual(lines);
  expect(all).toEqual(expect.arrayContaining(page.expectations.map(({ figure }) => figure)));
  const { expectations } = compareRuns([result, result].map((each) => ({ name: 'a', result: each })));
  expect(all).toEqual(expect.arrayContaining(expectations.flatMap((row) => row.figures)));

  const tooWide = story.split('\n').filter((line) => line.length > COLUMNS && line.trim().includes(' '));
  expect(tooWide.filter((line) => !/^\s*wherry /.test(line))).toEqual([]);
  // A measured time has at most tenths of a second, and no space before its unit.
  expect(story.slice(0, story.indexOf('\nWhat it teaches')).match(/\b\d+\.\d{3,}s\b|\d min \d/g)).toBeNull();
}

function expectStudyToAgree(result, figures): void {
  const run = { ...outcomeOf(result), values: {}, seed: 1, command: '' };
  const measurements = measurementsOf({ expect: result.expectations });
  const study = {
    ...result,
    file: '',
    manifests: [],
    parameters: [],
    varied: [],
    seeds: [1],
    measurements,
    runs: [run],
  };
  const [row] = studyRows(study, 'a');
  expect(row.figures).toEqual(figures);
  const [, cells] = studyCsv(study).split('\n');
  expect(cells.split(',').slice(2, 2 + figures.length)).toEqual(figures.map(({ value }) => String(value ?? '')));
  const [, htmlRow] = /<tr id="run-A1">(.*?)<\/tr>/s.exec(renderStudy(study, assets));
  const texts = htmlRow.match(/<td>.*?<\/td>/gs).map(textOf);
  expect(texts.slice(2, -1)).toEqual(figures.map(({ text }) => text));
}
