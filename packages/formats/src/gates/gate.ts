// What Wherry has decided about a feature gate of Kubernetes. Upstream's own facts are in generated/upstream-gates.ts.

/** The daemons that have upstream's gates. */
export type GatedComponent = 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler' | 'kubelet' | 'kube-proxy';

export interface UpstreamGate {
  readonly stage: 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED';
  readonly default: boolean;
  /** Upstream refuses the other value. Wherry does so only if its latest release did, so that a folder's flags stay valid. */
  readonly lockedSince?: 'lately' | 'earlier';
}

interface GatedApi {
  /** Each `Definition.field`, in the version that is stored. The API server drops them while the gate is off. */
  readonly fields?: readonly string[];
  /** Fields of the feature that upstream does not simply drop. */
  readonly otherFields?: readonly string[];
  /** Each entry has the form `group/resource`. */
  readonly resources?: readonly string[];
  /** The daemons that refuse the value that is not the default, since upstream's restrict something with it. */
  readonly refusedIn?: readonly GatedComponent[];
}

export interface WorkingGate extends GatedApi {
  readonly state: 'works';
  /** The test that shows it: its file below `packages`, a colon, and a part of its title or of its row. */
  readonly test: string;
  /** The daemons that obey either value. In the others the feature keeps its default. */
  readonly switchedIn?: readonly GatedComponent[];
  /** A text for the manual that says what the other value does. */
  readonly otherwise?: string;
  /** A text for the manual that names the part of the feature that is missing. */
  readonly lacks?: string;
}

export interface AbsentGate extends GatedApi {
  readonly state: 'absent';
  /** The manual's text on what a user of the feature sees. It is required if upstream has the gate on. */
  readonly notice?: string;
  /**
   * The API server can validate and store the feature's fields, and does while the gate is on. With either value it serves
   * those of the feature's resources that `--runtime-config` asks for.
   */
  readonly isStored?: true;
}

/** The gate concerns Windows, or only the inside of upstream's programs. */
export interface InapplicableGate extends GatedApi {
  readonly state: 'inapplicable';
}

export type Gate = WorkingGate | AbsentGate | InapplicableGate;
