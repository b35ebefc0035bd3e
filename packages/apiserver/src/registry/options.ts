// Parses and validates the query parameters of lists, watches and writes.
// Upstream: k8s.io/apimachinery/pkg/apis/meta/internalversion/validation/validation.go.
import {
  badRequest,
  type FieldError,
  type FieldRequirement,
  type FieldValidation,
  forbiddenField,
  invalid,
  type LabelFilter,
  notSupported,
  parseFieldSelector,
  parseLabelSelector,
  quote,
  required,
} from '@wherry/api';
import { isInt64, jsonInteger } from '@wherry/formats';
import { managerNameErrors } from '../managedfields/manager-name.ts';
import { isTrue } from '../request/request-info.ts';

export interface ListOptions {
  readonly labels: LabelFilter | undefined;
  readonly fields: readonly FieldRequirement[];
  /** Undefined when not given: the most recent. */
  readonly resourceVersion: number | undefined;
  readonly match: '' | 'Exact' | 'NotOlderThan';
  /** A limit of 0 lists all items. */
  readonly limit: number;
  readonly continueToken: string;
  readonly timeoutSeconds: number | undefined;
  readonly allowWatchBookmarks: boolean;
  readonly sendInitialEvents: boolean | undefined;
}

/** Every term is evaluated for every object of a list and every event of a watch. */
const SELECTOR_TERMS_MAX = 5_000;

const listOptionsKind = { group: 'meta.k8s.io', kind: 'ListOptions' };

/** @throws StatusError BadRequest, Invalid */
export function parseListOptions(query: URLSearchParams, watch: boolean): ListOptions {
  const labelText = query.get('labelSelector') ?? '';
  const fieldText = query.get('fieldSelector') ?? '';
  if (Math.max(labelText.split(',').length, fieldText.split(',').length) > SELECTOR_TERMS_MAX) {
    throw badRequest(`a selector may have at most ${SELECTOR_TERMS_MAX} requirements and values`);
  }
  const match = query.get('resourceVersionMatch') ?? '';
  const sendInitial = query.get('sendInitialEvents');
  const timeoutSeconds = parseNumber(query, 'timeoutSeconds');
  const options: ListOptions = {
    labels: labelText === '' ? undefined : orBadRequest(() => parseLabelSelector(labelText)),
    fields: fieldText === '' ? [] : orBadRequest(() => parseFieldSelector(fieldText)),
    resourceVersion: parseResourceVersion(
      query.get('resourceVersion') ?? '',
      watch ? '' : 'invalid resource version: ',
    ),
    match: match === 'Exact' || match === 'NotOlderThan' ? match : '',
    limit: Number(parseNumber(query, 'limit') ?? 0),
    continueToken: query.get('continue') ?? '',
    timeoutSeconds: timeoutSeconds === undefined ? undefined : Number(timeoutSeconds),
    allowWatchBookmarks: isTrue(query.get('allowWatchBookmarks')),
    sendInitialEvents: sendInitial === null || sendInitial === '' ? undefined : isTrue(sendInitial),
  };
  const errors = watch ? watchErrors(options, match) : listErrors(options, match, query.get('resourceVersion') ?? '');
  if (errors.length > 0) {
    throw invalid(listOptionsKind, '', errors);
  }
  return watch ? withInitialEvents(options) : options;
}

/**
 * Checks the query of a watch while the feature gate WatchList is off.
 * @throws StatusError Invalid
 */
export function refuseWatchList(query: URLSearchParams): void {
  if (!query.get('sendInitialEvents')) {
    return;
  }
  const detail = 'sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled';
  throw invalid(listOptionsKind, '', [forbiddenField('sendInitialEvents', detail)]);
}

function orBadRequest<T>(parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    throw badRequest((cause as Error).message, { cause });
  }
}

/** @throws StatusError BadRequest with upstream's text, which has a prefix for lists */
export function parseResourceVersion(text: string, prefix = ''): number | undefined {
  if (text === '') {
    return undefined;
  }
  const value = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(value)) {
    throw badRequest(
      `${prefix}resourceVersion: Invalid value: ${quote(text)}: strconv.ParseUint: parsing ${quote(text)}: invalid syntax`,
    );
  }
  return value;
}

export function parseInt64(query: URLSearchParams, name: string): number | bigint | undefined {
  const text = query.get(name);
  if (text === null || text === '') {
    return undefined;
  }
  const value = /^-?\d+$/.test(text) ? jsonInteger(text) : undefined;
  if (!isInt64(value)) {
    throw badRequest(`strconv.ParseInt: parsing ${quote(text)}: invalid syntax`);
  }
  return value;
}

/** A limit or a timeout. A negative one means none, like 0. */
function parseNumber(query: URLSearchParams, name: string): number | bigint | undefined {
  const value = parseInt64(query, name);
  return value !== undefined && value < 0 ? 0 : value;
}

function listErrors(options: ListOptions, match: string, resourceVersion: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (match !== '') {
    if (resourceVersion === '') {
      errors.push(matchForbidden('resourceVersionMatch is forbidden unless resourceVersion is provided'));
    }
    if (options.continueToken !== '') {
      errors.push(matchForbidden('resourceVersionMatch is forbidden when continue is provided'));
    }
    if (options.match === '') {
      errors.push(notSupported('resourceVersionMatch', match, ['Exact', 'NotOlderThan', '']));
    }
    if (options.match === 'Exact' && resourceVersion === '0') {
      errors.push(matchForbidden('resourceVersionMatch "exact" is forbidden for resourceVersion "0"'));
    }
  }
  if (options.sendInitialEvents !== undefined) {
    errors.push(forbiddenField('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  }
  return errors;
}

function watchErrors(options: ListOptions, match: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (options.sendInitialEvents !== undefined && match !== 'NotOlderThan') {
    errors.push(matchForbidden('sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'));
  }
  if (match !== '') {
    if (options.sendInitialEvents === undefined) {
      errors.push(matchForbidden('resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'));
    }
    if (match !== 'NotOlderThan') {
      errors.push(notSupported('resourceVersionMatch', match, ['NotOlderThan']));
    }
    if (options.continueToken !== '') {
      errors.push(matchForbidden('resourceVersionMatch is forbidden when continue is provided'));
    }
  }
  return errors;
}

function matchForbidden(detail: string): FieldError {
  return forbiddenField('resourceVersionMatch', detail);
}

/** Upstream's defaulting: a watch with no resourceVersion, or with 0, starts with the current state. */
function withInitialEvents(options: ListOptions): ListOptions {
  const isUnset = options.resourceVersion === undefined || options.resourceVersion === 0;
  return isUnset && options.match === '' && options.sendInitialEvents === undefined
    ? { ...options, sendInitialEvents: true, match: 'NotOlderThan' }
    : options;
}

/** Options that all writes share. */
export interface WriteOptions {
  readonly dryRun: boolean;
  readonly fieldValidation: FieldValidation;
  /** '' when the parameter is absent. */
  readonly fieldManager: string;
  /** Whether an apply takes over fields that other managers own. */
  readonly force: boolean;
}

/** The kind of write. An apply requires a fieldManager. */
export type WriteOptionsKind = 'CreateOptions' | 'UpdateOptions' | 'PatchOptions' | 'apply';

/** @throws StatusError Invalid */
export function parseWriteOptions(query: URLSearchParams, writeKind: WriteOptionsKind): WriteOptions {
  const kind = writeKind === 'apply' ? 'PatchOptions' : writeKind;
  const fieldManager = query.get('fieldManager') ?? '';
  const force = query.get('force') ?? '';
  const dryRun = query.getAll('dryRun').filter((value) => value !== '');
  const validation = query.get('fieldValidation') ?? '';
  const errors: FieldError[] = [];
  if (writeKind === 'PatchOptions' && force !== '') {
    errors.push(forbiddenField('force', 'may not be specified for non-apply patch'));
  }
  if (writeKind === 'apply' && fieldManager === '') {
    errors.push(required('fieldManager', 'is required for apply patch'));
  }
  errors.push(...managerNameErrors(fieldManager));
  if (dryRun.some((value) => value !== 'All')) {
    errors.push(notSupported('dryRun', dryRun, ['All']));
  }
  if (validation !== '' && validation !== 'Ignore' && validation !== 'Warn' && validation !== 'Strict') {
    errors.push(notSupported('fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn']));
  }
  if (errors.length > 0) {
    throw invalid({ group: 'meta.k8s.io', kind }, '', errors);
  }
  return {
    dryRun: dryRun.length > 0,
    fieldValidation: validation === 'Ignore' || validation === 'Strict' ? validation : 'Warn',
    fieldManager,
    force: writeKind === 'apply' && isTrue(force === '' ? null : force),
  };
}
