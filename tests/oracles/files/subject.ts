/** The name under which a daemon gets the file. Wherry's error must contain it. */
export const FILE_NAME = 'under-test.yaml';

export type Side = 'official' | 'wherry';

/** What a daemon that has started allowed and refused, by question. Nothing in it may depend on load or chance. */
export type Probe = Readonly<Record<string, string | number | boolean>>;

export type Outcome =
  | { readonly kind: 'exits'; readonly message: string }
  | { readonly kind: 'starts'; readonly probe: Probe; readonly warnings?: string };

/** What the runs of one subject share, such as a store, certificates and a mock webhook. */
export interface Site extends AsyncDisposable {
  /**
   * Starts the daemon with this text as its file, probes it and stops it. Wherry's side also returns its warnings.
   * Places that differ between runs, such as `$FOLDER` and `$MOCK`, are replaced here.
   */
  run(text: string): Promise<Outcome>;
}

/** One file that a daemon reads. */
export interface Subject {
  readonly name: string;
  /** A right file that restricts something, as YAML. The mistakes are derived from it. */
  readonly right: string;
  /** Further files by name: older forms, and mistakes that no program derives. */
  readonly more?: Readonly<Record<string, string>>;
  /** The file has no kind, and upstream reads its keys in any case. */
  readonly ignoresCase?: true;
  /** Cases in which Wherry differs on purpose, each with the reason. */
  readonly accepted?: Readonly<Record<string, string>>;
  open(side: Side): Promise<Site>;
}
