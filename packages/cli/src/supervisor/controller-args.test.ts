import { expect, test } from 'vitest';
import { checkNodeControllers } from '../state/controllers.ts';
import { controllerArgs } from './controller-args.ts';

const list = (names) => `--kube-controller-manager-arg=controllers=${names}`;
const NO_ACCOUNTS = '--kube-apiserver-arg=disable-admission-plugins=ServiceAccount';

test.each([
  [{}, []],
  [{ controllers: ['none'] }, [list(''), NO_ACCOUNTS]],
  [{ controllers: ['garbagecollector', 'namespace'] }, [list('garbagecollector,namespace'), NO_ACCOUNTS]],
  [{ controllers: ['serviceaccount'] }, [list('serviceaccount')]],
  [{ controllers: ['*', '-job'] }, [list('*,-job')]],
  [{ controllers: ['*', '-serviceaccount'] }, [list('*,-serviceaccount'), NO_ACCOUNTS]],
  [{ controllerManagers: 0 }, [NO_ACCOUNTS]],
  [{ controllerManagers: 0, kubeApiserverArg: ['disable-admission-plugins='] }, []],
  [{ controllers: ['job'], kubeControllerManagerArg: ['controllers=*'] }, []],
  [{ kubeControllerManagerArg: ['controllers=-job-controller'] }, [NO_ACCOUNTS]],
  [
    { controllers: ['none'], hollowNodes: 1 },
    [expect.stringMatching(/=serviceaccount-controller,.*node-ipam-controller/)],
  ],
])('%j', (flags, args) => {
  expect(controllerArgs(flags)).toEqual(args);
});

test('nodes that would never get a pod range are refused', () => {
  const extraFlags = { 'controller-manager': { controllers: 'job' } };
  expect(() => checkNodeControllers({ nodes: 0, hollowNodes: 1, controllerManagers: 1, extraFlags })).toThrow(
    'node-ipam',
  );
  expect(() => checkNodeControllers({ nodes: 1, controllerManagers: 0 })).toThrow('node-ipam');
  expect(() => checkNodeControllers({ nodes: 0, controllerManagers: 0 })).not.toThrow();
});
