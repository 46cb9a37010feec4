/** The panels around the drawing: faults with their cures, one pod, the changes, and the parts with their chapters. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Health, PodName } from '../../../cluster/services/messages.ts';
import { Icon } from '../icon.tsx';
import { useAnswer } from '../runner.ts';
import { Button, withCode } from '../ui.tsx';
import { age } from './times.ts';

type Props = { health: Health; base: string };
const POD_MS = 5000;

export function Findings({
  health: { faults, warnings },
  base,
  showPod,
}: Props & { showPod?(pod: PodName): void }) {
  if (faults.length + warnings.length === 0) return null;
  return (
    <section class="cluster-findings" aria-label="What to do">
      <ul>
        {[...faults, ...warnings].map(({ text, next, cure, pod }, at) => (
          <li key={next} data-kind={at < faults.length ? 'fault' : 'warning'}>
            <p>
              <strong>{at < faults.length || pod ? text : `Warning: ${text}`}</strong>
            </p>
            <p>
              {withCode(next)} See <a href={base + cure.path}>{cure.title}</a>
              {cure.title.endsWith('?') || '.'}{' '}
              {pod && showPod && (
                <Button act={() => showPod(pod)}>
                  Events and log<span class="sr-only"> of {pod.name}</span>
                </Button>
              )}
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function PodPanel({ namespace, name, close }: PodName & { close(): void }) {
  const { value, problem } = useAnswer({ type: 'pod', namespace, name }, undefined, POD_MS);
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const lines = (title: string, all: string[]) => [
    <h3>{title}</h3>,
    <pre tabindex={0}>{all.join('\n') || 'None.'}</pre>,
  ];
  return (
    <dialog ref={dialog} class="kfs-dialog cluster-pod" aria-label={`Pod ${name}`} onClose={close}>
      <form method="dialog">
        <h2>{`${namespace}/${name}`}</h2>
        <button type="submit" class="kfs-button">
          Close
        </button>
      </form>
      {problem || !value ? (
        <p role="status">{withCode(problem ?? 'Asking the API…')}</p>
      ) : (
        [lines('Events', value.events), value.logs.map(log => lines(log.title, log.lines))]
      )}
    </dialog>
  );
}

export function Changes({
  health: { changes, machines, history },
  clock,
}: {
  health: Health;
  clock(at: number): string;
}) {
  const canFail = machines.filter(({ lab, state }) => lab && state === 'answers').length > 2;
  return (
    <div class="cluster-side">
      <section class="cluster-changes" aria-label="What has happened">
        <h2>What has happened</h2>
        {changes.length === 0 && (
          <p>
            Nothing yet.
            {canFail && ' When a machine fails, watch the virtual IP, etcd’s leader, and the pods.'}
          </p>
        )}
        <ol tabindex={0} aria-label="Changes, newest first" hidden={changes.length === 0}>
          {changes.toReversed().map(({ at, text, tone }) => (
            <li key={`${at} ${text}`} data-tone={tone}>
              <span class="cluster-when">{clock(at)}</span> <span>{text}</span>
            </li>
          ))}
        </ol>
      </section>
      {history && (
        <section class="cluster-history" aria-label="History">
          <h2>History</h2>
          {history.map(({ title, url }) => (
            <p>
              <a href={url} target="_blank" rel="noreferrer">
                {title}
              </a>
            </p>
          ))}
        </section>
      )}
    </div>
  );
}

const SHAPES = { ok: 'done', attention: 'drifted', asking: 'running', later: 'todo' } as const;
const WORDS = { ok: 'healthy', attention: 'needs attention', asking: 'checking', later: 'not built yet' };

/** What the book has built comes first, newest chapter first. The rest follows in the book's order. */
export function Parts({ health: { parts }, base, now }: Props & { now: number }) {
  const { built = [], later = [] } = Object.groupBy(parts, ({ state }) =>
    state === 'later' ? state : 'built',
  );
  return (
    <section class="cluster-parts" aria-label="Components">
      <h2>Components</h2>
      <ul>
        {[...built.toReversed(), ...later].map(({ id, title, state, lines, asOf, chapter }) => (
          <li key={id} data-key={id} data-state={state}>
            <h3>
              <Icon name={SHAPES[state]} />
              {state === 'later' ? title : <a href={base + chapter.path}>{title}</a>}
              <span class="sr-only">: {WORDS[state]}</span>
            </h3>
            {state === 'later' && (
              <p>
                You build it in <a href={base + chapter.path}>{chapter.title}</a>.
              </p>
            )}
            {lines.map(line => (
              <p>{line}</p>
            ))}
            {asOf !== undefined && <p class="cluster-heard">The last response came {age(now - asOf)}.</p>}
          </li>
        ))}
      </ul>
    </section>
  );
}
