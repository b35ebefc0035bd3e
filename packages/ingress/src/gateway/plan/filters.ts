import { headerOfText, parseDuration } from '@wherry/formats';
import { prefixOf } from '../../routing/routing-table.ts';
import type { Handling, HeaderChanges, Limits, PathChange } from '../../routing/target.ts';
import type { HeaderFilter, NamedValue, PathModifier, RouteFilter, RouteMatch, RouteRule } from './types.ts';

/** A rule uses a feature that this controller does not support. The message names it. */
export class Unsupported extends Error {
  override readonly name = 'Unsupported';
}

const REDIRECTS = new Set([301, 302, 303, 307, 308]);

/**
 * Translates a rule's filters and timeouts for one of its matches.
 * @returns undefined when requests are forwarded unchanged
 * @throws Unsupported
 */
export function handlingOf({ filters = [], timeouts }: RouteRule, match: RouteMatch): Handling | undefined {
  const types = filters.map(({ type }) => type);
  const repeated = types.find((type, index) => types.indexOf(type) !== index);
  if (repeated !== undefined) {
    throw new Unsupported(`more than one filter ${repeated}`);
  }
  const limits = limitsOf(timeouts);
  if (filters.length === 0 && limits === undefined) {
    return undefined;
  }
  const filter = (type: string): RouteFilter | undefined => filters.find((entry) => entry.type === type);
  const { requestRedirect, urlRewrite } = { ...filter('RequestRedirect'), ...filter('URLRewrite') };
  if (requestRedirect !== undefined && urlRewrite !== undefined) {
    throw new Unsupported('RequestRedirect together with URLRewrite');
  }
  const status = requestRedirect?.statusCode ?? 302;
  if (!REDIRECTS.has(status)) {
    throw new Unsupported(`status code ${status} of a RequestRedirect`);
  }
  const path = requestRedirect?.path ?? urlRewrite?.path;
  const host = urlRewrite?.hostname;
  return {
    redirect: requestRedirect && {
      status,
      scheme: requestRedirect.scheme,
      host: requestRedirect.hostname,
      port: requestRedirect.port,
    },
    path: path && pathChangeOf(path, match),
    requestHeaders: headerChangesOf(
      filter('RequestHeaderModifier')?.requestHeaderModifier,
      host === undefined ? [] : [['host', host]],
    ),
    responseHeaders: headerChangesOf(filter('ResponseHeaderModifier')?.responseHeaderModifier),
    limits,
  };
}

const FILTERS = new Set(['RequestHeaderModifier', 'ResponseHeaderModifier', 'RequestRedirect', 'URLRewrite']);

/** @throws Unsupported */
export function checkFilters({ filters = [], backendRefs = [] }: RouteRule): void {
  const unknown = filters.find(({ type }) => !FILTERS.has(type));
  if (unknown !== undefined) {
    throw new Unsupported(`filter ${unknown.type}`);
  }
  if (backendRefs.some((entry) => (entry.filters?.length ?? 0) > 0)) {
    throw new Unsupported('filters of single backendRefs');
  }
}

/** The CRDs do not validate these, and an invalid character in a header would corrupt the message. */
const NAME = /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/;
const VALUE = /^[\t\x20-\x7e\x80-\uffff]*$/;
const PATH = /^[\x21-\x7e]*$/;

function pathChangeOf(modifier: PathModifier, { path }: RouteMatch): PathChange {
  const { type, replaceFullPath = '', replacePrefixMatch = '' } = modifier;
  const text = replaceFullPath + replacePrefixMatch;
  if (!PATH.test(text)) {
    throw new Unsupported(`path ${JSON.stringify(text)}`);
  }
  if (type === 'ReplaceFullPath') {
    return { replacement: replaceFullPath, prefixLength: 'whole' };
  }
  if (type !== 'ReplacePrefixMatch') {
    throw new Unsupported(`path modifier ${type}`);
  }
  if ((path?.type ?? 'PathPrefix') !== 'PathPrefix') {
    throw new Unsupported(`${type} without a match of type PathPrefix`);
  }
  return { replacement: replacePrefixMatch, prefixLength: prefixOf(path?.value ?? '/').length };
}

function headerChangesOf(
  { set = [], add = [], remove = [] }: HeaderFilter = {},
  more: HeaderChanges['set'] = [],
): HeaderChanges | undefined {
  if (set.length + add.length + remove.length + more.length === 0) {
    return undefined;
  }
  const pair = ({ name, value }: NamedValue) => {
    if (!NAME.test(name) || !VALUE.test(value)) {
      throw new Unsupported(`header ${JSON.stringify(`${name}: ${value}`)}`);
    }
    return [name.toLowerCase(), headerOfText(value)] as const;
  };
  return {
    set: [...more, ...set.map(pair)],
    add: add.map(pair),
    remove: remove.map((name) => name.toLowerCase()),
  };
}

/** A timeout of zero disables it. */
function limitsOf(timeouts: RouteRule['timeouts']): Limits | undefined {
  if (timeouts?.request === undefined && timeouts?.backendRequest === undefined) {
    return undefined;
  }
  const limit = (text = '0s') => {
    const ms = parseDuration(text);
    if (ms === undefined) {
      throw new Unsupported(`timeout ${text}`);
    }
    return ms === 0 ? Number.POSITIVE_INFINITY : ms;
  };
  return { requestMs: limit(timeouts.request), attemptMs: limit(timeouts.backendRequest) };
}
