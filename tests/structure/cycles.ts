export interface Edge {
  readonly from: string;
  readonly to: string;
  readonly why: string;
}

/** The shortest cycle through each node that lies on one, as the reasons of its edges. Edges to self do not count. */
export function cyclesOf(edges: readonly Edge[]): string[][] {
  const outgoing = Map.groupBy(
    edges.filter(({ from, to }) => from !== to),
    ({ from }) => from,
  );
  const cycles = new Map<string, string[]>();
  for (const start of outgoing.keys()) {
    // Breadth first: iterating a Map also visits the entries that are added meanwhile.
    const paths = new Map<string, Edge[]>([[start, []]]);
    for (const [node, path] of paths) {
      const next = outgoing.get(node) ?? [];
      const back = next.find(({ to }) => to === start);
      if (back !== undefined) {
        const cycle = [...path, back];
        cycles.set(
          cycle
            .map(({ from }) => from)
            .sort()
            .join(' '),
          cycle.map(({ why }) => why),
        );
        break;
      }
      for (const edge of next) {
        if (!paths.has(edge.to)) {
          paths.set(edge.to, [...path, edge]);
        }
      }
    }
  }
  return [...cycles.values()];
}
