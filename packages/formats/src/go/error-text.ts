export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Joins the messages of an error and its causes, outermost first. A cause that is already quoted is left out. */
export function describeError(error: unknown): string {
  if (!(error instanceof Error)) {
    return String(error);
  }
  const chain = new Set([error]);
  const messages: string[] = [];
  // The loop also visits the causes that it adds, each once.
  for (const { message, cause } of chain) {
    if (!messages.some((outer) => outer.includes(message))) {
      messages.push(message);
    }
    if (cause instanceof Error) {
      chain.add(cause);
    }
  }
  return messages.join(': ');
}

/** Whether an error has one of these codes, such as `ENOENT`. */
export function hasCode(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof Error && 'code' in error && codes.some((code) => error.code === code);
}

/** Returns a handler for a promise's `catch` that puts the words before the error's message. */
export function explained(words: string): (cause: unknown) => never {
  return (cause) => {
    throw new Error(`${words}: ${messageOf(cause)}`, { cause });
  };
}

/** Like `explained`, for synchronous work. */
export function explaining<T>(words: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    return explained(words)(cause);
  }
}
