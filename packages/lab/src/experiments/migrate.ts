/** What earlier releases called the keys and values of experiment files, by the title of their schema. They keep working. */
export const oldNames: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  experiment: { learn: 'description', forgets: 'allowDataLoss' },
  step: {
    as: 'name',
    mend: 'stop',
    holds: 'assert',
    crowd: 'clients',
    slowly: 'slowRead',
    says: 'matches',
    remember: 'saveAs',
  },
  condition: { other: 'changed', happened: 'logged', says: 'matches', crowd: 'clients', answered: 'status' },
  expectation: { what: 'name' },
  measure: { pause: 'writeGap' },
  'traffic state': { answered: 'succeeding' },
  fault: { cut: 'partition', drop: 'packet-loss', unplug: 'disconnect-node', move: 'change-address' },
};

/** The first release ignored these on a step that has no use for them. They still are in its files, which all have `learn`. */
export const keysOfAnyOldStep: readonly string[] = [
  'target',
  'for',
  'within',
  'delay',
  'jitter',
  'percent',
  'skew',
  'rate',
  'oneWay',
  'field',
  'times',
  'padding',
  'fails',
  'says',
  'remember',
  'request',
  'slowly',
];
