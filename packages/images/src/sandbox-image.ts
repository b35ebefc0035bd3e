import type { ImageSource } from './archive.ts';
import { pauseElf } from './pause/elf.ts';
import type { Architecture } from './pause/program.ts';

/**
 * The image of pod sandboxes and of the containers that hold a virtual node's network namespace. It replaces upstream's
 * pause image and needs no registry.
 */
export function sandboxImage(architecture: Architecture): ImageSource {
  return {
    reference: SANDBOX_IMAGE_REFERENCE,
    contentKey: `pause-2-${architecture}`,
    architecture,
    config: { Entrypoint: ['/pause'], User: '65535:65535' },
    layers: async () => [[{ kind: 'file', path: 'pause', mode: 0o755, content: pauseElf(architecture) }]],
  };
}

export const SANDBOX_IMAGE_REFERENCE = 'wherry/pause:1';

/**
 * containerd starts no sandbox without a CNI result. A plugin that reports this address (the IPv4 dummy address of
 * RFC 7600) leaves the sandbox to be connected by the kubelet.
 */
export const PLACEHOLDER_ADDRESS = '192.0.0.8';
