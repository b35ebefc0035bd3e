// Reads Docker's responses to pull, load, import and build. It sends status 200 first and reports failures in the
// stream.

/** One JSON line of a progress stream. */
export interface ProgressMessage {
  /** Text to print, such as "Loaded image: …" or build output. */
  readonly stream?: string;
  readonly status?: string;
  /** The layer that `status` is about. */
  readonly id?: string;
  readonly progressDetail?: { readonly current?: number };
  readonly errorDetail?: { readonly message?: string };
  /** Deprecated since API 1.48 in favour of `errorDetail`. */
  readonly error?: string;
}

/** The engine reported a failure. The message is the engine's own. */
export class ProgressError extends Error {
  /** Images that the engine stored and tagged but could not unpack. */
  readonly notUnpacked: readonly string[];

  constructor(message: string, notUnpacked: readonly string[] = []) {
    super(message);
    this.name = 'ProgressError';
    this.notUnpacked = notUnpacked;
  }
}

const LINE_CHARACTERS_MAX = 1 << 20;
/** How much of a line that is not JSON appears in the error. */
const SHOWN_CHARACTERS_MAX = 200;
/** The containerd image store reports an unpack failure as ordinary output, in this form. */
const unpackFailure = /^Error unpacking image (\S+): /;

/**
 * Reads a progress stream to its end.
 * @param onMessage called for each message that is not a failure
 * @throws ProgressError when the engine reports a failure or sends something other than progress messages; the stream's
 * own error when the connection breaks
 */
export async function readProgress(
  stream: AsyncIterable<string | Uint8Array>,
  onMessage: (message: ProgressMessage) => void = () => undefined,
): Promise<void> {
  const notUnpacked = new Map<string, string>();
  for await (const line of readLines(stream)) {
    if (line.trim() === '') {
      continue;
    }
    const message = parse(line);
    if (message.errorDetail !== undefined || message.error) {
      throw new ProgressError(message.errorDetail?.message || message.error || 'the engine gives no reason');
    }
    const image = unpackFailure.exec(message.stream ?? '')?.[1];
    // Keep reading: other images in the archive may follow.
    if (image === undefined) {
      onMessage(message);
    } else {
      notUnpacked.set(image, message.stream?.trim() ?? '');
    }
  }
  if (notUnpacked.size > 0) {
    throw new ProgressError([...notUnpacked.values()].join('; '), [...notUnpacked.keys()]);
  }
}

function parse(line: string): ProgressMessage {
  try {
    return { ...JSON.parse(line) };
  } catch {
    throw new ProgressError(`unexpected output: ${JSON.stringify(line.slice(0, SHOWN_CHARACTERS_MAX))}`);
  }
}

async function* readLines(stream: AsyncIterable<string | Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let pending = '';
  for await (const piece of stream) {
    const lines = (pending + (typeof piece === 'string' ? piece : decoder.decode(piece, { stream: true }))).split('\n');
    pending = lines.pop() ?? '';
    yield* lines;
    if (pending.length > LINE_CHARACTERS_MAX) {
      throw new ProgressError('a line of the output is longer than 1 MiB');
    }
  }
  yield pending;
}
