/** The page Cluster. It has a script of its own, because it also works without a runner. */
import { render } from 'preact';
import type { LabSwitch } from '../../../cluster/services/messages.ts';
import { ask, linkState, store, useAnswer } from '../runner.ts';
import { clock, withCode } from '../ui.tsx';
import { Playback } from './playback.tsx';
import { ClusterView } from './view.tsx';

/** The runner asks the machines only as long as a visible page keeps asking. */
const POLL_MS = 1000;
/** Without a new picture for so long, the page says how old its picture is. */
const OLD_MS = 5000;

function Cluster({ base }: { base: string }) {
  const hasRunner = linkState.value !== 'no-runner' && document.documentElement.dataset.runner === 'on';
  const isLive = hasRunner && !new URLSearchParams(location.search).has('recording');
  return isLive ? <Live base={base} /> : <Playback base={base} hasRunner={hasRunner} />;
}

function Live({ base }: { base: string }) {
  const { value: health, at = 0, problem } = useAnswer({ type: 'health' }, undefined, POLL_MS);
  const ageMs = clock.value - at;
  const press = (machine: string, action: LabSwitch) => ask({ type: 'lab.switch', machine, action });
  const plan = <a href={`${base}plan/`}>plan</a>;
  const noPlan = store.value.planProblem
    ? ['Correct the error in your ', plan, '.']
    : ['Your machines appear here once you have a ', plan, '.'];
  const notice = !['on', 'connecting'].includes(linkState.value)
    ? 'The runner isn’t connected, so this page can’t query the machines.'
    : (problem && withCode(problem)) || (health === null ? noPlan : !health && 'Connecting to the runner…');
  return (
    <>
      <p class="cluster-notice">{notice}</p>
      {health && <ClusterView {...{ health, base, press }} ageMs={ageMs > OLD_MS ? ageMs : 0} />}
      <p class="cluster-foot">
        In a terminal, <code>kfs health</code> shows the same. You can also{' '}
        <a href="?recording">watch a recording of three lab machines</a>.
      </p>
    </>
  );
}

for (const host of document.querySelectorAll<HTMLElement>('kfs-cluster'))
  render(<Cluster base={host.dataset.base ?? '/'} />, host);
