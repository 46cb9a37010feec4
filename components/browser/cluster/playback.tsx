/** Plays what `kfs health --record` wrote, with the same view as the live page. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Recording } from '../../../cluster/services/messages.ts';
import { keptForBack } from '../kept-for-back.ts';
import { Button, Select } from '../ui.tsx';
import { captionsOf } from './captions.ts';
import { momentOf } from './moments.ts';
import { minutes } from './times.ts';
import { ClusterView } from './view.tsx';

const TICK_MS = 250;

export function Playback({ base, hasRunner }: { base: string; hasRunner: boolean }) {
  const [recording, setRecording] = useState<Recording | string>('Loading the recording…');
  useEffect(() => {
    fetch(`${base}recordings/cluster.json`)
      .then(response => response.json())
      .then(setRecording, () => setRecording('The recording didn’t load. Reload the page to try again.'));
  }, []);
  if (typeof recording === 'string') return <p class="cluster-notice">{recording}</p>;
  return (
    <>
      <p class="cluster-about">
        <strong>This is a recording</strong> of {recording.first.machines.length} lab machines, one of which
        loses power. You’ll build this cluster in <a href={`${base}many-machines/scale-out/`}>Scale out</a>.{' '}
        {hasRunner ? (
          <a href={`${base}cluster/`}>Back to your own cluster.</a>
        ) : (
          'With the runner, this page shows your own cluster, and you pull the lab’s cables yourself.'
        )}
      </p>
      <Player recording={recording} base={base} />
    </>
  );
}

function Player({ recording, base }: { recording: Recording; base: string }) {
  const start = recording.first.at;
  const length = Math.ceil(((recording.frames.at(-1)?.at ?? start) - start) / 1000);
  const captions = useMemo(() => captionsOf(recording), []);
  const shown = useRef(0);
  const kept = useMemo(() => keptForBack('recording', () => String(shown.current)), []);
  const [seconds, setSeconds] = useState(Number(kept ?? 0));
  shown.current = seconds;
  const [speed, setSpeed] = useState('4');
  const [isPaused, setPaused] = useState(
    kept !== undefined || matchMedia('(prefers-reduced-motion: reduce)').matches,
  );
  const isPlaying = !isPaused && seconds < length;
  useEffect(() => {
    const tick = () =>
      document.hidden || setSeconds(now => Math.min(length, now + (Number(speed) * TICK_MS) / 1000));
    const timer = isPlaying ? setInterval(tick, TICK_MS) : undefined;
    return () => clearInterval(timer);
  }, [isPlaying, speed]);
  const moveTo = (second: number, pauses = true) => [setSeconds(second), setPaused(pauses)];
  const current = captions.findLast(({ second }) => second <= seconds);
  const time = minutes(seconds * 1000);
  return (
    <>
      <div class="kfs-replay-bar" role="group" aria-label="Recording">
        <Button look="primary" act={() => moveTo(seconds < length ? seconds : 0, isPlaying)}>
          {isPlaying ? 'Pause' : seconds < length ? 'Play' : 'Play again'}
        </Button>
        <input
          type="range"
          max={length}
          value={Math.floor(seconds)}
          aria-label="Position"
          aria-valuetext={time}
          onInput={event => moveTo(event.currentTarget.valueAsNumber)}
        />
        <span class="kfs-replay-time" aria-hidden="true">{`${time} / ${minutes(length * 1000)}`}</span>
        <Select
          label="Speed"
          value={speed}
          options={['1', '4', '10'].map(each => [each, `${each}×`])}
          choose={setSpeed}
        />
      </div>
      <section class="cluster-captions" aria-label="Captions">
        <ol>
          {captions.map(caption => (
            <li>
              <Button
                class=""
                aria-current={caption === current ? 'step' : undefined}
                act={() => moveTo(caption.second)}
              >
                <span>{minutes(caption.second * 1000)}</span> {caption.title}
              </Button>
            </li>
          ))}
        </ol>
        {/* All texts share one place, so that the drawing below doesn't jump when the caption changes. */}
        <div>
          {captions.map(({ text, see }) => (
            <p style={{ visibility: text === current?.text ? 'visible' : 'hidden' }}>
              {text} {see && ['See ', <a href={base + see.path}>{see.title}</a>, '.']}
            </p>
          ))}
        </div>
      </section>
      <ClusterView health={momentOf(recording, start + seconds * 1000)} base={base} startedAt={start} />
    </>
  );
}
