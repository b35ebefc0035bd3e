/** What API browsers and generated clients show for each parameter of a path or a query. */
export const parameterDescriptions: Readonly<Record<string, string>> = {
  allowWatchBookmarks: 'Asks a watch for BOOKMARK events, which carry only a newer resourceVersion.',
  command: 'The program to run and its arguments, one in each value. No shell reads them.',
  container: 'The name of the container. It may be left out if the pod has only one.',
  continue: 'The token in the metadata of the previous page of this list. One that has expired gets 410.',
  dryRun: 'With the value All, the request passes every stage, and nothing is stored.',
  fieldManager: 'The name under which managedFields records the changes. An apply must have one.',
  fieldSelector: 'Selects objects by their fields, such as metadata.name=web.',
  fieldValidation:
    'What unknown and repeated fields cause: nothing (Ignore), a warning (Warn, the default) or an error (Strict).',
  follow: 'Keeps the response open, and sends new lines of the log.',
  force: 'Lets an apply take fields from other managers. Other patches must not have it.',
  gracePeriodSeconds: 'The seconds until the object is removed; 0 means at once. By default the object decides.',
  ignoreStoreReadErrorWithClusterBreakingPotential:
    'An alpha option for deleting an object that cannot be read. It is ignored.',
  insecureSkipTLSVerifyBackend: "Asks the API server not to verify the kubelet's serving certificate.",
  labelSelector: 'Selects objects by their labels, such as app=web.',
  limit: 'The most items in one page of a list. If there are more, the list has a continue token.',
  limitBytes: 'Ends the log after this many bytes, even within a line.',
  name: 'The name of the object.',
  namespace: 'The namespace of the objects.',
  orphanDependents: 'Deprecated: use propagationPolicy. If true, the dependents stay and lose their owner reference.',
  path: 'The path that the proxy requests from its target.',
  ports: 'The ports of the pod to forward to. A WebSocket request must have them.',
  pretty: 'If true, the JSON of the response is indented.',
  previous: "Returns the log of the container's last terminated instance.",
  propagationPolicy:
    'What happens to dependents: they stay (Orphan), or are deleted after the owner (Background) or before it (Foreground).',
  resourceVersion:
    'The revision that the response must be at or after, or from which a watch starts. By default it is the newest.',
  resourceVersionMatch:
    'Whether a list is at exactly its resourceVersion (Exact), or at any later one too (NotOlderThan).',
  sendInitialEvents:
    'Starts a watch with an ADDED event for each present object, and a bookmark after the last. It needs resourceVersionMatch=NotOlderThan.',
  sinceSeconds: 'Returns only the lines of the log that are at most this many seconds old.',
  stderr: 'Connects standard error.',
  stdin: 'Connects standard input.',
  stdout: 'Connects standard output.',
  stream: 'An alpha option that chooses standard output or standard error of the log.',
  tailLines: 'Returns only this many lines from the end of the log.',
  timeoutSeconds: 'Ends a watch after this many seconds.',
  timestamps: 'Begins each line of the log with its time, in RFC 3339.',
  tty: 'Uses a terminal, which joins standard output and standard error.',
  watch: 'Sends a stream of ADDED, MODIFIED and DELETED events instead of a list.',
};
