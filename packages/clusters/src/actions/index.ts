export { killDaemon, listDaemons, pauseDaemon, resumeDaemon, startDaemon } from './daemon.ts';
export { showLog } from './daemon-log.ts';
export { addFault, clearFaults, listFaultKinds, listFaults } from './fault.ts';
export { killNode, startNode } from './node.ts';
export { showStatus } from './status.ts';
