// The node's address in the files of kubeadm, the kubelet and the pod network. The user edits these files too, so
// each function changes one setting and keeps the rest of the text.
import { readDocuments, toYaml, YamlError } from '@wherry/client';
import { isObject } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { initConfiguration } from './kubeadm-config.ts';
import { KUBEADM_CONFIG } from './paths.ts';

/** An assignment with its continuation lines. A quoted value may span lines without them. */
const extraArguments = /^([ \t]*KUBELET_EXTRA_ARGS=)("(?:\\[\s\S]|[^"\\])*"|'[^']*'|(?:.*\\\n)*.*)/gm;
const nodeIpFlag = /--node-ip(?:=|\s+)([^\s"']+)/g;

/** systemd takes the last of several assignments. */
const lastAssignment = (text: string): RegExpExecArray | undefined => [...text.matchAll(extraArguments)].at(-1);

/** @param text the contents of /etc/default/kubelet */
export function configuredNodeIp(text: string): string | undefined {
  const value = lastAssignment(text)?.[2] ?? '';
  return [...value.matchAll(nodeIpFlag)].at(-1)?.[1];
}

/** @param text the contents of /etc/default/kubelet */
export function withNodeIp(text: string, address: string): string {
  const configured = configuredNodeIp(text);
  if (configured?.split(',').includes(address)) {
    return text;
  }
  const flag = `--node-ip=${address}`;
  const assignment = lastAssignment(text);
  if (assignment === undefined) {
    return append(text, `KUBELET_EXTRA_ARGS=${flag}\n`);
  }

  const [whole, name = '', value = ''] = assignment;
  const changed =
    configured === undefined ? value.replace(/^["']?/, `$&${flag} `).trimEnd() : value.replace(nodeIpFlag, flag);
  return text.slice(0, assignment.index) + name + changed + text.slice(assignment.index + whole.length);
}

/** @param text the contents of /etc/default/wherry-pod-network */
export function withDevice(text: string, device: string): string {
  return append(text.replace(/^[ \t]*DEVICE=[^\n]*\n?/gm, ''), `DEVICE=${device}\n`);
}

/**
 * @param text the file for `kubeadm init --config`
 * @throws Failure if the file is no YAML, or has the setting in a form that cannot be changed line by line
 */
export function withAdvertiseAddress(text: string, address: string): string {
  if (advertises(text, address)) {
    return text;
  }
  const endpoint = `localAPIEndpoint:\n  advertiseAddress: ${address}`;
  const candidates = [
    text.replace(/^( +advertiseAddress:)(?: +[^\s#]+)?/m, `$1 ${address}`),
    text.replace(/^localAPIEndpoint:\s*\n( +)/m, `$&advertiseAddress: ${address}\n$1`),
    ...(text.includes('localAPIEndpoint') ? [] : [text.replace(/^kind: InitConfiguration\b.*/m, `$&\n${endpoint}`)]),
    append(text, `---\n${toYaml(initConfiguration(address))}`),
  ];
  const changed = candidates.find((candidate) => advertises(candidate, address));
  if (changed !== undefined) {
    return changed;
  }
  throw new Failure(
    `Cannot change ${KUBEADM_CONFIG}: set localAPIEndpoint.advertiseAddress of its InitConfiguration to ${address}, or remove the file`,
  );
}

function advertises(text: string, address: string): boolean {
  try {
    const documents = readDocuments(text).filter(isObject);
    const endpoint = documents.find((document) => document['kind'] === 'InitConfiguration')?.['localAPIEndpoint'];
    return isObject(endpoint) && endpoint['advertiseAddress'] === address;
  } catch (error) {
    if (error instanceof YamlError) {
      return false;
    }
    throw error;
  }
}

const append = (text: string, lines: string): string =>
  text === '' || text.endsWith('\n') ? text + lines : `${text}\n${lines}`;
