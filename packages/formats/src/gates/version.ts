/** The minor version of the Kubernetes that Wherry is. Every version that it reports or compares with follows from this. */
export const KUBERNETES_MINOR: number = 37;

/** The Kubernetes minor version of the latest release of Wherry. The flags in its clusters' folders stay valid. */
export const RELEASED_KUBERNETES_MINOR: number = 35;
