/** client-go's error for the group versions whose discovery has failed. */
export function incompleteDiscovery(failed: readonly string[]): string {
  const problems = failed.map((api) => `${api}: stale GroupVersion discovery: ${api}`);
  return `unable to retrieve the complete list of server APIs: ${problems.join(', ')}`;
}
