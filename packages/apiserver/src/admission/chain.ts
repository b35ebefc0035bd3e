import type { ApiObject, DeleteOptions } from '@wherry/api';
import type { AuditTrail } from '../audit/auditor.ts';
import type { UserInfo } from '../auth/user.ts';
import type { Delays } from '../request/latency-tracker.ts';
import type { RequestInfo } from '../request/request-info.ts';
import type { ServedKind, StoredKind } from '../resources/served-kind.ts';
import type { AdmissionMetrics, AdmissionStep, Stopwatch } from './admission-metrics.ts';

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';

/** A request that is to be admitted. */
export interface RequestAttributes {
  readonly operation: Operation;
  readonly subresource: string;
  readonly namespace: string;
  /** '' while a name is still to be generated. */
  readonly name: string;
  /** Absent for deletes. Of the subresources eviction and token: what was posted; of connections: their options. */
  readonly object: ApiObject | undefined;
  readonly old: ApiObject | undefined;
  readonly user: UserInfo;
  readonly dryRun: boolean;
  /** Texts for Warning headers; plugins add to it. */
  readonly warnings: string[];
  /** The request as the client put it; absent for what the server writes by itself. */
  readonly from?: RequestOrigin;
  /** What a deletion's client sent; others have their options in the query. */
  readonly deleteOptions?: DeleteOptions;
}

/** A write on its way into the registry, in the stored version. */
export interface AdmissionAttributes extends RequestAttributes {
  readonly operation: Exclude<Operation, 'CONNECT'>;
  readonly stored: StoredKind;
}

/** One rule of the chain. Refuses by throwing a StatusError. */
export interface AdmissionPlugin {
  readonly name: string;
  /** What it looks at, as `group/resource` (`/pods`); everything by default. Others never call it. */
  readonly resources?: readonly string[];
  /** Once this one has changed an object, all have a second look at it. */
  readonly mayUpsetOthers?: true;
  /** May change the object; returns the one to go on with. Not called for deletes. */
  admit?(attributes: AdmissionAttributes, object: ApiObject, look: Look): ApiObject | Promise<ApiObject>;
  /** Comes before all that validate a delete. */
  admitDeletion?(attributes: AdmissionAttributes): void | Promise<void>;
  /** Sees the object as it will be stored. */
  validate?(attributes: AdmissionAttributes): void | Promise<void>;
}

export type Look = 'first' | 'second';

/** Is also asked about what is never stored: connections and reviews. */
export interface UniversalPlugin extends AdmissionPlugin {
  readonly isUniversal: true;
  admit?(attributes: RequestAttributes, object: ApiObject, look: Look): ApiObject | Promise<ApiObject>;
  validate?(attributes: RequestAttributes): void | Promise<void>;
}

type Phase = 'admit' | 'admitDeletion' | 'validate';
const stepOf: Readonly<Record<Phase, AdmissionStep>> = { admit: 'admit', admitDeletion: 'admit', validate: 'validate' };

/** A plugin's part of a phase, and its clock. */
interface Part {
  readonly plugin: AdmissionPlugin;
  readonly took: Stopwatch;
}

type Parts = Readonly<Record<Phase, readonly Part[]>>;

/** The plugins in upstream's order: all mutate first, then all validate. */
export class AdmissionChain {
  readonly #parts: Parts;
  readonly #universal: Parts;
  readonly #concerned = new WeakMap<StoredKind, Parts>();
  readonly #metrics: AdmissionMetrics;
  readonly #steps: Readonly<Record<AdmissionStep, Stopwatch>>;

  constructor(plugins: readonly AdmissionPlugin[], metrics: AdmissionMetrics) {
    const partsOf = (phase: Phase): readonly Part[] =>
      plugins
        .filter((plugin) => plugin[phase] !== undefined)
        .map((plugin) => ({ plugin, took: metrics.ofPlugin(plugin.name, stepOf[phase]) }));
    this.#parts = { admit: partsOf('admit'), admitDeletion: partsOf('admitDeletion'), validate: partsOf('validate') };
    this.#universal = filtered(this.#parts, ({ plugin }) => 'isUniversal' in plugin);
    this.#metrics = metrics;
    this.#steps = { admit: metrics.ofStep('admit'), validate: metrics.ofStep('validate') };
  }

  admit(attributes: AdmissionAttributes, object: ApiObject): Promise<ApiObject> {
    return this.#admit(this.#partsFor(attributes.stored), attributes, object);
  }

  validate(attributes: AdmissionAttributes): Promise<void> {
    return this.#validate(this.#partsFor(attributes.stored), attributes);
  }

  async validateDeletion(attributes: AdmissionAttributes): Promise<void> {
    const parts = this.#partsFor(attributes.stored);
    if (parts.admitDeletion.length > 0) {
      await this.#run('admitDeletion', parts, attributes, (plugin) => plugin.admitDeletion?.(attributes));
    }
    await this.#validate(parts, attributes);
  }

  /** For what is posted to a subresource and has no object of its own to become. */
  async admitPosted(attributes: AdmissionAttributes, object: ApiObject): Promise<ApiObject> {
    const admitted = await this.admit(attributes, object);
    await this.validate({ ...attributes, object: admitted });
    return admitted;
  }

  /** For what is answered or passed on, not stored. */
  async admitUnstored(attributes: RequestAttributes, object: ApiObject): Promise<ApiObject> {
    const admitted = await this.#admit(this.#universal, attributes as AdmissionAttributes, object);
    await this.#validate(this.#universal, { ...attributes, object: admitted } as AdmissionAttributes);
    return admitted;
  }

  async #admit(parts: Parts, attributes: AdmissionAttributes, object: ApiObject): Promise<ApiObject> {
    let current = object;
    let isUpset = false;
    const changed = (plugin: AdmissionPlugin, result: ApiObject): void => {
      isUpset ||= plugin.mayUpsetOthers === true && result !== current;
      current = result;
    };
    const call = (plugin: AdmissionPlugin, look: Look): void | Promise<void> => {
      const result = plugin.admit?.(attributes, current, look) ?? current;
      return result instanceof Promise ? result.then((later) => changed(plugin, later)) : changed(plugin, result);
    };
    await this.#run('admit', parts, attributes, (plugin) => call(plugin, 'first'));
    if (isUpset) {
      await this.#run('admit', parts, attributes, (plugin) => call(plugin, 'second'));
    }
    return current;
  }

  #validate(parts: Parts, attributes: AdmissionAttributes): Promise<void> {
    return this.#run('validate', parts, attributes, (plugin) => plugin.validate?.(attributes));
  }

  async #run(
    phase: Phase,
    parts: Parts,
    { operation }: AdmissionAttributes,
    call: (plugin: AdmissionPlugin) => void | Promise<void>,
  ): Promise<void> {
    const startedMs = this.#metrics.now();
    const stepTook = this.#steps[stepOf[phase]];
    let sinceMs = startedMs;
    for (const { plugin, took } of parts[phase]) {
      try {
        const result = call(plugin);
        if (result instanceof Promise) {
          await result;
        }
      } catch (error) {
        took(operation, sinceMs, true);
        stepTook(operation, startedMs, true);
        throw error;
      }
      sinceMs = took(operation, sinceMs, false);
    }
    stepTook(operation, startedMs, false);
  }

  #partsFor(stored: StoredKind): Parts {
    let parts = this.#concerned.get(stored);
    if (parts === undefined) {
      const resource = `${stored.group}/${stored.resource}`;
      parts = filtered(this.#parts, ({ plugin }) => plugin.resources?.includes(resource) ?? true);
      this.#concerned.set(stored, parts);
    }
    return parts;
  }
}

function filtered({ admit, admitDeletion, validate }: Parts, isWanted: (part: Part) => boolean): Parts {
  return {
    admit: admit.filter(isWanted),
    admitDeletion: admitDeletion.filter(isWanted),
    validate: validate.filter(isWanted),
  };
}

/** How a refusal calls an object whose name may still have to be made. */
export function calledName({ name, object }: Pick<RequestAttributes, 'name' | 'object'>): string {
  return name || object?.metadata?.name || object?.metadata?.generateName || 'Unknown';
}

export function isResource(
  attributes: AdmissionAttributes,
  group: string,
  resource: string,
  subresource = '',
): boolean {
  return (
    attributes.stored.group === group &&
    attributes.stored.resource === resource &&
    attributes.subresource === subresource
  );
}

/** What admission needs to know of the client's request. */
export interface RequestOrigin {
  readonly info: RequestInfo;
  readonly query: URLSearchParams;
  readonly kind: ServedKind;
  readonly signal: AbortSignal;
  /** The request's deadline, on the monotonic clock. */
  readonly endsAtMs: number;
  readonly delays: Delays;
  /** Undefined when auditing is off. */
  readonly trail: AuditTrail | undefined;
  /** Absent when the request addresses the whole object. */
  readonly excerpt?: Excerpt;
}

/** A subresource that shows a part of the object as a kind of its own, as `scale` does. */
export interface Excerpt {
  readonly subresource: string;
  of(object: ApiObject): ApiObject;
  /** The object with what somebody has changed in the excerpt. */
  putBack(excerpt: ApiObject, object: ApiObject): ApiObject;
}
