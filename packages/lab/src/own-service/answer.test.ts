import { expect, test } from 'vitest';
import { parseBounds } from '../workloads/bounds.ts';
import { answerOfSurvey, changesBetween, regressionsBetween } from './answer.ts';
import { readSettings } from './settings.ts';

function row(name, wanted, { budgets = [], ...faults } = {}) {
  const workload = `Deployment shop/${name}`;
  const calm = { workload, wanted, before: wanted, fewest: wanted, after: wanted, withoutAnyMs: 0, causes: [] };
  const [drain, death, zone] = ['drain', 'death', 'zone'].map((fault) => ({ ...calm, ...faults[fault] }));
  return { workload, budgets, apart: { death: 'none', zone: 'none' }, drain, death, zone };
}
const away = (withoutAnyMs) => ({ fewest: 0, withoutAnyMs });
const gone = { fewest: 0, after: 0, setback: { kind: 'not-replaced' } };
const survey = (rows, boundMs) => ({ rows, findings: [], boundMs });
const rows = [
  row('web', 2, { death: away(360_000), zone: away(360_000) }),
  row('api', 2, { death: away(360_000), zone: away(360_000) }),
  row('cache', 1, { budgets: ['minAvailable 1'], drain: { setback: { kind: 'blocks-drain' } } }),
  row('db', 1, { death: gone, zone: gone }),
];

test('the worst hazard comes first, and workloads with one hazard share its sentence', () => {
  expect(answerOfSurvey(survey(rows)).hazards).toEqual([
    expect.stringMatching(/^db has one replica, and does not return from a dead node or a lost zone: a StatefulSet/),
    'cache blocks the drain of its node: with 1 ready pod, its budget minAvailable 1 allows no eviction.',
    'Each of web and api has 2 replicas that nothing keeps apart, and is without a pod for 6m0s (adjusted) after a dead node or a lost zone.',
    expect.stringMatching(/^Each of web, api and db has no budget/),
  ]);
});

test('a webhook that keeps other pods away is a hazard of its own, but only if its workload can lose all pods', () => {
  const webhooks = [{ name: 'pods.example.com', guarded: ['Deployment shop/web'] }];
  const hazardsWith = (death) =>
    answerOfSurvey(survey([rows[0], { ...row('injector', 2, { death }), webhooks }])).hazards.filter((each) =>
      each.includes('webhook'),
    );
  expect(hazardsWith(away(30_000))).toEqual([
    expect.stringMatching(/^injector serves .*When a dead node .* one of web,/),
  ]);
  expect(hazardsWith({ fewest: 1 })).toEqual([]);
});

test('a workload that is never ready has the cause that it had before any fault', () => {
  const never = { before: 0, fewest: 0, after: 0, setback: { kind: 'tolerates', seconds: 300 } };
  const web = row('web', 1, { drain: never, death: never, zone: never });
  const atFirst = { ...web.death, setback: { kind: 'starting' }, causes: ['a pod waits: InvalidImageName'] };
  expect(answerOfSurvey(survey([{ ...web, atFirst }])).hazards).toEqual([expect.stringMatching(/InvalidImageName.$/)]);
});

test.each([
  [{ death: 'preferred', zone: 'preferred' }, /^web has only a preference to keep its pods apart/],
  [{ death: 'required', zone: 'preferred' }, /^web has only a preference to keep its pods in different zones/],
  [{ death: 'required', zone: 'required' }, /^No hazard was found/],
])('a preference that has spared a workload is named: %j', (apart, hazard) => {
  const web = row('web', 2, { budgets: ['maxUnavailable 1'], death: { fewest: 1 }, zone: { fewest: 1 } });
  expect(answerOfSurvey(survey([{ ...web, apart }])).hazards).toEqual([expect.stringMatching(hazard)]);
});

test.each([
  [rows, undefined, []],
  [rows.slice(0, 2), 360_000, [expect.stringContaining('passed')]],
  [
    rows,
    360_000,
    [
      expect.stringContaining('failed'),
      expect.stringMatching(/cache keeps its node/),
      expect.stringContaining('shop/db'),
    ],
  ],
  [
    [row('web', 3, { zone: { fewest: 2, after: 2 } })],
    0,
    [expect.anything(), expect.stringContaining('only 2 of its 3')],
  ],
  [
    rows.slice(1, 2),
    30_000,
    [expect.stringContaining('failed'), expect.stringContaining('shop/api has no pod for 6m0s')],
  ],
])('only a bound gives a verdict, and it names who exceeds it (%#)', (some, boundMs, verdict) => {
  expect(answerOfSurvey(survey(some, boundMs)).verdict).toEqual(verdict);
});

test('a workload can have a bound of its own, or none', () => {
  const { verdict } = answerOfSurvey({ ...survey(rows), ...parseBounds('30s web:6m shop/cache:none db:none') });
  expect(verdict.slice(1)).toEqual([expect.stringMatching(/^Deployment shop\/api has no pod for 6m0s/)]);
  expect(['30', 'web:', '1s 2s', ''].map(parseBounds)).toEqual(Array(4).fill(undefined));
});

test('a later version is worse only by what the first did not suffer', () => {
  const later = [
    row('web', 2, { death: away(370_000), zone: { fewest: 1, after: 1 } }),
    row('api', 2, { death: gone }),
    rows[2],
  ];
  expect(regressionsBetween(survey(rows), survey(later))).toEqual(['Deployment shop/api does worse under "dead node"']);
});

test('a comparison lists the rows that changed, and not a time that was rounded the other way', () => {
  const later = [
    row('web', 2, { death: { fewest: 1 }, zone: away(360_000) }),
    row('api', 2, { death: away(370_000), zone: away(360_000) }),
    rows[2],
  ];
  expect(changesBetween(survey(rows), survey(later))).toEqual([
    'Deployment shop/web: dead node from "0 for 6m0s" to "1"',
    'Deployment shop/db: removed',
    'The other 2 rows are the same.',
  ]);
});

test.each([
  ['bound', '30'],
  ['volumes', 'cloud'],
  ['patience', '2h'],
  ['nodes', 1],
])('%s=%s is refused', (name, value) => {
  const values = { nodes: 7, cpu: 4, memory: '8Gi', volumes: 'zonal', reboot: '1m', patience: '15m', bound: 'none' };
  expect(() => readSettings({ ...values, [name]: value }, {})).toThrow(`${name} is "${value}", must be`);
});
