/** The minor version of the Kubernetes that Wherry is. Every version that it reports or compares with follows from this. */
export const KUBERNETES_MINOR: number = 35;
