import { describe, expect, it } from 'vitest';
import { AUTHORIZER_TYPES, type AuthorizationQuestion, authorizerVariables } from './kubernetes/authorizer.ts';
import { kubernetesEnvironment } from './kubernetes/environment.ts';
import { fromJson } from './schema/json.ts';
import { DYN } from './types/type.ts';

const environment = kubernetesEnvironment({ object: DYN, ...AUTHORIZER_TYPES });
const object = fromJson({
  metadata: { name: 'web', labels: { 'a/b': 'c' } },
  data: { x: 'y' },
  ports: [80, 443],
  ratio: 0.5,
  nothing: null,
});
const asked: Partial<AuthorizationQuestion>[] = [];
const authorizer = authorizerVariables(
  (question) => {
    asked.push(question);
    return { allowed: question.verb === 'get', reason: 'because', error: '' };
  },
  { group: 'apps', resource: 'deployments', subresource: '', namespace: 'n', name: 'web' },
);

function outcome(source: string, costMax?: number): unknown {
  const compiled = environment.compile(source);
  if ('error' in compiled) {
    throw new Error(compiled.error);
  }
  const result = compiled.program.evaluate({ object, ...authorizer }, costMax);
  return 'failure' in result ? result.failure : result.value;
}

describe('expressions that are true', () => {
  it.each([
    '1 + 2 * 3 == 7 && 7 / 2 == 3 && -7 % 3 == -1 && 1.5 + 1.5 == 3.0 && 2u + 3u == 5u',
    '"a" + "b" == "ab" && b"a" + b"b" == b"ab" && [1] + [2] == [1, 2]',
    'dyn(1) == 1.0 && dyn(1u) == 1 && 1 < 1.5 && 2u > 1 && {1: "a"}[dyn(1.0)] == "a"',
    'false && 1 / 0 == 1 || true || 1 / 0 == 1',
    '1 / 0 == 1 || true',
    'object.metadata.name == "web" && object.metadata.labels["a/b"] == "c" && object.nothing == null',
    'has(object.metadata.name) && !has(object.metadata.namespace) && object.ports[1] == 443 && 80 in object.ports && "x" in object.data',
    '!has(object.nothing.spec) && !has(object.ratio.spec)',
    'object.nothing.?spec.size.orValue(4) == 4 && !object.?nothing.spec.hasValue() && !object.nothing[?"a"].hasValue()',
    'object.ports.all(p, p > 0) && object.ports.exists(p, p == 443) && object.ports.exists_one(p, p == 80)',
    'object.ports.map(p, p + 1) == [81, 444] && object.ports.map(p, p > 80, string(p)) == ["443"] && object.ports.filter(p, p < 100) == [80]',
    'object.data.all(k, k == "x") && object.data.exists(k, v, k == "x" && v == "y") && object.ports.all(i, p, i < 2 && p > 2)',
    '{"a": 1, "b": 2}.transformMap(k, v, v > 1, v * 2) == {"b": 4} && {"a": "b"}.transformMapEntry(k, v, {v: k}) == {"b": "a"}',
    '[1, 2, 3].exists(x, [x].exists(y, y == x && [x, y].all(z, z == 2)))',
    'object.?metadata.?zone.orValue("none") == "none" && object.?data.?x.orValue("") == "y" && object.ports[?5].hasValue() == false',
    'optional.of(1).optMap(x, x + 1).value() == 2 && optional.none().or(optional.of(3)).value() == 3 && [?optional.of(1), ?optional.none()] == [1]',
    'type(1) == int && type("") == string && type(object.ports) == list && type(null) == null_type && type(type(1)) == type',
    'size("héllo") == 5 && "😀a".size() == 2 && size({"a": 1}) == 1 && size(b"é") == 2',
    'int("-5") == -5 && uint(5) == 5u && double("1.5") == 1.5 && bool("True") && string(1.5) == "1.5" && string(b"ab") == "ab" && int(3.9) == 3',
    'timestamp("2024-02-29T12:30:45.5Z").getFullYear() == 2024 && timestamp("2024-03-01T00:00:00Z").getDayOfYear() == 60',
    'timestamp("2024-01-01T23:00:00Z").getHours("+02:00") == 1 && timestamp("2024-07-01T12:00:00Z").getHours("Europe/Berlin") == 14',
    'timestamp("2024-01-02T00:00:00Z") - timestamp("2024-01-01T00:00:00Z") == duration("24h") && string(duration("1m30s")) == "90s" && duration("1.5h").getMinutes() == 90',
    '"a,b,c".split(",") == ["a", "b", "c"] && "a,b,c".split(",", 2) == ["a", "b,c"] && ["a", "b"].join("-") == "a-b" && "abc".substring(1, 2) == "b"',
    '"  x ".trim() == "x" && "aXa".lowerAscii() == "axa" && "aba".replace("a", "c", 1) == "cba" && "abcb".indexOf("b", 2) == 3 && "abcb".lastIndexOf("b") == 3',
    '"abc123def45".find("[0-9]+") == "123" && "123 abc 456".findAll("[0-9]+") == ["123", "456"] && "1 2 3".findAll("[0-9]", 2) == ["1", "2"] && "x1".matches("^x\\\\d$")',
    '[3, 1, 2].sum() == 6 && [3, 1].min() == 1 && ["a", "b"].max() == "b" && [1, 2].isSorted() && ![2, 1].isSorted() && [1, 2, 1].lastIndexOf(1) == 2',
    '["bb", "a", "ccc"].sortBy(x, -x.size()) == ["ccc", "bb", "a"] && [{"n": 2}, {"n": 1}].sortBy(x, x.n)[0].n == 1',
    '[3, 1, 2].sort() == [1, 2, 3] && [1, 2, 3].slice(1, 2) == [2] && [1, 1].distinct() == [1] && [[1], [2]].flatten() == [1, 2] && [1, 2].reverse() == [2, 1]',
    '[{"a": dyn(1)}, {"a": dyn(1.0)}, {"a": dyn("1")}].distinct().size() == 2 && sets.contains([[dyn(1), dyn(2u)]], [[dyn(1.0), dyn(2)]])',
    '"a-b-c".replace("-", "$&$$") == "a$&$$b$&$$c"',
    'sets.contains([1, 2], [2]) && sets.equivalent([1, 2], [2, 1, 1]) && sets.intersects([1], [1, 3])',
    'url("https://u@example.com:80/a b?k=1&k=2#f").getHost() == "example.com:80" && url("https://[::1]:80/").getHostname() == "::1" && url("/path").getScheme() == ""',
    'url("https://example.com/a b").getEscapedPath() == "/a%20b" && url("https://e.com/?k=1&k=2").getQuery() == {"k": ["1", "2"]} && !isURL("x")',
    'quantity("50k").add(20).sub(quantity("100k")).sub(-50000) == quantity("20") && quantity("200M").compareTo(quantity("0.2G")) == 0 && !isQuantity("x")',
    'quantity("1.5").isInteger() == false && quantity("2k").asInteger() == 2000 && quantity("150Mi").isGreaterThan(quantity("100Mi")) && sign(quantity("-1")) == -1',
    'ip("127.0.0.1").isLoopback() && ip("::1").family() == 6 && ip("fe80::1").isLinkLocalUnicast() && !ip("255.255.255.255").isGlobalUnicast() && ip.isCanonical("::1")',
    'cidr("192.168.0.0/16").containsCIDR("192.168.10.0/24") && !cidr("192.168.0.0/24").containsIP("192.168.1.1") && cidr("192.168.0.1/24").masked() == cidr("192.168.0.0/24")',
    'semver("1.2.3").isLessThan(semver("1.10.0")) && semver("v1.0", true) == semver("1.0.0") && semver("1.0.0-alpha.1").compareTo(semver("1.0.0")) == -1 && !isSemver("v1.0")',
    'format.dns1123Label().validate("web") == optional.none() && format.named("uuid").hasValue() && format.byte().validate("?").value() == ["invalid base64"]',
    '"%s is %d, %.1f, %x, %b, %s".format(["a", 1, 2.55, 255, 5, [1, 2]]) == "a is 1, 2.5, ff, 101, [1, 2]"',
    'authorizer.group("").resource("pods").namespace("n").check("get").allowed() && !authorizer.path("/x").check("post").allowed()',
  ])('%s', (source) => {
    expect(outcome(source)).toBe(true);
  });
});

/** The messages are the official kube-apiserver's. */
describe('expressions that fail', () => {
  it.each([
    ['int(object.data.x) == 1', "type conversion error from 'string' to 'int'"],
    ['object.data.z == ""', 'no such key: z'],
    ['object.data["zz"] == ""', 'no such key: zz'],
    ['object.data[1] == ""', 'no such key: 1'],
    ['1 / 0 == 1', 'division by zero'],
    ['duration(object.data.x) == duration("1s")', "type conversion error from 'string' to 'google.protobuf.Duration'"],
    [
      'quantity("x").asInteger() == 1',
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    ],
    [
      'ip("x").family() == 4',
      'IP Address "x" parse error during conversion from string: ParseAddr("x"): unable to parse IP',
    ],
    ['semver("x").major() == 1', 'No Major.Minor.Patch elements found'],
    ['semver("v1.0.0").major() == 1', 'Invalid character(s) found in major number "v1"'],
    ['url("x").getHost() == ""', 'URL parse error during conversion from string: parse "x": invalid URI for request'],
    ['[1][5] == 1', 'index out of bounds: 5'],
    ['"abc".charAt(10) == "a"', 'index out of range: 10'],
    ['"abc".substring(3, 1) == ""', 'invalid substring range. start: 3, end: 1'],
    ['object.data.x.matches(object.data.x + "[")', 'error parsing regexp: missing closing ]: `[`'],
    ['9223372036854775807 + int(object.data.x.size()) == 1', 'integer overflow'],
    ['optional.none().value() == 1', 'optional.none() dereference'],
    ['[].min() == 1', 'min called on empty list'],
    ['dyn(1).foo == 1', 'no such key: foo'],
    ['authorizer.path("").check("get").allowed()', 'path must not be empty'],
  ])('%s', (source, failure) => {
    expect(outcome(source)).toBe(failure);
  });

  it('stops at the cost limit, which an expression cannot absorb like an error', () => {
    const source = '[1,2,3,4,5,6,7,8,9].all(a, [1,2,3,4,5,6,7,8,9].all(b, a * b > 0)) || true';
    expect(outcome(source)).toBe(true);
    expect(outcome(source, 100)).toBe('operation cancelled: actual cost limit exceeded');
  });

  it('treats a value too large for memory as exceeding the cost limit', () => {
    const long = `"${'a'.repeat(40_000)}"`;
    expect(outcome(`${long}.replace("a", ${long}) == ""`)).toBe('operation cancelled: actual cost limit exceeded');
    expect(outcome('"%.120f".format([1.5]).size() == 122')).toBe(true);
  });

  it('calls the authorizer only when `check` is evaluated', () => {
    asked.length = 0;
    expect(outcome('true || authorizer.requestResource.check("get").allowed()')).toBe(true);
    expect(asked).toEqual([]);
    expect(outcome('authorizer.serviceAccount("a", "b").group("").resource("pods").check("get").reason()')).toBe(
      'because',
    );
    expect(asked).toMatchObject([{ serviceAccount: { namespace: 'a', name: 'b' }, resource: 'pods', verb: 'get' }]);
  });
});
