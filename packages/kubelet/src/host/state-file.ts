/** A small file that a restarted kubelet reads again. */
export interface StateFile {
  /** Messages show this path. */
  readonly path: string;
  /** Undefined if it does not exist. */
  read(): Promise<string | undefined>;
  write(text: string): Promise<void>;
}
