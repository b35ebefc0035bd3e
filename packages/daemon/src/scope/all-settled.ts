/** Like Promise.all, but rejects only after all have settled, so that a rollback never races with work in progress. */
export async function allSettledOrThrow<const T extends readonly Promise<unknown>[]>(
  work: T,
): Promise<{ readonly [K in keyof T]: Awaited<T[K]> }> {
  const results = await Promise.allSettled(work);
  const failed = results.find((result) => result.status === 'rejected');
  if (failed !== undefined) {
    throw failed.reason;
  }
  return Promise.all(work) as Promise<{ readonly [K in keyof T]: Awaited<T[K]> }>;
}
