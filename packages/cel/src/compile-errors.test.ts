import { describe, expect, it } from 'vitest';
import { AUTHORIZER_TYPES } from './kubernetes/authorizer.ts';
import { kubernetesEnvironment } from './kubernetes/environment.ts';
import { DYN, objectType, STRING } from './types/type.ts';

const request = objectType('kubernetes.AdmissionRequest', {
  userInfo: objectType('kubernetes.UserInfo', { username: STRING }),
});
const environment = kubernetesEnvironment({ object: DYN, request, ...AUTHORIZER_TYPES });

function refusal(source: string): string | undefined {
  const compiled = environment.compile(source);
  return 'error' in compiled ? (compiled.issues ?? compiled.error) : undefined;
}

/** Position and message from the official kube-apiserver, for the same expressions in a ValidatingAdmissionPolicy. */
const refused: readonly (readonly [string, ...(readonly string[])])[] = [
  [
    'object ==',
    "1:10: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}",
  ],
  ['object object', "1:8: Syntax error: extraneous input 'object' expecting <EOF>"],
  ['(object', "1:8: Syntax error: missing ')' at '<EOF>'"],
  ['object.', "1:8: Syntax error: no viable alternative at input '.'"],
  ['[1,', "1:4: Syntax error: missing ']' at '<EOF>'"],
  ['[1 2]', "1:4: Syntax error: extraneous input '2' expecting {']', ','}"],
  ['[1 2 3]', "1:4: Syntax error: mismatched input '2' expecting {']', ','}"],
  ['f(1 2)', "1:5: Syntax error: extraneous input '2' expecting ')'"],
  ['true ? 1 2', "1:10: Syntax error: missing ':' at '2'"],
  ['true ? 1', "1:9: Syntax error: mismatched input '<EOF>' expecting ':'"],
  ['a', "1:1: undeclared reference to 'a' (in container '')"],
  ['f(1)', "1:2: undeclared reference to 'f' (in container '')"],
  ['object.f(1)', "1:9: undeclared reference to 'f' (in container '')"],
  ['has(object)', '1:5: invalid argument to has() macro'],
  ['request.foo == 1', "1:8: undefined field 'foo'"],
  ['has(request.zz)', "1:4: undefined field 'zz'"],
  ['"a" + 1 == "a"', "1:5: found no matching overload for '_+_' applied to '(string, int)'"],
  ['[1,"a"] == []', "1:4: expected type 'int' but found 'string'"],
  ['{"a":1,"b":"c"} == {}', "1:12: expected type 'int' but found 'string'"],
  ['{"a":1,"b":dyn("c")} == {}', "1:15: expected type 'int' but found 'dyn'"],
  ['duration("x") == duration("1s")', '1:10: invalid duration argument'],
  ['"a".matches("[")', '1:13: invalid matches argument'],
  [
    "'%d'.format(['x']) == ''",
    '1:14: error during formatting: decimal clause can only be used on integers, was given string',
  ],
  ["'%s %q'.format([1, 2]) == ''", '1:15: could not parse formatting clause: unrecognized formatting clause "q"'],
  ["'%s'.format([]) == ''", '1:12: index 0 out of range'],
  ["'%s'.format([1, 2]) == ''", '1:12: too many arguments supplied to string.format (expected 1, got 2)'],
  ["'%'.format([1]) == ''", '1:11: unexpected end of string'],
  ['object.`a` == 1', "1:8: unsupported syntax: '`'"],
  [
    'a && b',
    "1:1: undeclared reference to 'a' (in container '')",
    "1:6: undeclared reference to 'b' (in container '')",
  ],
  ['if', '1:1: reserved identifier: if'],
  ['true == 9223372036854775808', '1:9: invalid int literal'],
  ['1 ? true : false', "1:3: found no matching overload for '_?_:_' applied to '(int, bool, bool)'"],
  [
    'object = 1',
    "1:8: Syntax error: token recognition error at: '= '",
    "1:10: Syntax error: extraneous input '1' expecting <EOF>",
  ],
  [
    'authorizer == 1',
    "1:12: found no matching overload for '_==_' applied to '(kubernetes.authorization.Authorizer, int)'",
  ],
  ['request.userInfo.username == 1', "1:27: found no matching overload for '_==_' applied to '(string, int)'"],
  ['object.all(x, y)', "1:15: undeclared reference to 'y' (in container '')"],
  ['object.all(1, y)', '1:12: argument must be a simple name'],
  [
    '1.all(x, true)',
    "1:1: expression of type 'int' cannot be range of a comprehension (must be list, map, or dynamic)",
  ],
  ['Foo{a: 1} == 1', "1:4: undeclared reference to 'Foo' (in container '')"],
  ['quantity("1").sign()==1', "1:19: found no matching overload for 'sign' applied to 'kubernetes.Quantity.()'"],
  ['null == 1', "1:6: found no matching overload for '_==_' applied to '(null, int)'"],
  ['"a" == null', "1:5: found no matching overload for '_==_' applied to '(string, null)'"],
  ['1.0 == 1', "1:5: found no matching overload for '_==_' applied to '(double, int)'"],
  [
    'optional.of(1).value == 1',
    "1:15: type 'int' does not support field selection",
    "1:22: found no matching overload for '_==_' applied to '(optional_type(dyn), int)'",
  ],
  [
    'cel.bind(x,1,x==1)',
    "1:1: undeclared reference to 'cel' (in container '')",
    "1:9: undeclared reference to 'bind' (in container '')",
    "1:10: undeclared reference to 'x' (in container '')",
    "1:14: undeclared reference to 'x' (in container '')",
  ],
];

describe('compile errors', () => {
  it.each(refused)('%s', (source, ...expected) => {
    const lines = refusal(source)
      ?.split('\n')
      .filter((line) => line.startsWith('ERROR: <input>:'));
    expect(lines?.map((line) => line.slice('ERROR: <input>:'.length))).toEqual(expected);
  });

  it('quote the line and mark the position', () => {
    expect(refusal('true &&\n  "ü" == x')).toBe(
      "ERROR: <input>:2:10: undeclared reference to 'x' (in container '')\n |   \"ü\" == x\n | ...．.....^",
    );
  });

  it('underline non-ASCII characters with full-width marks, and show tabs as spaces', () => {
    expect(refusal('\té')).toContain('\n |  é\n | .＾');
  });

  it.each([
    ["object.a == int(string('x'))", "type conversion error from 'string' to 'int'"],
    ['true || uint(-1) == 1u', 'unsigned integer overflow'],
    ["object.a.find('[') == ''", 'error parsing regexp: missing closing ]: `[`'],
  ])('include a failed constant conversion in %s', (source, failure) => {
    expect(refusal(source)).toBe(`program instantiation failed: ${failure}`);
  });

  it.each([
    "'%d %.1f'.format([object.x, 'a']) == ''",
    '{"a":1}.transformList(k,v,v) == [1]',
    'semver("1.0", true) == semver("1.0.0")',
    '[1].first() == optional.of(1)',
    'authorizer.group("").resource("pods").fieldSelector("a=b").check("get").allowed()',
    'authorizer.requestResource.check("a").allowed()',
    'type(quantity("1")) == type(1)',
    'dyn([1]).isSorted()',
    'object == null',
    '1 < 1.0',
    'sign(quantity("1")) == 1',
  ])('are absent for %s', (source) => {
    expect(refusal(source)).toBeUndefined();
  });
});
