import type { Member } from '../members/member.ts';

/** What `wherry status` shows of a cluster, besides its faults and how it fails. */
export interface ClusterStatus {
  /** `-o json` prints them as they are, also with further fields. */
  readonly daemons: readonly DaemonStatus[];
  /** False if something is wrong that no daemon's health shows, such as a machine that is off. */
  readonly isIntact: boolean;
  /** Further columns of the table of daemons, each with a cell for every daemon. */
  readonly columns?: readonly { readonly header: string; readonly cells: readonly string[] }[];
  /** Comes before the table of daemons. */
  readonly hosts?: StatusTable;
  /** The paragraphs and tables after it. */
  readonly notes?: readonly (string | StatusTable)[];
  readonly warnings?: readonly string[];
  /** Further fields of `-o json`. */
  readonly fields?: object;
  /** Set for a cluster that is down: the command that resumes it, in quotation marks. */
  readonly resumeWith?: string;
}

export interface DaemonStatus extends Pick<Member, 'name' | 'kind' | 'state' | 'addresses' | 'leader'> {
  /** 0 or absent if it has no process. */
  readonly pid?: number;
  readonly healthy: boolean;
  /**
   * The daemon runs but has not answered in time, so `healthy` and `leader` say nothing. Only a brief status and the
   * playground set this field.
   */
  readonly isUnanswered?: true;
}

export interface StatusTable {
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The headers of the columns that a narrow terminal may leave out, in that order. */
  readonly expendable?: readonly string[];
}
