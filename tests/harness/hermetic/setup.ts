// vitest runs this before each file of unit tests.
import { afterEach, expect } from 'vitest';
import { takeRefusals } from './host-programs.ts';

afterEach(() => expect(takeRefusals()).toEqual([]));
