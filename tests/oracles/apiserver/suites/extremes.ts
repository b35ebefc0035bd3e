// Input on which JavaScript and Go differ: long and deep values, numbers, keys, text outside ASCII, and header bytes.
import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Suite } from '../cases.ts';

const group = 'extremes.example.com';
const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const anys = `/apis/${group}/v1/anys`;
const core = `/api/v1/namespaces/${namespace}`;
const asYaml = { headers: { accept: 'application/yaml' }, isText: true };
const utf8 = (text: string) => Buffer.from(text).toString('latin1');
const times = <T>(count: number, make: (index: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));
const nested = (depth: number) => `${'{"a":'.repeat(depth)}1${'}'.repeat(depth)}`;
const patched = (type: string) => ({ 'content-type': `application/${type}` });

const definition = (plural: string, spec: object) => ({
  metadata: { name: `${plural}.${group}` },
  spec: {
    group,
    scope: 'Cluster',
    names: { plural, kind: plural.replace(/^(.)(.*)s$/, (_, first, rest) => first.toUpperCase() + rest) },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
      },
    ],
  },
});
const open = { 'x-kubernetes-preserve-unknown-fields': true };
const ruled = (schema: object, rule: string) => ({ ...schema, 'x-kubernetes-validations': [{ rule }] });
const text = { type: 'string', maxLength: 100 };

const typed: Readonly<Record<string, readonly [schema: object, ...values: string[]]>> = {
  short: [{ type: 'string', minLength: 2, maxLength: 2 }, '"😀😀"', '"😀"', '"é"', '"\\ud800\\ud800"', '"😀😀😀"'],
  dot: [{ type: 'string', pattern: '^.$' }, '"😀"', '"\\ud800"', '"\\r"', '"\\u2028"', '"a\\n"'],
  blank: [{ type: 'string', pattern: '^\\s\\w\\d$' }, '" a1"', '"\\u00a0a1"', '" é1"', '" a١"', '"\\u000ba1"'],
  int: [{ type: 'integer' }, '9223372036854775807', '-9223372036854775808', '1.0', '1e3', '-0'],
  bounded: [{ type: 'integer', maximum: 9007199254740992 }, '9007199254740992', '9007199254740993'],
  choice: [{ type: 'string', enum: ['constructor'] }, '"constructor"', '"toString"'],
  set: [
    { type: 'array', items: { type: 'integer' }, 'x-kubernetes-list-type': 'set' },
    '[9007199254740992,9007199254740993]',
    '[9007199254740993,9007199254740993]',
  ],
  named: [
    { type: 'object', required: ['toString'], properties: { constructor: { ...text, default: 'd' }, toString: text } },
    '{}',
    '{"toString":"a","__proto__":"b","valueOf":"c"}',
  ],
  size: [ruled(text, "size(self) == 2 && self.charAt(1) == 'a' && self.indexOf('a') == 1"), '"😀a"', '"\\ud800a"'],
  order: [ruled(text, "self > '\\uffff'"), '"😀"', '"a"'],
  cased: [ruled(text, "self.upperAscii() == 'Aßé' && self.split('').size() == 3"), '"aßé"'],
  keys: [
    ruled(
      { type: 'object', maxProperties: 9, additionalProperties: text },
      "!('constructor' in self) && size(self) == 1",
    ),
    '{"__proto__":"a"}',
    '{"constructor":"a"}',
  ],
  next: [
    ruled({ type: 'integer' }, 'self + 1 != 9007199254740993'),
    '9007199254740992',
    '9007199254740993',
    '9223372036854775807',
  ],
  replaced: [ruled(text, "self.replace('', '-') == '-😀-' && b'é\\xff'.size() > 0"), '"😀"'],
  period: [
    ruled({ type: 'string', format: 'duration' }, "self == duration('25h')"),
    '"25h"',
    '"1d1h"',
    '"1 day 60 minutes"',
    '"1d"',
  ],
  bytes: [
    ruled({ type: 'string', format: 'byte', maxLength: 9 }, 'size(self) == 3'),
    '"AAAA"',
    '"++//"',
    '"--__"',
    '"AA"',
    '""',
  ],
  uri: [
    { type: 'string', format: 'uri' },
    ...[
      '/a b',
      '/%zz',
      '*',
      'a:',
      'http://',
      'http://a:99999',
      'http://a b',
      'http://1.2.3.999',
      'http://a/%zz',
      'http://a/\t',
      'http:\\\\a',
      'http://[::1%25e]/',
      'http://é/',
      '//a',
      'a/b',
      'http://a:b',
      'http://a/?%zz',
      'http://a^b',
    ].map((uri) => JSON.stringify(uri)),
  ],
  email: [
    { type: 'string', format: 'email' },
    ...[
      'a@b',
      'A <a@b>',
      '"a b"@c',
      '"A, B" <a@b>',
      'a@b>',
      '<a@b',
      'a..b@c',
      '.a@b',
      'a@b.',
      'é@é',
      'a@b (c)',
      ' a@b ',
      'a@[1.2.3.4]',
      'a@b, c@d',
    ].map((email) => JSON.stringify(email)),
  ],
  date: [{ type: 'string', format: 'date' }, '"0000-01-01"', '"2023-02-29"', '"2024-02-29"'],
  duration: [
    { type: 'string', format: 'duration' },
    `"${'11111111s'.repeat(40)}!"`,
    '"1 day"',
    '"1 dog"',
    '"1.5h"',
    '"1"',
  ],
};

const begin: Case = {
  name: 'kinds for extreme values',
  steps: [
    { method: 'POST', path: definitions, body: definition('anys', open), expects: 201 },
    {
      method: 'POST',
      path: definitions,
      expects: 201,
      body: definition('typeds', {
        type: 'object',
        properties: Object.fromEntries(Object.entries(typed).map(([name, [schema]]) => [name, schema])),
      }),
    },
  ],
};
const served: Case = {
  name: 'the kinds are served',
  steps: ['anys', 'typeds'].map((plural) => ({
    method: 'DELETE',
    path: `/apis/${group}/v1/${plural}?labelSelector=a`,
    until: 200,
  })),
};

const custom = (kind: string, spec: string, name = 'x') =>
  `{"apiVersion":"${group}/v1","kind":"${kind}","metadata":{"name":"${name}"},"spec":${spec}}`;
const any = (spec: string): ApiRequest => ({ method: 'POST', path: `${anys}?dryRun=All`, body: custom('Any', spec) });
const configMap = (rest: string, metadata = ''): ApiRequest => ({
  method: 'POST',
  path: `${core}/configmaps?dryRun=All`,
  body: `{"metadata":{"name":"x"${metadata}}${rest}}`,
});

const words = 'some words '.repeat(12);
const strings = [
  ...[
    '',
    ' ',
    '~',
    'y',
    'Off',
    'nULL',
    '1e3',
    '1e999',
    '0x1f',
    '0b1',
    '-0b1',
    '0o8',
    '089',
    '1_0',
    '_1',
    '1:30',
    '1:60',
    '.',
    '.5',
  ],
  ...['2024-01-01', '2024-1-1 1:2:3', '2024-01-01T01:02:03', '2024-01-01T01:02:03+01:00', '2024-13-01', '2024-02-30'],
  ...[
    '=',
    '-',
    '- a',
    '-a',
    '?',
    ': a',
    'a:',
    'a #b',
    'a#b',
    '---',
    "'",
    '"',
    '\\',
    '\t',
    '\r',
    '\0',
    '\x7f',
    '\x85',
    'a\u00a0#',
  ],
  ...[
    'é',
    '\ufeffa b',
    'a\ufeff',
    '\ufffd',
    '\uffff',
    '😀',
    '\n',
    'a\n',
    'a\n\n',
    '\na',
    ' a\nb',
    'a \nb',
    'a\n b',
    'a\r\nb',
    'a\tb\nc',
  ],
  ...[
    words.trim(),
    words,
    `'${words}'`,
    `\t${words}  ${words}`,
    `${'a'.repeat(90)}  b c`,
    `é${'é '.repeat(60)}é`,
    `${words}\n${words}.`,
  ],
  ...['k'.repeat(128), 'k'.repeat(129), 'é'.repeat(65), 'k'.repeat(2_000), '__proto__', 'constructor'],
];
const numbers = '0 -0 -0.0 1.0 1.5 1e3 1e6 1000000.5 1e-4 1e-5 1e-7 1e20 1e21 1e308 1e400 -1e400 1e-400 0.1e1'
  .concat(' 9007199254740993 9223372036854775807 9223372036854775808 -9223372036854775809 18446744073709551616')
  .split(' ');
const keys = [
  '10',
  '9',
  '09',
  '-1',
  'a10',
  'a9',
  'a1b',
  'a1-',
  'a100',
  'a1',
  'B',
  'b',
  '_',
  'é',
  '\uffff',
  '😀',
  '𝐀',
  'ｚ',
];

const chains: Readonly<Record<string, (count: number) => string>> = {
  sum: (count) => `self${'+1'.repeat(count - 1)} > 0`,
  comparisons: (count) => `true${' == true'.repeat(count)}`,
  fields: (count) => `dyn(self)${'.a'.repeat(count)}`,
  indexes: (count) => `dyn(self)${'[0]'.repeat(count - 1)} == 1`,
  methods: (count) => `''${'.trim()'.repeat(count - 1)} == ''`,
  choices: (count) => `${'true?true:'.repeat(count - 1)}true`,
  brackets: (count) => `${'('.repeat(count - 1)}true${')'.repeat(count - 1)}`,
  calls: (count) => `${'dyn('.repeat(count - 1)}1${')'.repeat(count - 1)} == 1`,
  macros: (count) => `${'[].all(x,'.repeat(count - 1)}true${')'.repeat(count - 1)}`,
  conjunctions: (count) => `true${'&&true'.repeat(count)}`,
  negations: (count) => `${'!'.repeat(count)}true`,
  unknowns: (count) => `[${times(count, () => 'x')}] == []`,
};

function* single(): Generator<readonly [string, ApiRequest]> {
  for (const value of strings) {
    const spec = JSON.stringify({ [value]: [value, { [value]: value }, [[value]]], z: { [value]: { a: 1 } } });
    yield [`YAML of ${JSON.stringify(value).slice(0, 40)} (${value.length})`, { ...any(spec), ...asYaml }];
  }
  for (const number of numbers) {
    yield [`the number ${number}`, any(`[${number}]`)];
    yield [`YAML of the number ${number}`, { ...any(`[${number}]`), ...asYaml }];
    const body = `{"metadata":{"name":"x"},"template":{"spec":{"containers":[{"name":"a","image":"a"}],"terminationGracePeriodSeconds":${number}}}}`;
    yield [`an int64 of ${number}`, { method: 'POST', path: `${core}/podtemplates?dryRun=All`, body }];
  }
  yield [
    'order of keys in YAML',
    { ...any(JSON.stringify(Object.fromEntries(keys.map((key) => [key, 1])))), ...asYaml },
  ];
  for (const escaped of ['\\ud800', '\\udc00\\ud800', '\\ud83d\\ude00', '\\\\ud800', '\\uD800\\u0041', '\\u0000']) {
    yield [`${escaped} in a custom resource`, any(`{"${escaped}":"${escaped}"}`)];
    yield [`${escaped} in a ConfigMap`, configMap(`,"data":{"a":"${escaped}"}`)];
  }
  for (const bytes of ['\xff', '\xe2\x82', '\xed\xa0\x80', '\xc0\x80', '\xf0\x9f\x98']) {
    const request = configMap(`,"data":{"a":"${bytes}."}`);
    yield [`the bytes ${escape(bytes)}`, { ...request, body: Buffer.from(String(request.body), 'latin1') }];
  }
  for (const value of [
    'é',
    '😀',
    '\\u00a0',
    '\\u007f',
    '\\u0000',
    '\\u200b',
    '\\ud800',
    'é'.repeat(40),
    'a\\n',
    'K',
    '<&>',
  ]) {
    yield [`the label value ${value}`, configMap('', `,"labels":{"a":"${value}"}`)];
    yield [`the label key ${value}`, configMap('', `,"labels":{"${value}":"a"}`)];
    yield [`the key ${value}`, configMap(`,"data":{"${value}":""}`)];
    yield [`the unknown field ${value}`, configMap(`,"${value}":1`)];
    yield [`the finalizer ${value}`, configMap('', `,"finalizers":["a/${value}"]`)];
  }
  for (const count of [131_071, 131_072]) {
    yield [`an annotation of ${count} é`, configMap('', `,"annotations":{"a":"${'é'.repeat(count)}"}`)];
  }
  yield ['long warnings', configMap(times(30, (at) => `,"${at}${'😀'.repeat(300)}":1`).join(''))];
  yield ['warnings of 4,000 code points', configMap(times(10, (at) => `,"${at}${'😀'.repeat(380)}":1`).join(''))];
  for (const key of ['__proto__', 'constructor', 'toString', '0']) {
    yield [`${key} as a field`, configMap(`,"${key}":{"a":1}`, `,"${key}":"b"`)];
    yield [`${key} as a key`, configMap(`,"data":{"${key}":"a"},"binaryData":{"b":""}`)];
    yield [`${key} as a resource`, { method: 'GET', path: `/api/v1/${key}` }];
    yield [`${key} as a group`, { method: 'GET', path: `/apis/${key}/v1` }];
    yield [`${key} as a subresource`, { method: 'GET', path: `${core}/pods/none/${key}` }];
    yield [`${key} as a field selector`, { method: 'GET', path: `${core}/pods?fieldSelector=${key}=a` }];
    yield [`${key} as a label selector`, { method: 'GET', path: `${core}/limitranges?labelSelector=${key}` }];
    yield [`${key} as an option`, { ...configMap(''), path: `${core}/configmaps?dryRun=All&fieldValidation=${key}` }];
    yield [`${key} as a media type`, { ...configMap(''), headers: { 'content-type': key } }];
  }
  for (const [name, [, ...values]] of Object.entries(typed)) {
    for (const value of values) {
      const body = custom('Typed', `{"${name}":${value}}`);
      yield [`${name}: ${value.slice(0, 60)}`, { method: 'POST', path: `/apis/${group}/v1/typeds?dryRun=All`, body }];
    }
  }
  for (const agent of [utf8('Łukasz-資料/1.0'), 'caf\xe9/1', utf8('é'.repeat(100)), utf8('a\u00a0b')]) {
    yield [
      `the user agent ${escape(agent).slice(0, 40)}`,
      { ...configMap(',"data":{"a":""}'), headers: { 'user-agent': agent } },
    ];
  }
  const many = Object.fromEntries(times(3_000, (at) => [`x-${at}`, '1']));
  const missing = { method: 'GET', path: `${core}/configmaps/none` };
  yield ['3,000 headers', { ...missing, headers: { ...many, accept: 'application/yaml' } }];
  yield ['a header of 900 kB', { ...missing, headers: { 'x-a': 'a'.repeat(900_000) } }];
  for (const name of ['%C3%A9', '%FF', '%F0%9F%98%80', '%ED%A0%80', utf8('é')]) {
    yield [`the name ${name} in a path`, { method: 'GET', path: `${core}/configmaps/${name}` }];
    yield [`the label ${name} in a query`, { method: 'GET', path: `${core}/configmaps?labelSelector=${name}` }];
  }
  for (const [name, chain] of Object.entries(chains)) {
    for (const count of [250, 251, 9_000]) {
      const body = definition('rules', ruled({ type: 'integer' }, chain(count)));
      yield [`a rule of ${count} ${name}`, { method: 'POST', path: `${definitions}?dryRun=All`, body }];
    }
  }
}

/** Writes an object of this spec in every way, each time from what the server returned. */
function rewritten(name: string, spec: string): Case {
  const path = `${anys}/${name}`;
  const body = custom('Any', spec, name);
  return {
    name: `an object that is ${name}`,
    before: [{ method: 'DELETE', path }],
    steps: [
      { method: 'POST', path: anys, body },
      ([created]) => ({ method: 'PUT', path, body: created?.body ?? '' }),
      { method: 'GET', path, headers: asYaml.headers },
      (answers) => ({ method: 'PUT', path, headers: patched('yaml'), body: answers.at(-1)?.body ?? '' }),
      {
        method: 'PATCH',
        path,
        headers: patched('json-patch+json'),
        body: `[{"op":"replace","path":"/spec","value":${spec}}]`,
      },
      { method: 'PATCH', path, headers: patched('merge-patch+json'), body },
      { method: 'PATCH', path: `${path}?fieldManager=m`, headers: patched('apply-patch+yaml'), body },
      {
        method: 'PATCH',
        path: `${path}?fieldManager=m`,
        headers: patched('apply-patch+yaml'),
        body: custom('Any', '{"b":1}', name),
      },
      { method: 'GET', path: `${anys}?fieldSelector=metadata.name=${name}`, headers: asYaml.headers },
      { method: 'GET', path: `${anys}?fieldSelector=metadata.name=${name}&pretty=true` },
      { method: 'DELETE', path },
    ],
  };
}

function resizes(): Case {
  const path = `${core}/pods/reordered`;
  const containers = (names: string) => [...names].map((name) => ({ name, image: 'i' }));
  const resize = (spec: object): ApiRequest => ({
    method: 'PATCH',
    path: `${path}/resize`,
    headers: patched('merge-patch+json'),
    body: { spec },
  });
  const spec = { automountServiceAccountToken: false, containers: containers('ab'), initContainers: containers('cd') };
  return {
    name: 'resizes of other containers',
    before: [{ method: 'DELETE', path }],
    steps: [
      { method: 'POST', path: `${core}/pods`, body: { metadata: { name: 'reordered' }, spec } },
      ...['ba', 'ax', 'a', 'abx'].map((names) => resize({ containers: containers(names) })),
      ...['dc', 'c'].map((names) => resize({ initContainers: containers(names) })),
    ],
  };
}

const quantities =
  `1.125 1.500 0.125 1.12 +2 007 5. 1E6 1e+3 1e03 1.125e3 1.125Gi +1Gi 08Gi 09Gi 1025Ki 1.234k 12.000001 1.0005
  1e-6 1500e-6 1000u 1.125m 100E 1e20 1e30 1.5e40 1.5e41 10E 12345678901234567890 123456789012345678.125 9Ei 100000000001Ki`.split(
    /\s+/,
  );

/** Upstream keeps some spellings, and rounds those in a list of resources. Another spelling is no new generation. */
function spellings(): Case {
  const collection = `/apis/apps/v1/namespaces/${namespace}/deployments`;
  const labels = { app: 'spelt' };
  const deployment = (amounts: readonly string[]) => ({
    metadata: { name: 'spelt' },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: amounts.map((cpu, index) => ({ name: `c${index}`, image: 'i', resources: { limits: { cpu } } })),
          volumes: amounts.map((sizeLimit, index) => ({ name: `v${index}`, emptyDir: { sizeLimit } })),
        },
      },
    },
  });
  const put = (amounts: readonly string[]): ApiRequest => ({
    method: 'PUT',
    path: `${collection}/spelt`,
    body: deployment(amounts),
  });
  return {
    name: 'spellings of quantities',
    before: [{ method: 'DELETE', path: `${collection}/spelt` }],
    steps: [
      { method: 'POST', path: collection, body: deployment(quantities) },
      put(['1.125', '1Ki']),
      put(['1125m', '1024']),
    ],
  };
}

export const extremes: Suite = {
  prepare: () => [begin, served],
  *cases() {
    for (const [name, request] of single()) {
      yield { name, steps: [request] };
    }
    yield rewritten('deep', nested(999));
    yield rewritten(
      'odd',
      '{"__proto__":{"constructor":1},"toString":[{"__proto__":null}],"10":1,"9":9223372036854775807}',
    );
    yield resizes();
    yield spellings();
  },
};
