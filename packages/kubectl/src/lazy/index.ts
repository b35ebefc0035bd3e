// `@wherry/kubectl/lazy`: loads the API client, so import it only from a command's lazily loaded implementation.
export { applyPreferences } from '../commands/kuberc/apply.ts';
export { readManifests } from '../machine/manifest-files.ts';
export { lastMs as eventTimeMs } from '../objects/event-times.ts';
export { type Manifest, mapManifest, parseManifest, scopeOf } from '../objects/manifest-mapping.ts';
export { toYaml } from '../printers/printer.ts';
export { chooseCluster } from '../session/chosen-cluster.ts';
export { Discovery } from '../session/discovery.ts';
export { preferencesOf } from '../session/preferences.ts';
export { kubeconfigFile } from '../session/resolve-kubeconfig.ts';
export { type Session, withSession } from '../session/session.ts';
export { whenReady } from '../session/when-ready.ts';
export { escapeControls } from '../terminal/escape.ts';
