// Where things are on a machine. The scripts and units of deploy/kubeadm have the same paths.

/** A copy of the release, so that a later `npm install` does not change the files under a running kubelet. */
export const RELEASE_FOLDER = '/usr/local/lib/wherry';
/** Node.js, the outside programs, and the archive of the pods' images. */
export const PROGRAMS = '/usr/local/lib/wherry-programs';
/** The archive of the pods' images is unpacked into this folder. */
export const IMAGES_FOLDER = `${PROGRAMS}/images`;
/** On an upgradable machine, this file holds the argument for `kubeadm upgrade apply`. */
export const NEXT_VERSION_FILE = `${PROGRAMS}/next-version`;
export const SCRIPTS = `${RELEASE_FOLDER}/deploy/kubeadm`;
export const KUBEADM_CONFIG = '/etc/kubernetes/kubeadm.yaml';
export const ADMIN_KUBECONFIG = '/etc/kubernetes/admin.conf';
