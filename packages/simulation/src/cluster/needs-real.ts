import { Failure } from '@wherry/kubectl/failure';

/** The user asked for something that only a real cluster can do. */
export class NeedsRealCluster extends Failure {}
