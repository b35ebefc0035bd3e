/** A script for bash, which runs as root. */
export interface DrillScript {
  readonly run: string;
  /** The names of the machines, on which it runs at the same time. */
  readonly at: readonly string[];
}

export interface DrillStep extends DrillScript {
  /** The script is repeated until it succeeds. */
  readonly repeats: boolean;
}

export interface DrillSign extends DrillScript {
  /** Matches a line of the script's output, whatever its exit code. */
  readonly shows: RegExp;
  /** What an operator concludes from that line. */
  readonly means: string;
}

export interface DrillCheck extends DrillScript {
  /** What the student is told if the script fails. */
  readonly symptom: string;
}

/** A fault on kubeadm's machines, in the variant and on the machine that a seed has chosen. */
export interface Drill {
  readonly name: string;
  readonly title: string;
  readonly difficulty: 'easy' | 'medium' | 'hard';
  readonly size: DrillSize;
  /** This many consecutive seeds play every variant. */
  readonly variantCount: number;
  readonly complaint: string;
  readonly fault: readonly DrillStep[];
  /** The signs are in the order in which a diagnosis comes to them. */
  readonly signs: readonly DrillSign[];
  readonly hints: readonly string[];
  readonly cause: string;
  /** A page of docs/learn, or a URL. */
  readonly chapter: string;
  readonly solution: readonly DrillStep[];
  readonly check: readonly DrillCheck[];
}

export interface DrillSize {
  readonly controlPlanes: number;
  /** The workers. Without one, the control planes run the pods. */
  readonly nodes: number;
  /** The cluster is one of `up --kubeadm --upgradable`. */
  readonly upgradable?: true;
}
