// Evaluates the CEL selectors of classes and claims. This file is imported on demand, because CEL is large.
// Upstream: k8s.io/dynamic-resource-allocation/cel/compile.go, DeviceMatches.
import type { Device } from '@wherry/api';
import { compileDeviceSelector, type DeviceSelector, deviceValue, SELECTOR_COST_MAX } from '@wherry/cel';
import { setNewest } from '@wherry/formats';
import type { Select, Selection } from './device-view.ts';

const MISSING_KEY_ADVICE =
  '. consider using CEL optional chaining (.? followed by orValue()) or guarding the check with has() for optional fields';

/** Compiled expressions that are kept, with their results. The oldest is dropped first. */
const EXPRESSIONS_MAX = 256;

/** A cached device never changes, so each expression is evaluated once for it. */
export function cachingSelect(): Select {
  const cache = new Map<string, { readonly selector: DeviceSelector; readonly results: WeakMap<Device, Selection> }>();
  return (expression, driver, device) => {
    let entry = cache.get(expression);
    if (entry === undefined) {
      entry = { selector: compileDeviceSelector(expression), results: new WeakMap() };
      setNewest(cache, expression, entry, EXPRESSIONS_MAX);
    }
    const known = entry.results.get(device);
    if (known !== undefined) {
      return known;
    }
    const result = evaluate(entry.selector, driver, device);
    entry.results.set(device, { ...result, cost: 0 });
    return result;
  };
}

function evaluate(selector: DeviceSelector, driver: string, device: Device): Selection {
  if (!('program' in selector)) {
    return { cost: 0, error: `CEL compile error: ${'error' in selector ? selector.error : 'too complex'}` };
  }
  const outcome = selector.program.evaluate({ device: deviceValue(driver, device) }, SELECTOR_COST_MAX);
  const { cost } = outcome;
  if ('failure' in outcome) {
    const advice = outcome.failure.includes('no such key:') ? MISSING_KEY_ADVICE : '';
    return { cost, error: `CEL runtime error: ${outcome.failure}${advice}` };
  }
  if (typeof outcome.value === 'boolean') {
    return { cost, matches: outcome.value };
  }
  return { cost, error: 'CEL runtime error: CEL result could not be converted to bool' };
}
