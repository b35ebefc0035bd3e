// Upstream: pkg/apis/core/validation/validation.go, ValidateVolumeMounts, ValidateVolumeDevices.
import type { Volume, VolumeDevice, VolumeMount } from '@wherry/api';
import { type ErrorList, forbidden, invalid, notFound } from '../../validation/errors.ts';
import { validateRequired, validateSupported } from '../../validation/fields.ts';
import { hasBackstep, validateDescendingPath } from '../../validation/paths.ts';
import type { AnyContainer } from './visit-containers.ts';

export type VolumesByName = ReadonlyMap<string, Volume>;

const propagations = ['Bidirectional', 'HostToContainer', 'None'];
const recursiveReadOnlyModes = ['Disabled', 'Enabled', 'IfPossible'];

export function validateVolumeMounts(
  errors: ErrorList,
  container: AnyContainer,
  volumes: VolumesByName,
  path: string,
): void {
  const mounts = container.volumeMounts;
  if (mounts === undefined) {
    return;
  }
  const devices = container.volumeDevices ?? [];
  const seen = new Set<string>();
  for (let i = 0; i < mounts.length; i++) {
    const mount = mounts[i];
    if (mount === undefined) {
      continue;
    }
    const at = `${path}[${i}]`;
    validateRequired(errors, mount.name, `${at}.name`);
    if (!volumes.has(mount.name)) {
      errors.push(notFound(`${at}.name`, mount.name));
    }
    validateRequired(errors, mount.mountPath, `${at}.mountPath`);
    if (seen.has(mount.mountPath)) {
      errors.push(invalid(`${at}.mountPath`, mount.mountPath, 'must be unique'));
    }
    seen.add(mount.mountPath);
    if (devices.some((device) => device.name === mount.name)) {
      errors.push(invalid(`${at}.name`, mount.name, 'must not already exist in volumeDevices'));
    }
    if (devices.some((device) => device.devicePath === mount.mountPath)) {
      errors.push(invalid(`${at}.mountPath`, mount.mountPath, 'must not already exist as a path in volumeDevices'));
    }
    // Upstream omits the index from these four paths.
    if (mount.subPath) {
      validateDescendingPath(errors, mount.subPath, `${path}.subPath`);
    }
    if (mount.subPathExpr) {
      validateSubPathExpression(errors, mount, at, path);
    }
    validatePropagation(errors, mount, container, `${path}.mountPropagation`);
    validateRecursiveReadOnly(errors, mount, `${path}.recursiveReadOnly`);
  }
}

export function validateVolumeDevices(
  errors: ErrorList,
  container: AnyContainer,
  volumes: VolumesByName,
  path: string,
): void {
  const devices = container.volumeDevices;
  if (devices === undefined) {
    return;
  }
  const mounts = container.volumeMounts ?? [];
  const names = new Set<string>();
  const paths = new Set<string>();
  for (const [index, device] of devices.entries()) {
    const at = `${path}[${index}]`;
    validateDeviceName(errors, device, volumes, names, `${at}.name`);
    validateRequired(errors, device.devicePath, `${at}.devicePath`);
    if (paths.has(device.devicePath)) {
      errors.push(invalid(`${at}.devicePath`, device.devicePath, 'must be unique'));
    }
    if (hasBackstep(device.devicePath)) {
      errors.push(invalid(`${at}.devicePath`, device.devicePath, "can not contain backsteps ('..')"));
    } else {
      paths.add(device.devicePath);
    }
    if (mounts.some((mount) => mount.name === device.name)) {
      errors.push(invalid(`${at}.name`, device.name, 'must not already exist in volumeMounts'));
    }
    if (mounts.some((mount) => mount.mountPath === device.devicePath)) {
      errors.push(invalid(`${at}.devicePath`, device.devicePath, 'must not already exist as a path in volumeMounts'));
    }
  }
}

function validateDeviceName(
  errors: ErrorList,
  device: VolumeDevice,
  volumes: VolumesByName,
  names: Set<string>,
  path: string,
): void {
  const volume = volumes.get(device.name);
  validateRequired(errors, device.name, path);
  if (names.has(device.name)) {
    errors.push(invalid(path, device.name, 'must be unique'));
  }
  if (volume === undefined) {
    errors.push(notFound(path, device.name));
  } else if (volume.persistentVolumeClaim === undefined && volume.ephemeral === undefined) {
    errors.push(
      invalid(
        path,
        device.name,
        'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
      ),
    );
  }
  if (device.name !== '') {
    names.add(device.name);
  }
}

function validateSubPathExpression(errors: ErrorList, mount: VolumeMount, at: string, path: string): void {
  const expression = mount.subPathExpr ?? '';
  if (mount.subPath) {
    errors.push(invalid(`${at}.subPathExpr`, expression, 'subPathExpr and subPath are mutually exclusive'));
  }
  validateDescendingPath(errors, expression, `${path}.subPathExpr`);
}

function validatePropagation(errors: ErrorList, mount: VolumeMount, container: AnyContainer, path: string): void {
  const mode = mount.mountPropagation;
  if (mode === undefined || !validateSupported(errors, mode, propagations, path)) {
    return;
  }
  if (mode === 'Bidirectional' && container.securityContext?.privileged !== true) {
    errors.push(forbidden(path, 'Bidirectional mount propagation is available only to privileged containers'));
  }
}

function validateRecursiveReadOnly(errors: ErrorList, mount: VolumeMount, path: string): void {
  const mode = mount.recursiveReadOnly;
  if (mode === undefined || !validateSupported(errors, mode, recursiveReadOnlyModes, path)) {
    return;
  }
  if (mode === 'Disabled') {
    return;
  }
  if (mount.readOnly !== true) {
    errors.push(forbidden(path, 'may only be specified when readOnly is true'));
  }
  if (mount.mountPropagation !== undefined && mount.mountPropagation !== 'None') {
    errors.push(forbidden(path, 'may only be specified when mountPropagation is None or not specified'));
  }
}
