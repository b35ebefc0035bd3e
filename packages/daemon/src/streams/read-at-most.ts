/**
 * Reads a stream to its end.
 * @throws Error with the message `tooLong` as soon as it exceeds `bytesMax`
 */
export async function readAtMost(
  stream: AsyncIterable<Uint8Array>,
  bytesMax: number,
  tooLong: string,
): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of stream) {
    sizeBytes += chunk.length;
    if (sizeBytes > bytesMax) {
      throw new Error(tooLong);
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
