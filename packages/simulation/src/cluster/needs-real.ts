/** The user asked for something that only a real cluster can do. */
export class NeedsRealCluster extends Error {}
