import { isNamed } from '../src/view/subject.ts';
import { usePage } from './api.ts';
import { controlPlaneOf, Daemon } from './control-plane.tsx';
import { StoreMember } from './store-member.tsx';

/**
 * The control plane of kubeadm's topology, with one row for each machine.
 * @param only which controllers to show
 */
export function Machines({ only }: { only: readonly string[] | undefined }) {
  const { store, api, controllers } = controlPlaneOf(usePage().view.daemons);
  const others = [...api, ...controllers.filter(({ name }) => isNamed(name, only))];
  return (
    <section class="machines">
      <h2>Machines of the control plane</h2>
      {store.map((member, index) => (
        <div key={member.name} class="machine">
          <b class="soft figures">Machine {index + 1}</b>
          <StoreMember daemon={member} />
          {others
            .filter(({ machine }) => machine !== undefined && machine === member.machine)
            .map((daemon) => (
              <Daemon key={daemon.name} daemon={daemon} />
            ))}
        </div>
      ))}
    </section>
  );
}
