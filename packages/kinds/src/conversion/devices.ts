// resource.k8s.io/v1beta1 differs from v1 in two ways: a request has no `exactly`, and a device has its fields in
// `basic`.
// Upstream: pkg/apis/resource/v1beta1/conversion.go.
import type { ApiObject } from '@wherry/api';
import { isObject } from '@wherry/formats';

type Json = Readonly<Record<string, unknown>>;

/** Fields that v1 keeps below `exactly`. */
const exactFields = [
  'deviceClassName',
  'selectors',
  'allocationMode',
  'count',
  'adminAccess',
  'tolerations',
  'capacity',
];

export function devicesToV1(object: ApiObject): ApiObject {
  return mapDevices(object, 'resource.k8s.io/v1', nestRequest, (device) => {
    const { basic, ...rest } = device;
    return isObject(basic) ? { ...rest, ...basic } : device;
  });
}

export function devicesToV1beta1(object: ApiObject): ApiObject {
  return mapDevices(object, 'resource.k8s.io/v1beta1', flattenRequest, ({ name, ...basic }) => ({ name, basic }));
}

function mapDevices(
  object: ApiObject,
  apiVersion: string,
  request: (json: Json) => Json,
  device: (json: Json) => Json,
): ApiObject {
  const converted = { ...object, apiVersion };
  switch (object.kind) {
    case 'ResourceClaim':
      return mapListAt(converted, ['spec', 'devices', 'requests'], request);
    case 'ResourceClaimTemplate':
      return mapListAt(converted, ['spec', 'spec', 'devices', 'requests'], request);
    case 'ResourceSlice':
      return mapListAt(converted, ['spec', 'devices'], device);
    default:
      return converted;
  }
}

/** Empty strings are dropped: in v1beta1, a request with `firstAvailable` has an empty `deviceClassName`. */
function nestRequest(request: Json): Json {
  const exactly = Object.entries(request).filter(([field, value]) => exactFields.includes(field) && value !== '');
  const rest = Object.fromEntries(Object.entries(request).filter(([field]) => !exactFields.includes(field)));
  return exactly.length === 0 ? rest : { ...rest, exactly: Object.fromEntries(exactly) };
}

function flattenRequest(request: Json): Json {
  const { exactly, ...rest } = request;
  return { deviceClassName: '', ...rest, ...(isObject(exactly) ? exactly : {}) };
}

/** A copy of `json` with `map` applied to each item of the list at `path`, if there is one. */
function mapListAt<T extends object>(json: T, path: readonly string[], map: (json: Json) => Json): T {
  const [field, ...rest] = path;
  if (field === undefined) {
    return json;
  }
  const value: unknown = (json as Json)[field];
  if (rest.length === 0) {
    return Array.isArray(value)
      ? { ...json, [field]: value.map((each: unknown) => (isObject(each) ? map(each) : each)) }
      : json;
  }
  return isObject(value) ? { ...json, [field]: mapListAt(value, rest, map) } : json;
}
