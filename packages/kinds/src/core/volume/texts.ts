const abbreviations: readonly (readonly [string, string])[] = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
];

/** `RWO,RWX`: each mode once, in the order in which upstream lists them. */
export function accessModesText(modes: readonly string[] | undefined): string {
  if (modes === undefined) return '';
  return abbreviations
    .filter(([mode]) => modes.includes(mode))
    .map(([, short]) => short)
    .join(',');
}

/** Where the class of a volume or claim stood before there was a field for it. */
export const classAnnotation = 'volume.beta.kubernetes.io/storage-class';
export const classAnnotationWarning = `metadata.annotations[${classAnnotation}]: deprecated since v1.8; use "storageClassName" attribute instead`;
