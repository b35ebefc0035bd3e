// Resolves the types of YAML scalars: YAML 1.1 (`yes` is a boolean, `0644` is octal) without timestamps and base-60
// numbers.
// Upstream: `resolve` in go-yaml v2 and `convertToJSONableObject` in sigs.k8s.io/yaml.

/** An integer is a bigint here, so that it keeps its digits and differs from a float of the same value. */
export type Scalar = string | boolean | null | bigint | number;

const keywords = new Map<string, Scalar>([
  ...spellings('y Y yes Yes YES true True TRUE on On ON', true),
  ...spellings('n N no No NO false False FALSE off Off OFF', false),
  ...spellings(' ~ null Null NULL', null),
  ...spellings('.nan .NaN .NAN', Number.NaN),
  ...spellings('.inf .Inf .INF +.inf +.Inf +.INF', Number.POSITIVE_INFINITY),
  ...spellings('-.inf -.Inf -.INF', Number.NEGATIVE_INFINITY),
]);

function spellings(texts: string, value: Scalar): readonly (readonly [string, Scalar])[] {
  return texts.split(' ').map((text) => [text, value]);
}

const INTEGER = /^([-+]?)(?:0*?(0[0-7]{1,22})|(0x0*[\da-f]{1,16}|0o0*[0-7]{1,22}|0b0*[01]{1,64}|0|[1-9]\d{0,19}))$/i;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i;
const BASE64 = /^[A-Za-z\d+/]*={0,2}$/;

/** The value of a scalar that has neither quotes nor a tag. */
export function plainScalar(text: string): Scalar {
  const keyword = keywords.get(text);
  if (keyword !== undefined) {
    return keyword;
  }
  if (!/^[-+.\d]/.test(text)) {
    return text;
  }
  const digits = text.replace(text.startsWith('.') ? /(?<=\d)_(?=\d)/g : /_/g, '');
  const float = FLOAT.test(digits) ? Number(digits) : Number.NaN;
  return parseInteger(digits) ?? (Number.isFinite(float) ? float : text);
}

/** @returns undefined unless the text is an int64, or a uint64 without a sign */
function parseInteger(text: string): bigint | undefined {
  const [, sign, octal, other] = INTEGER.exec(text) ?? [];
  if (sign === undefined) {
    return undefined;
  }
  const magnitude = BigInt(other ?? `0o${octal}`);
  const value = sign === '-' ? -magnitude : magnitude;
  return (sign === '' ? BigInt.asUintN(64, value) : BigInt.asIntN(64, value)) === value ? value : undefined;
}

/**
 * The value of a scalar with a tag such as `!!int`. A tag that YAML does not define leaves the text as it is.
 * @throws when the text is not of the tag's type
 */
export function taggedScalar(tag: string, text: string): Scalar {
  if (tag === '!!binary') {
    const data = text.replace(/[\r\n]/g, '');
    if (data.length % 4 !== 0 || !BASE64.test(data)) {
      throw new Error('!!binary value contains invalid base64 data');
    }
    return Buffer.from(data, 'base64').toString();
  }
  if (!['!!bool', '!!int', '!!float', '!!null'].includes(tag)) {
    return text;
  }
  const value = plainScalar(text);
  if (tag === '!!float' && typeof value === 'bigint') {
    return Number(value);
  }
  if (tagOf(value) !== tag) {
    throw new Error(`cannot decode ${tagOf(value)} \`${text}\` as a ${tag}`);
  }
  return value;
}

function tagOf(value: Scalar): string {
  if (value === null) {
    return '!!null';
  }
  if (typeof value === 'boolean') {
    return '!!bool';
  }
  if (typeof value === 'bigint') {
    return '!!int';
  }
  return typeof value === 'number' ? '!!float' : '!!str';
}

/** The JSON key for a scalar key. A float has the digits of a float32, so `1.10` becomes "1.1". */
export function keyText(key: Exclude<Scalar, null>): string {
  if (typeof key !== 'number') {
    return String(key);
  }
  const single = Math.fround(key);
  if (Number.isNaN(single)) {
    return '.nan';
  }
  if (!Number.isFinite(single)) {
    return single < 0 ? '-.inf' : '.inf';
  }
  let fraction = 0;
  while (Math.fround(Number(single.toExponential(fraction))) !== single) {
    fraction++;
  }
  const shortest = single.toExponential(fraction);
  const exponent = Number(shortest.split('e')[1]);
  return exponent < -4 || exponent >= 6 ? shortest.replace(/(?<=e[-+])\d$/, '0$&') : String(Number(shortest));
}
