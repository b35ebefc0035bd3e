// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go.

import { notAcceptable } from '@wherry/api';
import { SizedCache } from '@wherry/formats';
import type { ApiRequest } from '../request/exchange.ts';
import { noSuchRepresentation } from '../request/router-errors.ts';

export type Encoding = 'json' | 'yaml' | 'protobuf';
export type ObjectForm = 'object' | 'table' | 'partial';

/** The negotiated form of a response. */
export interface Representation {
  readonly encoding: Encoding;
  readonly form: ObjectForm;
  /** Version of `meta.k8s.io` in which Tables and PartialObjectMetadata are written. */
  readonly metaVersion: 'v1' | 'v1beta1';
  /** Whether the client asked for PartialObjectMetadataList. */
  readonly partialList: boolean;
  readonly pretty: boolean;
}

interface MediaRange {
  readonly type: string;
  readonly parameters: Readonly<Partial<Record<'as' | 'g' | 'v' | 'stream' | 'pretty' | 'q', string>>>;
  readonly quality: number;
}

const ACCEPT_CACHE_BYTES_MAX = 256 << 10;
const RANGE_BYTES = 200;
const acceptCache = new SizedCache<readonly MediaRange[]>(ACCEPT_CACHE_BYTES_MAX);

export const mediaTypes: Readonly<Record<Encoding, string>> = {
  json: 'application/json',
  yaml: 'application/yaml',
  protobuf: 'application/vnd.kubernetes.protobuf',
};

/** The encodings, in order of preference for wildcard media ranges. */
const allEncodings: readonly Encoding[] = ['json', 'yaml', 'protobuf'];
/** The encodings that a watch supports. */
const streamEncodings: readonly Encoding[] = ['json', 'protobuf'];

export const plainJson: Representation = {
  encoding: 'json',
  form: 'object',
  metaVersion: 'v1',
  partialList: false,
  pretty: false,
};

/** User agents for which upstream indents by default. */
const interactiveClients = /^(?:curl|Wget|Mozilla\/5\.0)/;

/** Whether to indent the response. */
export function isPretty(request: Pick<ApiRequest, 'header'>, query: URLSearchParams): boolean {
  const parameter = query.get('pretty') ?? '';
  return parameter === ''
    ? interactiveClients.test(request.header('user-agent') ?? '')
    : /^(?:1|t|true)$/i.test(parameter);
}

/** What an endpoint can produce. */
export interface Offer {
  /** @default all */
  readonly encodings?: readonly Encoding[];
  /**
   * False for kinds without a protobuf encoding, such as custom resources; their metadata still has one.
   * @default true
   */
  readonly hasMessage?: boolean;
  /**
   * The endpoint also serves watches.
   * @default false
   */
  readonly isCollection?: boolean;
}

/**
 * Picks the first of the client's media ranges that the endpoint can produce.
 * @throws StatusError NotAcceptable when there is none
 */
export function negotiate(
  accept: string | undefined,
  pretty: boolean,
  forms: readonly ObjectForm[],
  { encodings = allEncodings, hasMessage = true, isCollection = false }: Offer = {},
): Representation {
  if (accept === undefined || accept === '') {
    return pretty ? { ...plainJson, pretty } : plainJson;
  }
  for (const range of ranges(accept)) {
    for (const encoding of encodings) {
      const candidate = matches(range.type, encoding)
        ? representationFor(range, encoding, forms, pretty, hasMessage)
        : undefined;
      if (candidate !== undefined) {
        return candidate;
      }
    }
  }
  const types = encodings.map((encoding) => mediaTypes[encoding]);
  // Upstream's router rejects unknown types for built-in kinds; for custom resources the handler does, with another
  // text.
  const isRouted =
    !hasMessage ||
    !encodings.includes('protobuf') ||
    ranges(accept).some(({ type }) => encodings.some((encoding) => matches(type, encoding)));
  throw isRouted
    ? notAcceptable(acceptedText(types))
    : noSuchRepresentation(isCollection ? [...types, ...streamTypes] : types);
}

/** The media types of a watch. */
const streamTypes = streamEncodings.map((encoding) => `${mediaTypes[encoding]};stream=watch`);

/**
 * `negotiate` for a watch.
 * @throws StatusError NotAcceptable
 */
export function negotiateStream(
  accept: string | undefined,
  forms: readonly ObjectForm[],
  offer: Offer = {},
): Representation {
  const representation = negotiate(accept, false, forms, { ...offer, isCollection: true });
  if (!streamEncodings.includes(representation.encoding)) {
    throw notAcceptable(acceptedText(streamTypes));
  }
  return representation;
}

function acceptedText(types: readonly string[]): string {
  return `only the following media types are accepted: ${types.join(', ')}`;
}

function matches(type: string, encoding: Encoding): boolean {
  return type === mediaTypes[encoding] || type === 'application/*' || type === '*/*';
}

/** Undefined when the media range asks for a form that this encoding cannot produce. */
function representationFor(
  { parameters }: MediaRange,
  encoding: Encoding,
  forms: readonly ObjectForm[],
  pretty: boolean,
  hasMessage: boolean,
): Representation | undefined {
  const { as, g, v, stream } = parameters;
  if ((stream ?? '') !== '' && (stream !== 'watch' || !streamEncodings.includes(encoding))) {
    return undefined;
  }
  const isPretty = pretty || parameters.pretty === '1';
  if (as === undefined && g === undefined && v === undefined) {
    if (encoding === 'protobuf' && !hasMessage) {
      return undefined;
    }
    return isPretty || encoding !== 'json' ? { ...plainJson, encoding, pretty: isPretty } : plainJson;
  }
  const form = formOf(as, encoding);
  if (form === undefined || !forms.includes(form) || g !== 'meta.k8s.io' || (v !== 'v1' && v !== 'v1beta1')) {
    return undefined;
  }
  return { encoding, form, metaVersion: v, partialList: as === 'PartialObjectMetadataList', pretty: isPretty };
}

/** A Table has no protobuf form. */
function formOf(as: string | undefined, encoding: Encoding): ObjectForm | undefined {
  if (as === 'Table') {
    return encoding === 'protobuf' ? undefined : 'table';
  }
  return as === 'PartialObjectMetadata' || as === 'PartialObjectMetadataList' ? 'partial' : undefined;
}

/** Media ranges in order of preference. */
export function ranges(accept: string): readonly MediaRange[] {
  let result = acceptCache.get(accept);
  if (result === undefined) {
    result = accept
      .split(',')
      .map(parseRange)
      .filter((range) => range.quality > 0)
      .toSorted((left, right) => right.quality - left.quality || wildcards(left.type) - wildcards(right.type));
    acceptCache.set(accept, result, accept.length + RANGE_BYTES * result.length);
  }
  return result;
}

/** A specific type sorts before a wildcard. */
function wildcards(type: string): number {
  return type === '*/*' ? 2 : type.endsWith('/*') ? 1 : 0;
}

function parseRange(text: string): MediaRange {
  const [type = '', ...rest] = text.split(';').map((part) => part.trim());
  const parameters: Record<string, string> = {};
  for (const part of rest) {
    const [name = '', value = ''] = part.split('=');
    parameters[name.trim().toLowerCase()] = value.trim().replace(/^"|"$/g, '');
  }
  const quality = parameters['q'] === undefined ? 1 : Number(parameters['q']);
  return { type: type.toLowerCase(), parameters, quality: Number.isNaN(quality) ? 1 : quality };
}
