import type { Pod } from '@wherry/api';
import type { ApiClient, ServerConnection, Source, Transport } from '@wherry/client';
import type { Context } from './context.ts';
import type { ConnectionFlags, ManifestSource } from './flags.ts';

/**
 * The only way in which a command that can be simulated reaches its platform. Node.js has one implementation
 * (`machine/`), and a simulation has another.
 */
export interface Machine extends Files, Partial<Interaction> {
  /** Where a command puts its exit code when it fails without an error. */
  readonly outcome: { exitCode?: number | string | null | undefined };
  /** Finds the cluster that the flags and the kubeconfig name. */
  connect(context: Context, flags: ConnectionFlags): Promise<Connection>;
}

export interface Connection {
  /** The connection lacks the credentials of an exec plugin, and has the headers for impersonation. */
  readonly connection: ServerConnection;
  readonly transport: Transport;
  /** The server and the current credentials, for requests that `transport` does not send. May run an exec plugin. */
  readonly authenticate: () => Promise<ServerConnection>;
  /** The namespace of the kubeconfig's context. */
  readonly namespace: string | undefined;
  /** Gives the phrase of an HTTP status, for the log of requests. */
  readonly statusText: (code: number) => string | undefined;
}

/** Files, standard input and other programs. Each function throws a CommandError if it cannot do its job. */
export interface Files {
  readFile(path: string): Buffer;
  /** Lists each regular file of a directory, with its path. Returns undefined for anything but a directory. */
  filesIn(path: string): readonly { readonly name: string; readonly path: string }[] | undefined;
  /**
   * The contents of a file, directory, glob, URL, kustomization or `-`, each with its name for messages.
   * @param environment names the proxy for a URL
   */
  readSource(
    source: ManifestSource,
    recursive: boolean,
    environment?: Context['environment'],
  ): Promise<readonly (readonly [string, Source])[]>;
  readStdin(): Promise<Buffer>;
  /** The answer to a prompt. Undefined at the end of standard input. */
  readLine(): Promise<string | undefined>;
  /** @returns a function that prints a document with the template */
  goTemplate(template: string): (document: object) => string;
  /**
   * Runs the program of KUBECTL_EXTERNAL_DIFF on two folders.
   * @returns its exit code
   */
  externalDiff(commandLine: string, comparisons: readonly Comparison[]): Promise<number>;
}

/** The commands that talk to the user while they run. */
export interface Interaction {
  openEditedFile(context: Context, name: string): Promise<EditedFile>;
  /**
   * Connects the standard streams to a process in a container.
   * @returns its exit code
   */
  streamContainer(
    session: Context & Pick<Connection, 'authenticate'> & { readonly client: ApiClient },
    request: StreamRequest,
  ): Promise<number>;
}

/** The temporary file of `edit`. */
export interface EditedFile {
  /** Opens the user's editor on a text, and resolves to what it has saved. */
  edit(text: string): Promise<string>;
  /** @returns where the user finds the last text */
  keep(): string;
  remove(): void;
}

export interface StreamRequest {
  readonly kind: 'exec' | 'attach';
  readonly pod: Pod;
  readonly container: string;
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly quiet: boolean;
  /** The keys that end an `attach` in a terminal. */
  readonly detachKeys?: string | undefined;
}

/** An object as YAML, as it is and as `apply` would leave it. */
export interface Comparison {
  readonly name: string;
  readonly live: string;
  readonly merged: string;
}
