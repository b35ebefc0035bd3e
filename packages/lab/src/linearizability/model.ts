/** A client's request and its response, with times on a clock that all clients share. */
export interface Operation<Input, Output> {
  /** The client's name, for messages. */
  readonly client: string;
  readonly input: Input;
  /** Undefined if the outcome is unknown: the operation may take effect at any time after its start, or never. */
  readonly output: Output | undefined;
  readonly startedMs: number;
  /** Infinity if there was no response; meaningless without an output. */
  readonly endedMs: number;
}

/** The sequential specification of the system under test. */
export interface Model<State, Input, Output> {
  readonly initial: State;
  /**
   * Every state that the operation may leave; none if its output is impossible, several if the outputs so far do not
   * determine the state. Without an output, only states that differ from the previous one.
   */
  step(state: State, input: Input, output: Output | undefined): readonly State[];
  /** A value that never decreases in a valid order, such as a revision. It prunes most of the search. */
  rank?(output: Output): number;
  /** Equal for equal states, and only for them. */
  fingerprint(state: State): string;
  describe(input: Input, output: Output | undefined): string;
  describeState(state: State): string;
}

/** The limits at which a search gives up. */
export interface Limits {
  /** The search calls this function periodically, and gives up when it returns true. */
  readonly isOver: () => boolean;
  /** The most states to memoize, at about 200 bytes each. */
  readonly statesMax: number;
}
