import type { Logger } from '@wherry/daemon';
import { MalformedBytes } from '@wherry/formats';
import { FrameReader, type OnFrame } from '../schema/frames.ts';
import type { ByteStream } from './byte-stream.ts';

/**
 * Splits a stream into frames and destroys it on malformed input.
 * @param after called after each chunk
 */
export function feedFrames(
  stream: ByteStream,
  bytesMax: number,
  logger: Logger,
  onFrame: OnFrame,
  after?: () => void,
): void {
  const frames = new FrameReader(bytesMax, onFrame);
  stream.on('data', (chunk: Buffer) => {
    try {
      frames.push(chunk);
    } catch (error) {
      if (!(error instanceof MalformedBytes)) {
        throw error;
      }
      logger.warn({ err: error }, 'connection closed: it sent bytes that are no frames');
      stream.destroy();
      return;
    }
    after?.();
  });
}
