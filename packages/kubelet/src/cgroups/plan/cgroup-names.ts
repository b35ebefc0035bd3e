// What control groups are called: as folders, or as systemd's slices where it keeps them. Groups are given as in upstream,
// `kubepods/burstable/pod<uid>`.

export interface GroupNames {
  /** What the engine is told. */
  name(group: string): string;
  /** The folder below the hierarchy's top. */
  folder(name: string): string;
  /** Uid of the pod that a folder inside its class's belongs to; undefined if it is no pod's. */
  podUid(folder: string): string | undefined;
}

/** @param parent folder of the node's groups; empty for the topmost */
export function folderNames(parent: string): GroupNames {
  return {
    name: (group) => `${parent}/${group}`,
    folder: (name) => name,
    podUid: (folder) => (folder.startsWith('pod') ? folder.slice('pod'.length) : undefined),
  };
}

const suffix = '.slice';
const beforeUid = '-pod';

/**
 * A dash in a slice's name leads one level down, so dashes of ours become underscores, as upstream's do.
 * @param parents names of the groups above, from the top
 */
export function sliceNames(parents: readonly string[]): GroupNames {
  return {
    name: (group) => [...parents, ...group.split('/')].map((part) => part.replaceAll('-', '_')).join('-') + suffix,
    folder: (name) => {
      const parts = name.slice(0, -suffix.length).split('-');
      return parts.map((_, index) => `/${parts.slice(0, index + 1).join('-')}${suffix}`).join('');
    },
    podUid: (folder) => {
      const at = folder.lastIndexOf(beforeUid);
      if (at < 0 || !folder.endsWith(suffix)) return undefined;
      return folder.slice(at + beforeUid.length, -suffix.length).replaceAll('_', '-');
    },
  };
}
