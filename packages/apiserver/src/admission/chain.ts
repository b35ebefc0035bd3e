// Upstream: k8s.io/apiserver/pkg/admission/chain.go and k8s.io/apiserver/pkg/admission/interfaces.go.

import type { ApiObject, DeleteOptions } from '@wherry/api';
import type { AuditContext } from '../audit/auditor.ts';
import type { UserInfo } from '../auth/user.ts';
import type { LatencyTracker } from '../request/latency-tracker.ts';
import type { RequestInfo } from '../request/request-info.ts';
import type { ServedKind, StoredKind } from '../resources/served-kind.ts';
import type { AdmissionMetrics, AdmissionStep, Stopwatch } from './admission-metrics.ts';
import type { Operation } from './operation.ts';

/** A request as admission sees it. */
export interface RequestAttributes {
  readonly operation: Operation;
  readonly subresource: string;
  readonly namespace: string;
  /** '' while a name is still to be generated. */
  readonly name: string;
  /** Absent for deletes. For eviction, binding and token it is the posted object; for CONNECT, the options. */
  readonly object: ApiObject | undefined;
  readonly old: ApiObject | undefined;
  readonly user: UserInfo;
  readonly dryRun: boolean;
  /** Warning headers; plugins append to it. */
  readonly warnings: string[];
  /** Absent for those of the API server's own writes that skip webhooks and policies. */
  readonly context?: AdmissionContext;
  /** The options of a delete; those of other operations are in the query. */
  readonly deleteOptions?: DeleteOptions;
}

/** A write to a stored resource. Built-in kinds are in their storage version. */
export interface AdmissionAttributes extends RequestAttributes {
  readonly operation: Exclude<Operation, 'CONNECT'>;
  readonly storedKind: StoredKind;
}

/** An admission plugin. It rejects a request by throwing a StatusError. */
export interface AdmissionPlugin {
  readonly name: string;
  /** The resources that it is called for, as `group/resource` (`/pods`); all by default. */
  readonly resources?: readonly string[];
  /** If this plugin changes the object, all mutating plugins run a second time. */
  readonly triggersReinvocation?: true;
  /** Returns the mutated object, or the same one if nothing changes. Not called for deletes. */
  admit?(attributes: AdmissionAttributes, object: ApiObject, round: Round): ApiObject | Promise<ApiObject>;
  /** The mutating phase of a delete, which runs before any `validate`. */
  admitDeletion?(attributes: AdmissionAttributes): void | Promise<void>;
  /** Sees the object as it will be stored. */
  validate?(attributes: AdmissionAttributes): void | Promise<void>;
}

/** A plugin that gets its name where it is listed. */
export type PluginHooks = Omit<AdmissionPlugin, 'name'>;

export type Round = 'first' | 'second';

/** A plugin that is also called for requests that store nothing: CONNECT and reviews. */
export interface UniversalPlugin extends AdmissionPlugin {
  readonly isUniversal: true;
  admit?(attributes: RequestAttributes, object: ApiObject, round: Round): ApiObject | Promise<ApiObject>;
  validate?(attributes: RequestAttributes): void | Promise<void>;
}

type Phase = 'admit' | 'admitDeletion' | 'validate';
const stepOf: Readonly<Record<Phase, AdmissionStep>> = {
  admit: 'admit',
  admitDeletion: 'admit',
  validate: 'validate',
};

/** A plugin with its latency metric for one phase. */
interface TimedPlugin {
  readonly plugin: AdmissionPlugin;
  readonly stopwatch: Stopwatch;
}

type Phases = Readonly<Record<Phase, readonly TimedPlugin[]>>;

/** Runs the plugins in upstream's order: first all that mutate, then all that validate. */
export class AdmissionChain {
  readonly #phases: Phases;
  readonly #universal: Phases;
  readonly #byKind = new WeakMap<StoredKind, Phases>();
  readonly #metrics: AdmissionMetrics;
  readonly #steps: Readonly<Record<AdmissionStep, Stopwatch>>;

  constructor(plugins: readonly AdmissionPlugin[], metrics: AdmissionMetrics) {
    const pluginsOf = (phase: Phase): readonly TimedPlugin[] =>
      plugins
        .filter((plugin) => plugin[phase] !== undefined)
        .map((plugin) => ({ plugin, stopwatch: metrics.ofPlugin(plugin.name, stepOf[phase]) }));
    this.#phases = {
      admit: pluginsOf('admit'),
      admitDeletion: pluginsOf('admitDeletion'),
      validate: pluginsOf('validate'),
    };
    this.#universal = filtered(this.#phases, ({ plugin }) => 'isUniversal' in plugin);
    this.#metrics = metrics;
    this.#steps = { admit: metrics.ofStep('admit'), validate: metrics.ofStep('validate') };
  }

  admit(attributes: AdmissionAttributes, object: ApiObject): Promise<ApiObject> {
    return this.#admit(this.#phasesFor(attributes.storedKind), attributes, object);
  }

  validate(attributes: AdmissionAttributes): Promise<void> {
    return this.#validate(this.#phasesFor(attributes.storedKind), attributes);
  }

  async validateDeletion(attributes: AdmissionAttributes): Promise<void> {
    const phases = this.#phasesFor(attributes.storedKind);
    if (phases.admitDeletion.length > 0) {
      await this.#run('admitDeletion', phases, attributes, (plugin) => plugin.admitDeletion?.(attributes));
    }
    await this.#validate(phases, attributes);
  }

  /** Runs both phases for an object that is posted to a subresource and is not stored itself. */
  async admitPosted<T extends ApiObject>(
    attributes: Omit<AdmissionAttributes, 'operation' | 'object'>,
    object: T,
  ): Promise<T> {
    const admitted = await this.admit({ ...attributes, operation: 'CREATE', object }, object);
    await this.validate({ ...attributes, operation: 'CREATE', object: admitted });
    return admitted as T;
  }

  /** Runs both phases of the universal plugins, for CONNECT requests and reviews. */
  async admitUnstored(attributes: RequestAttributes, object: ApiObject): Promise<ApiObject> {
    const admitted = await this.#admit(this.#universal, attributes as AdmissionAttributes, object);
    await this.#validate(this.#universal, { ...attributes, object: admitted } as AdmissionAttributes);
    return admitted;
  }

  async #admit(phases: Phases, attributes: AdmissionAttributes, object: ApiObject): Promise<ApiObject> {
    let current = object;
    let needsReinvocation = false;
    const changed = (plugin: AdmissionPlugin, result: ApiObject): void => {
      needsReinvocation ||= plugin.triggersReinvocation === true && result !== current;
      current = result;
    };
    const call = (plugin: AdmissionPlugin, round: Round): void | Promise<void> => {
      const result = plugin.admit?.(attributes, current, round) ?? current;
      return result instanceof Promise ? result.then((resolved) => changed(plugin, resolved)) : changed(plugin, result);
    };
    await this.#run('admit', phases, attributes, (plugin) => call(plugin, 'first'));
    if (needsReinvocation) {
      await this.#run('admit', phases, attributes, (plugin) => call(plugin, 'second'));
    }
    return current;
  }

  #validate(phases: Phases, attributes: AdmissionAttributes): Promise<void> {
    return this.#run('validate', phases, attributes, (plugin) => plugin.validate?.(attributes));
  }

  async #run(
    phase: Phase,
    phases: Phases,
    { operation }: AdmissionAttributes,
    call: (plugin: AdmissionPlugin) => void | Promise<void>,
  ): Promise<void> {
    const startedMs = this.#metrics.now();
    const step = this.#steps[stepOf[phase]];
    let sinceMs = startedMs;
    for (const { plugin, stopwatch } of phases[phase]) {
      try {
        const result = call(plugin);
        if (result instanceof Promise) {
          await result;
        }
      } catch (error) {
        stopwatch.rejected(operation, this.#metrics.now() - sinceMs);
        step.rejected(operation, this.#metrics.now() - startedMs);
        throw error;
      }
      const nowMs = this.#metrics.now();
      stopwatch.passed(operation, nowMs - sinceMs);
      sinceMs = nowMs;
    }
    step.passed(operation, sinceMs - startedMs);
  }

  #phasesFor(storedKind: StoredKind): Phases {
    let phases = this.#byKind.get(storedKind);
    if (phases === undefined) {
      const resource = `${storedKind.group}/${storedKind.resource}`;
      phases = filtered(this.#phases, ({ plugin }) => plugin.resources?.includes(resource) ?? true);
      this.#byKind.set(storedKind, phases);
    }
    return phases;
  }
}

function filtered({ admit, admitDeletion, validate }: Phases, isWanted: (timed: TimedPlugin) => boolean): Phases {
  return {
    admit: admit.filter(isWanted),
    admitDeletion: admitDeletion.filter(isWanted),
    validate: validate.filter(isWanted),
  };
}

/** The object's name for error messages, even if it has yet to be generated. */
export function displayName({ name, object }: Pick<RequestAttributes, 'name' | 'object'>): string {
  return name || object?.metadata?.name || object?.metadata?.generateName || 'Unknown';
}

/** Whether the request creates the object itself, and not one of its subresources. */
export function isCreate({ operation, subresource }: RequestAttributes): boolean {
  return operation === 'CREATE' && subresource === '';
}

/** What admission needs to know of the client's request. */
export interface AdmissionContext {
  readonly info: RequestInfo;
  readonly query: URLSearchParams;
  readonly kind: ServedKind;
  readonly signal: AbortSignal;
  /** The request's deadline, on the monotonic clock. */
  readonly endsAtMs: number;
  readonly latency: LatencyTracker;
  /** Undefined when auditing is off. */
  readonly audit: AuditContext | undefined;
  /** Absent when the request addresses the whole object. */
  readonly view?: SubresourceView;
}

/** A subresource that presents part of the object as a kind of its own, as `scale` does. */
export interface SubresourceView {
  readonly subresource: string;
  of(object: ApiObject): ApiObject;
  /** Writes the changes of a mutated view back into the object. */
  writeBack(view: ApiObject, object: ApiObject): ApiObject;
}

export function objectName({ object, name }: AdmissionAttributes): string {
  return object?.metadata?.name ?? name;
}
