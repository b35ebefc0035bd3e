// The messages and exit codes are those of Kubernetes 1.34.3 and etcd 3.5.16.
import { expect, test } from 'vitest';
import { checkFixed, fixedLimit } from './fixed-flags.ts';
import { translateArguments, unknownEtcdVariables } from './upstream-syntax.ts';

const spec = {
  v: { kind: 'integer' },
  port: { kind: 'integer' },
  name: { kind: 'string' },
  ttl: { kind: 'duration' },
  'pre-vote': { kind: 'boolean' },
};
function translate(line, environment = {}) {
  const [program, ...argv] = line.split(' ');
  return translateArguments(program, spec, argv, environment).join(' ');
}

test.each([
  ['kubelet -v=1 -v 2 -v3 --v 4', '--v=1 --v=2 --v=3 --v=4'],
  ['kube-apiserver --pre_vote=True  --name a_b=c', '--pre-vote=true --name=a_b=c'],
  ['kube-apiserver --name=a --name= --pre-vote', '--pre-vote=true'],
  ['etcd -name a -pre-vote=0', '--name=a --pre-vote=false'],
])('%s', (line, translated) => expect(translate(line)).toBe(translated));

test.each([
  ['kube-proxy --nope=1', 1, 'Error: unknown flag: --nope'],
  ['kube-proxy -x', 1, "Error: unknown shorthand flag: 'x' in -x"],
  ['kube-proxy --port', 1, 'Error: flag needs an argument: --port'],
  ['kube-proxy --pre-vote false', 1, 'Error: "kube-proxy" does not take any arguments, got ["false"]'],
  ['kube-proxy --ttl=5', 1, 'Error: invalid argument "5" for "--ttl" flag: time: missing unit in duration "5"'],
  [
    'kube-proxy --port=x',
    1,
    'Error: invalid argument "x" for "--port" flag: strconv.ParseInt: parsing "x": invalid syntax',
  ],
  ['etcd --nope=1', 2, 'flag provided but not defined: -nope'],
  ['etcd --pre-vote=x', 2, 'invalid boolean value "x" for -pre-vote: parse error'],
])('%s exits with %d', (line, exitCode, message) => {
  expect(() => translate(line)).toThrow(expect.objectContaining({ exitCode, message }));
});

test('only etcd reads ETCD_ variables, and refuses one that a flag repeats', () => {
  const environment = { ETCD_PRE_VOTE: 'True', ETCD_NAME: '' };
  expect(translate('etcd --name=a', environment)).toBe('--name=a --pre-vote=true');
  expect(translate('kubelet', environment)).toBe('');
  expect(() => translate('etcd --pre-vote', environment)).toThrow('conflicting environment variable');
});

test('a flag that is not implemented is silent only with the value that holds anyway', () => {
  const fixed = { ignored: { profiling: false, period: '1m' }, refused: { crl: '' } };
  expect(checkFixed(fixed, { profiling: false, period: '60s', crl: '' })).toEqual([]);
  expect(checkFixed(fixed, { profiling: true })).toEqual(['--profiling=true has no effect']);
  expect(() => checkFixed(fixed, { crl: 'a' })).toThrow('--crl=a is not implemented');
});

test('a fixed limit may be raised with a warning, but not lowered', () => {
  const fixed = { ignored: {}, refused: {}, oneWay: { learners: fixedLimit(1) } };
  expect(checkFixed(fixed, { learners: 1 })).toEqual([]);
  expect(checkFixed(fixed, { learners: 2 })).toEqual(['--learners=2 has no effect']);
  expect(() => checkFixed(fixed, { learners: 0 })).toThrow('--learners=0 is not implemented');
});

test('a misspelt ETCD_ variable is named', () => {
  const environment = { ETCD_PRE_VOTE: 'true', ETCD_PREVOTE: 'true', ETCDCTL_API: '3' };
  expect(unknownEtcdVariables(spec, environment)).toEqual(['ETCD_PREVOTE']);
});
