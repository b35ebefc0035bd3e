import type { Model } from '@wherry/lab';

export type Action =
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string }
  /** One key, or all in [key, rangeEnd). */
  | { readonly kind: 'get'; readonly key: string; readonly rangeEnd?: string };

/** A transaction; single requests are one without a condition. */
export interface StoreInput {
  /** If all hold, `success` runs, otherwise `failure`. A key that does not exist has revision 0. */
  readonly compare?: readonly { readonly key: string; readonly modRevision: number }[];
  readonly success: readonly Action[];
  readonly failure?: readonly Action[];
}

export interface SeenKey {
  readonly key: string;
  readonly value: string;
  readonly modRevision: number;
}

/** What a get saw, in order of keys; how many keys a delete removed; nothing for a put. */
export type Result = readonly SeenKey[] | number | undefined;

export interface StoreOutput {
  /** The revision in the response: the store's current one, or that of the write. */
  readonly revision: number;
  readonly succeeded: boolean;
  readonly results: readonly Result[];
}

interface Held {
  readonly value: string;
  readonly revision: number;
  /**
   * False if the write was unanswered: it happened at some revision above `revision`, which is the key's previous one.
   */
  readonly isExact: boolean;
}

interface StoreState {
  /** The highest revision in any response. */
  readonly revision: number;
  readonly keys: ReadonlyMap<string, Held>;
}

/** Whether an answered operation made a revision. */
export function hasWritten({ success, failure = [] }: StoreInput, { succeeded, results }: StoreOutput): boolean {
  const actions = succeeded ? success : failure;
  return actions.some(({ kind }, i) => kind === 'put' || (kind === 'delete' && results[i] !== 0));
}

/** etcd's keys and revisions: each transaction that writes gets the next one. */
export const storeModel: Model<StoreState, StoreInput, StoreOutput> = {
  initial: { revision: 0, keys: new Map() },
  step: (state, input, output) => (output === undefined ? guess(state, input) : follow(state, input, output)),
  rank: ({ revision }) => revision,
  fingerprint: ({ revision, keys }) => {
    let text = `${revision}`;
    for (const [key, held] of keys) {
      text += `\n${key}=${held.value}${held.isExact ? '@' : '>'}${held.revision}`;
    }
    return text;
  },
  describe,
  describeState: ({ revision, keys }) =>
    `revision ${revision} with ${
      [...keys]
        .map(([key, held]) => `${key}=${held.value}${held.isExact ? '@' : ' after '}${held.revision}`)
        .join(', ') || 'no keys'
    }`,
};

/**
 * The possible states after an unanswered transaction. Either branch may have run if the conditions are undetermined.
 */
function guess(state: StoreState, { compare = [], success, failure = [] }: StoreInput): readonly StoreState[] {
  const verdicts = compare.map(({ key, modRevision }) => isAt(state.keys.get(key), modRevision));
  const branches = [
    ...(verdicts.includes(false) ? [] : [success]),
    ...(verdicts.every((verdict) => verdict === true) ? [] : [failure]),
  ];
  return branches
    .filter((actions) => writes(state.keys, actions))
    .map((actions) => {
      const draft = new Draft(state, undefined);
      for (const action of actions) {
        draft.do(action);
      }
      return draft.finish(state.revision);
    });
}

function follow(state: StoreState, input: StoreInput, output: StoreOutput): readonly StoreState[] {
  const { compare = [], success, failure = [] } = input;
  const { revision, succeeded, results } = output;
  const verdicts = compare.map(({ key, modRevision }) => isAt(state.keys.get(key), modRevision));
  if (succeeded ? verdicts.includes(false) : verdicts.every((verdict) => verdict === true)) {
    return [];
  }
  const actions = succeeded ? success : failure;
  if (writes(state.keys, actions) ? revision <= state.revision : revision < state.revision) {
    return [];
  }
  const draft = new Draft(state, revision);
  // A condition that held reveals the revision of an unanswered write.
  if (succeeded) {
    for (const { key, modRevision } of compare) {
      draft.learn(key, modRevision);
    }
  }
  const fits = actions.every((action, i) => agrees(draft, draft.do(action), results[i], revision));
  return fits ? [draft.finish(revision)] : [];
}

/** Undefined if the key's revision is not known exactly enough to decide. */
function isAt(held: Held | undefined, modRevision: number): boolean | undefined {
  if (held === undefined) {
    return modRevision === 0;
  }
  if (held.isExact) {
    return held.revision === modRevision;
  }
  return modRevision <= held.revision ? false : undefined;
}

function writes(keys: StoreState['keys'], actions: readonly Action[]): boolean {
  return actions.some(({ kind, key }) => kind === 'put' || (kind === 'delete' && keys.has(key)));
}

/** Compares what the model would answer with what the store did, and learns revisions from it. */
function agrees(draft: Draft, expected: readonly string[] | number | undefined, result: Result, now: number): boolean {
  if (typeof expected !== 'object') {
    return expected === result;
  }
  if (typeof result !== 'object' || result.length !== expected.length) {
    return false;
  }
  return result.every(({ key, value, modRevision }, i) => {
    const held = draft.keys.get(key);
    if (key !== expected[i] || held?.value !== value || isAt(held, modRevision) === false) {
      return false;
    }
    draft.learn(key, modRevision);
    return modRevision <= now;
  });
}

/** Builds the state after a transaction. */
class Draft {
  keys: ReadonlyMap<string, Held>;
  readonly #revision: number | undefined;

  /** @param revision the revision of the transaction's writes, if it was answered */
  constructor({ keys }: StoreState, revision: number | undefined) {
    this.keys = keys;
    this.#revision = revision;
  }

  /** @returns keys that a get sees, how many a delete removes */
  do(action: Action): readonly string[] | number | undefined {
    const { kind, key } = action;
    switch (kind) {
      case 'get': {
        const { rangeEnd } = action;
        if (rangeEnd === undefined) {
          return this.keys.has(key) ? [key] : [];
        }
        return [...this.keys.keys()].filter((one) => one >= key && one < rangeEnd).sort();
      }
      case 'put':
        this.#set(key, {
          value: action.value,
          revision: this.#revision ?? this.keys.get(key)?.revision ?? 0,
          isExact: this.#revision !== undefined,
        });
        return undefined;
      case 'delete': {
        if (!this.keys.has(key)) {
          return 0;
        }
        this.#set(key, undefined);
        return 1;
      }
    }
  }

  learn(key: string, revision: number): void {
    const held = this.keys.get(key);
    if (held?.isExact === false) {
      this.#set(key, { value: held.value, revision, isExact: true });
    }
  }

  finish(revision: number): StoreState {
    return { revision, keys: this.keys };
  }

  /** Always in order of keys, for equal states to have equal fingerprints. */
  #set(key: string, held: Held | undefined): void {
    const others = [...this.keys].filter(([one]) => one !== key);
    const all: [string, Held][] = held === undefined ? others : [...others, [key, held]];
    this.keys = new Map(all.sort(([a], [b]) => (a < b ? -1 : 1)));
  }
}

function describe({ compare = [], success, failure = [] }: StoreInput, output: StoreOutput | undefined): string {
  const conditions = compare.map(({ key, modRevision }) => `${key}@${modRevision}`).join(', ');
  const branch = (actions: readonly Action[]) => actions.map(describeAction).join(', ') || 'nothing';
  const asked =
    conditions === '' ? branch(success) : `if ${conditions} then ${branch(success)} else ${branch(failure)}`;
  if (output === undefined) {
    return `${asked} → never told`;
  }
  const results = output.results.flatMap((result) => {
    if (typeof result !== 'object') {
      return result === undefined ? [] : [`${result} deleted`];
    }
    return [result.map(({ key, value, modRevision }) => `${key}=${value}@${modRevision}`).join(', ') || 'no key'];
  });
  const outcome = conditions === '' ? [] : [output.succeeded ? 'condition held' : 'condition did not hold'];
  return `${asked} → ${[...outcome, ...results, `revision ${output.revision}`].join('; ')}`;
}

function describeAction(action: Action): string {
  if (action.kind === 'put') {
    return `put ${action.key}=${action.value}`;
  }
  const end = action.kind === 'get' && action.rangeEnd !== undefined ? ` … ${action.rangeEnd}` : '';
  return `${action.kind} ${action.key}${end}`;
}
