// Upstream: k8s.io/apiserver/pkg/cel/library/format.go.
import {
  dns1035LabelProblems,
  dns1123LabelProblems,
  dns1123SubdomainProblems,
  labelValueProblems,
  qualifiedNameProblems,
} from '@wherry/api';
import { declare, type Overload } from '../functions/declaration.ts';
import { opaque } from '../types/type.ts';
import { parseTimestamp } from '../values/time.ts';
import { ArrayList, OpaqueValue, Optional } from '../values/value.ts';
import { parseUrl } from './urls.ts';

type Problems = (text: string) => readonly string[];

class FormatValue extends OpaqueValue {
  readonly type = opaque('kubernetes.NamedFormat');
  readonly name: string;
  readonly problems: Problems;

  constructor(name: string, problems: Problems) {
    super();
    this.name = name;
    this.problems = problems;
  }

  override equals(other: OpaqueValue): boolean {
    return other instanceof FormatValue && other.name === this.name;
  }
}

/** A name prefix may end in a dash, because a suffix will follow. */
const asPrefix =
  (problems: Problems): Problems =>
  (text) =>
    problems(text.replace(/-$/, 'a'));

const matching =
  (isValid: (text: string) => boolean, problem: string): Problems =>
  (text) =>
    isValid(text) ? [] : [problem];

const isDate = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(text) && parseTimestamp(`${text}T00:00:00Z`) !== undefined;
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const UUID = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i;

const FORMATS: Readonly<Record<string, Problems>> = {
  dns1123Label: dns1123LabelProblems,
  dns1123Subdomain: dns1123SubdomainProblems,
  dns1035Label: dns1035LabelProblems,
  qualifiedName: qualifiedNameProblems,
  dns1123LabelPrefix: asPrefix(dns1123LabelProblems),
  dns1123SubdomainPrefix: asPrefix(dns1123SubdomainProblems),
  dns1035LabelPrefix: asPrefix(dns1035LabelProblems),
  labelValue: labelValueProblems,
  uri: (text) => [parseUrl(text)].filter((result) => typeof result === 'string'),
  uuid: matching((text) => UUID.test(text), 'does not match the UUID format'),
  byte: matching((text) => text !== '' && BASE64.test(text), 'invalid base64'),
  date: matching(isDate, 'invalid date'),
  datetime: matching((text) => parseTimestamp(text.toUpperCase()) !== undefined, 'invalid datetime'),
};

const named = new Map(Object.entries(FORMATS).map(([name, problems]) => [name, new FormatValue(name, problems)]));

export const formatFunctions: readonly Overload[] = [
  ...[...named].flatMap(([name, format]) => declare({ [`format.${name}(): kubernetes.NamedFormat`]: () => format })),
  ...declare({
    'format.named(string): optional(kubernetes.NamedFormat)': (name: string) => {
      const format = named.get(name);
      return format === undefined ? Optional.none : new Optional(format);
    },
    '(kubernetes.NamedFormat).validate(string): optional(list(string))': ({ problems }: FormatValue, text: string) => {
      const found = problems(text);
      return found.length === 0 ? Optional.none : new Optional(new ArrayList(found));
    },
  }),
];
