/** Tells the commands of a run's steps where its journal is. */
export const VISIT_VARIABLE = 'WHERRY_LAB_VISIT';
