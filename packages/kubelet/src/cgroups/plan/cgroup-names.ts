// Cgroup names for the cgroupfs driver (directories) and the systemd driver (slices). A cgroup is given in upstream's
// form, `kubepods/burstable/pod<uid>`.

export interface CgroupNames {
  /** The name that the engine gets as CgroupParent. */
  name(group: string): string;
  /** The directory, relative to the root of the hierarchy. */
  folder(name: string): string;
  /** The pod UID of a directory inside a QoS cgroup; undefined if it is not a pod's. */
  podUid(folder: string): string | undefined;
}

/** @param parent directory of the node's cgroups; empty for the root */
export function folderNames(parent: string): CgroupNames {
  return {
    name: (group) => `${parent}/${group}`,
    folder: (name) => name,
    podUid: (folder) => (folder.startsWith('pod') ? folder.slice('pod'.length) : undefined),
  };
}

const SUFFIX = '.slice';
const BEFORE_UID = '-pod';

/**
 * A dash in a slice name separates levels, so dashes within a name become underscores, as upstream.
 * @param parents names of the ancestor cgroups, outermost first
 */
export function sliceNames(parents: readonly string[]): CgroupNames {
  return {
    name: (group) => [...parents, ...group.split('/')].map((part) => part.replaceAll('-', '_')).join('-') + SUFFIX,
    folder: (name) => {
      const parts = name.slice(0, -SUFFIX.length).split('-');
      return parts.map((_, index) => `/${parts.slice(0, index + 1).join('-')}${SUFFIX}`).join('');
    },
    podUid: (folder) => {
      const at = folder.lastIndexOf(BEFORE_UID);
      if (at < 0 || !folder.endsWith(SUFFIX)) {
        return undefined;
      }
      return folder.slice(at + BEFORE_UID.length, -SUFFIX.length).replaceAll('_', '-');
    },
  };
}
