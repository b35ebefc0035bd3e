// Names that an earlier release exported. They stay so that programs which import them keep working.
export {
  /** @deprecated Import it from `@wherry/daemon`. */
  nodeProfiles,
  /** @deprecated Import it from `@wherry/daemon`. */
  type Profiles,
} from '@wherry/daemon';
export {
  /** @deprecated Import it from `@wherry/formats`. */
  checkKind,
  /** @deprecated Import it from `@wherry/formats`. */
  WrongKindError,
} from '@wherry/formats';
export type {
  /** @deprecated Use `AccessAttributes`. */
  AccessAttributes as Wanted,
} from './access/delegated-access.ts';
export {
  /** @deprecated Use `createClient` with `followConnection`. */
  createReloadingClient,
  /** @deprecated Use `createClient` with `followConnection`. */
  createReloadingClient as createFollowingClient,
  /** @deprecated Only `createReloadingClient` takes it. */
  type ReloadingClientOptions,
  /** @deprecated Only `createReloadingClient` takes it. */
  type ReloadingClientOptions as FollowingClientOptions,
} from './kubeconfig/reloading-client.ts';
export {
  /** @deprecated Use `readDocuments` or `readYaml`. */
  loadYamlDocuments,
} from './yaml/documents.ts';
