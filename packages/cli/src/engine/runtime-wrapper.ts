import type { Capability } from './capabilities.ts';

/** Makes sed edit all lines at once. CRI-O indents its JSON, so a comma and the next item are on different lines. */
const WHOLE_FILE = 'H; 1h; $!d; g';

/**
 * A shell script for `dockerd --add-runtime` that removes what this machine cannot grant from a container's OCI spec,
 * then execs runc. Many sandboxes lack CAP_SYS_RESOURCE; runc then refuses privileged containers, which request every
 * capability, and negative OOM scores. The JSON is edited with sed because the script runs on every start and exec,
 * where an interpreter would be slow. A capability name inside another string has escaped quotes, so it does not match.
 */
export function runtimeWrapper(missing: readonly Capability[]): string {
  const edits = missing.flatMap((name) => {
    const text = `"CAP_${name}"`;
    return [`s/${text},//g`, `s/,[[:space:]]*${text}//g`, `s/${text}//g`];
  });
  if (missing.includes('SYS_RESOURCE')) {
    edits.push('s/"oomScoreAdj": *-[0-9]+/"oomScoreAdj":0/g');
  }
  return `#!/bin/sh
# Written by wherry. Takes what this machine cannot grant out of a container's description, then becomes runc.
bundle= process= previous=
for argument in "$@"; do
  case $previous in
    --bundle | -b) bundle=$argument ;;
    --process | -p) process=$argument ;;
  esac
  case $argument in
    --bundle=*) bundle=\${argument#--bundle=} ;;
    --process=*) process=\${argument#--process=} ;;
  esac
  previous=$argument
done
for file in \${bundle:+"$bundle/config.json"} \${process:+"$process"}; do
  if [ -f "$file" ]; then sed -E -i '${[WHOLE_FILE, ...edits].join('; ')}' "$file"; fi
done
exec runc "$@"
`;
}
