const abbreviations: readonly (readonly [string, string])[] = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
];

/** Abbreviates access modes as `RWO,RWX`, without duplicates and in upstream's order. */
export function accessModesText(modes: readonly string[] | undefined): string {
  if (modes === undefined) {
    return '';
  }
  return abbreviations
    .filter(([mode]) => modes.includes(mode))
    .map(([, short]) => short)
    .join(',');
}

/** The annotation that `storageClassName` replaced. */
export const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';
export const classAnnotationWarning = `metadata.annotations[${CLASS_ANNOTATION}]: deprecated since v1.8; use "storageClassName" attribute instead`;
