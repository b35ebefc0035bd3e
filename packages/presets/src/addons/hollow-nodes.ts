/** The user of the `hollow-nodes` daemon. It may read nodes and pods, and impersonate each of its nodes. */
export const HOLLOW_USER = 'wherry:hollow-nodes';

/** Returns the names of the hollow nodes, with the daemon's default prefix. */
export const hollowNodeNames = ({
  hollowNodes = 0,
}: {
  readonly hollowNodes?: number | undefined;
}): readonly string[] => Array.from({ length: hollowNodes }, (_, index) => `hollow-node-${index + 1}`);
