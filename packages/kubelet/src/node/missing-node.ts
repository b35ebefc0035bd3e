// What a kubelet does when a write of its status finds that its Node has been deleted.
import type { Node } from '@wherry/api';

/**
 * @param notFound the error of the write
 * @param create registers the Node
 */
export type OnMissingNode = (notFound: unknown, create: () => Promise<Node>) => Promise<Node>;

/** Upstream's kubelet registers only at its start. */
export const stayUnregistered: OnMissingNode = (notFound) => Promise.reject(notFound);

/** The mitigation `register-again`. */
export const registerAgain: OnMissingNode = (_notFound, create) => create();
