/** The manifests have a mistake, or a step has failed that the answer cannot do without. */
export class NoAnswer extends Error {}
