import { expect, test } from 'vitest';
import { compareStudies } from '../study/compare-studies.ts';
import { studyOf, studyRun } from '../testing/studies.ts';
import { renderStudy, renderStudyComparison } from './render-study.ts';

const assets = { css: '', scripts: [] };

test("a dot leads to its run's report, or to the row with its command", () => {
  const runs = [studyRun({ x: 1 }, 5, { run: 'a-x=1' }), studyRun({ x: 2 }, 6, { command: 'the second' })];
  const html = renderStudy(studyOf(runs), assets);
  expect(html).toContain('<a href="../a-x%3D1/report.html"><g class="dot');
  expect(html).toContain('<a href="#run-A2"><g class="dot');
  expect(html).toMatch(/<tr id="run-A2">.*the second/);
});

test("users' text stays text", () => {
  const text = '"><b>';
  const curves = [{ of: text, from: text, points: [[0, 1]] }];
  const more = { verdict: 'failed', problem: text, command: text, facts: [text], curves };
  const runs = [studyRun({ x: text, y: text }, 5, more), studyRun({ x: 'a', y: text }, 5)];
  const study = studyOf(runs, {
    ...{ title: text, experiment: text, mode: text, file: text, command: text },
    manifests: [{ source: text, text }],
    measurements: [{ name: text, unit: 's', of: text, from: text }],
    sought: { kind: 'step', name: text },
  });
  const both = [study, study].map((each) => ({ name: text, study: each }));
  expect(renderStudy(study, assets)).not.toContain('<b>');
  expect(renderStudyComparison(both, compareStudies(study, study), assets)).not.toContain('<b>');
});

test('a reason has the same colour in each figure of parts', () => {
  const part = (reason) => ({ reason, ms: 1000 });
  const run = studyRun({ x: 1 }, 2, { measured: [2, 1], parts: [[part('first'), part('second')], [part('second')]] });
  const measurements = ['a', 'b'].map((name) => ({ name, unit: 's' }));
  const html = renderStudy(studyOf([run], { measurements }), assets);
  expect([...html.matchAll(/colour-(\d)"><\/i>second/g)].map(([, colour]) => colour)).toEqual(['1', '1']);
});
