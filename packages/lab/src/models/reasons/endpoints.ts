// Why the controller of EndpointSlices may take a pod out of a Service.
import { type EndpointSlice, labelFilterOf, labelsMatch, objectKey, type Pod, resources } from '@wherry/api';
import { isServing, keyBeside, ownedBy } from '../history/objects.ts';
import { ownersSeen, type Rule, rule, unless } from './rule.ts';

const podsIn = (slice: EndpointSlice | undefined) =>
  (slice?.endpoints ?? []).flatMap(({ targetRef }) => targetRef ?? []);
const lists = (slice: EndpointSlice | undefined, uid: string | undefined): boolean =>
  podsIn(slice).some((each) => each.uid === uid);

export const endpointRules: readonly Rule[] = [
  rule({
    what: 'endpoints that were removed',
    author: 'endpointslice-controller',
    resource: resources.endpointslices,
    applies: ({ before, after }) => podsIn(before).some(({ uid }) => !lists(after, uid)),
    violation(decision) {
      const { object: slice, after, key, view } = decision;
      const [service] = ownersSeen(decision, resources.services);
      // A change of a Service can move its endpoints to other slices.
      if (service === undefined || view.history.writesOf('Service', objectKey(service)).length > 1) {
        return undefined;
      }

      const belongs = (pod: Pod | undefined, uid: string | undefined) =>
        pod !== undefined &&
        pod.metadata?.uid === uid &&
        isServing(pod) &&
        labelsMatch(labelFilterOf(service.spec?.selector ?? {}), pod.metadata?.labels) &&
        !view.versions(resources.nodes, pod.spec?.nodeName ?? '').includes(undefined);
      const others = ownedBy(service, view.all(resources.endpointslices)).filter((each) => objectKey(each) !== key);
      const lost = podsIn(slice).find(
        ({ name, uid }) =>
          ![after, ...others].some((each) => lists(each, uid)) &&
          view.versions(resources.pods, keyBeside(slice, name)).every((pod) => belongs(pod, uid)),
      );
      return unless(lost === undefined, `that takes the ready pod ${lost?.name} out of its Service`);
    },
  }),
];
