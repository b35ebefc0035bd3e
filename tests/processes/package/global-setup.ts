import type { TestProject } from 'vitest/node';
import { type InstalledPackage, installPackage, removePackage } from './installed-package.ts';

declare module 'vitest' {
  interface ProvidedContext {
    installed: InstalledPackage;
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const installed = await installPackage('package');
  project.provide('installed', installed);
  return () => removePackage(installed);
}
