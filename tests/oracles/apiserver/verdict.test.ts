// The oracle itself: made-up faults must be reported, in the very cases that have accepted differences.
import { describe, expect, test } from 'vitest';
import { parseAccepted, readAccepted, verdictOn } from './accepted.ts';
import { differencesOf } from './answer-differences.ts';
import { normalise } from './normalise.ts';
import { suites } from './suites/index.ts';
import { verdictText } from './verdict-text.ts';

const accepted = readAccepted();

/** An answer as it arrives. An array is the events of a watch. */
function answer(status, body, events = []) {
  const text = Array.isArray(body) ? body.map((event) => JSON.stringify(event)).join('\n') : JSON.stringify(body);
  const request = { method: 'GET', path: Array.isArray(body) ? '/?watch=true' : '/' };
  const sent = { status, headers: { 'content-type': 'application/json' }, body: Buffer.from(text) };
  return normalise(request, { answer: sent, events }, { port: '1' });
}

function outcomeOf(suite, name, [official, wherry], step = 1) {
  const differences = differencesOf(official, wherry);
  const finding = { case: name, step, request: 'GET /', differences, official, wherry };
  return { suite, findings: differences.length === 0 ? [] : [finding], ran: new Set([name]), all: undefined };
}

const failure = (code, message, ...causes) => ({ kind: 'Status', code, message, details: { causes } });
const cause = (field, message) => ({ reason: 'FieldValueInvalid', field, message });
const object = (metadata = {}) => ({ kind: 'Deployment', metadata: { name: 'a', ...metadata }, spec: { replicas: 1 } });
const { spec: _spec, ...withoutSpec } = object();
const created = answer(201, object());
const modified = (changed) => ({ type: 'MODIFIED', object: changed });
const expired = { type: 'ERROR', object: failure(410, 'too old resource version: 1 (346)') };
const badFinalizer = cause('metadata.finalizers', 'Invalid value: "a b": name part must consist of …');
const badExpression = cause('spec.selectors[0].cel.expression', 'Invalid value: "(": compilation failed');
const badYaml = 'error converting YAML to JSON: yaml: mapping values are not allowed in this context';

describe('a made-up fault is reported', () => {
  const faults = [
    ['an invalid finalizer is stored', 'status', answer(422, failure(422, '', badFinalizer)), created],
    ['invalid CEL is stored', 'status', answer(422, failure(422, '', badExpression)), created],
    ['malformed JSON gets 201', 'status', answer(400, failure(400, 'looking for beginning of value')), created],
    ['bad YAML gets 500', 'status', answer(400, failure(400, badYaml)), answer(500, failure(500, badYaml))],
    ['a watch never sends 410', 'body[]', answer(200, [expired]), answer(200, [])],
    [
      'a MODIFIED event loses its spec',
      'body[].object.spec',
      answer(200, [modified(object())]),
      answer(200, [modified(withoutSpec)]),
    ],
    [
      'generation does not rise',
      'body.metadata.generation',
      answer(200, object({ generation: 2 })),
      answer(200, object({ generation: 1 })),
    ],
    ['/apis lists no group', 'body.groups[]', answer(200, { groups: [{ name: 'apps' }] }), answer(200, { groups: [] })],
    ['a write causes no event', 'events', answer(200, object(), [modified(object())]), answer(200, object())],
    [
      'the event of a write loses its spec',
      'events[0].spec',
      answer(200, object(), [modified(object())]),
      answer(200, object(), [modified(withoutSpec)]),
    ],
  ];
  /** The cases in which each fault would show. */
  const maps = '/api/v1/namespaces/oracle/configmaps?dryRun=All';
  const cases = [
    ['invalid-objects', 'ConfigMap full: metadata.finalizers = ["a b"]'],
    ['invalid-objects', 'DeviceClass oracle-full: spec.selectors.0.cel.expression = ""'],
    ['invalid-updates', 'Deployment full-standing: spec.replicas = 1'],
    ['requests', `POST ${maps}  content-type application/json {`],
    ['requests', `POST ${maps}  content-type application/yaml a: b: c`],
    [
      'requests',
      'GET /apis/oracle.example.com/v1/namespaces/oracle/boxes?watch=true&resourceVersion=1&timeoutSeconds=1',
    ],
    ['requests', 'GET /apis'],
    ['lifecycle', 'Deployment full'],
    ['stories', 'pages'],
  ];

  test.each(faults)('%s', (_fault, at, official, wherry) => {
    for (const [suite, name] of cases) {
      const { unaccepted } = verdictOn(outcomeOf(suite, name, [official, wherry]), accepted);
      expect(
        unaccepted[0]?.differences.map((difference) => difference.at),
        name,
      ).toEqual([at]);
    }
  });
});

test('the current revision may move between the two answers, and the requested one may not differ', () => {
  const tooLarge = (requested, current) =>
    answer(504, failure(504, `Timeout: Too large resource version: ${requested}, current: ${current}`));
  expect(differencesOf(tooLarge(999, 641), tooLarge(999, 642))).toEqual([]);
  expect(differencesOf(tooLarge(999, 641), tooLarge(998, 641))).toHaveLength(1);
  expect(differencesOf(tooLarge(999, 641), tooLarge(999, 0))).toHaveLength(1);
});

describe('an accepted difference', () => {
  const entries = parseAccepted(`
- reason: An example.
  entries:
    - { suite: s, cases: [a, 'b *'], steps: [2], differences: [{ at: status, official: 500, wherry: 400 }] }
`);
  const answers = (...codes) => codes.map((code) => answer(code, {}));

  test.each([
    ['is accepted in its case and step', ['s', 'a', answers(500, 400), 2], 0, 0],
    ['is accepted in a case of its pattern', ['s', 'b c', answers(500, 400), 2], 0, 0],
    ['is not accepted in another suite', ['t', 'a', answers(500, 400), 2], 1, 0],
    ['is not accepted in another case', ['s', 'ab', answers(500, 400), 2], 1, 0],
    ['is not accepted in another step', ['s', 'a', answers(500, 400), 1], 1, 1],
    ['does not accept another value', ['s', 'a', answers(500, 201), 2], 1, 1],
    ['is outdated when its case has no difference', ['s', 'a', answers(500, 500), 2], 0, 1],
    ['is outdated when one case of its pattern has none', ['s', 'b c', answers(500, 500), 2], 0, 1],
    ['is not outdated when its cases have not run', ['s', 'c', answers(500, 500), 2], 0, 0],
  ])('%s', (_name, run, unacceptedCount, outdatedCount) => {
    const { outdated, unaccepted } = verdictOn(outcomeOf(...run), entries);
    expect([unaccepted.length, outdated.length]).toEqual([unacceptedCount, outdatedCount]);
  });

  test('is outdated when the suite no longer has its case', () => {
    const outcome = { suite: 's', findings: [], ran: new Set(), all: new Set(['a']) };
    expect(verdictOn(outcome, entries).outdated).toEqual(['No case is named b * (An example.)']);
  });

  test.each([
    ['', 'cases: [a], differences: [{ at: body, official: 1, wherry: 2 }]', 'has no reason'],
    ['R', 'differences: [{ at: body, official: 1, wherry: 2 }]', 'names no suite and cases'],
    ['R', 'cases: [a], differences: [{ at: body, official: 1 }]', 'needs a place and both values'],
    ['R', 'cases: [a], differences: [{ at: status, official: 500, wherry: 400 }]', 'needs its steps'],
  ])('is refused with the reason "%s" and %s', (reason, rest, problem) => {
    expect(() => parseAccepted(`[{ reason: '${reason}', entries: [{ suite: s, ${rest} }] }]`)).toThrow(problem);
  });

  test('can be copied from the report', () => {
    const outcome = outcomeOf('s', 'a', [answer(409, {}), answer(200, object(), [modified(object())])], 3);
    const report = verdictText('s', verdictOn(outcome, []));
    const copied = parseAccepted(report.replace(/reason: (''|"")/, 'reason: An example.'));
    expect(verdictText('s', verdictOn(outcome, copied))).toBe('');
  });

  test('names a suite that exists', () => {
    expect(accepted.filter(({ suite }) => !(suite in suites))).toEqual([]);
  });
});
