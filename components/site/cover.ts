/** What the cover shows of the book itself: the versions that it builds, and one step with its recorded output. */
import type { Manifest } from '../../runner/book/manifest.ts';
import { loadComponents } from '../../software/component.ts';
import { recordWords, type StepRecord, whereWords } from '../build/words.ts';
import { placeOf, type StepPlace } from './written-files.ts';

const COMPONENTS = { kubernetes: 'Kubernetes', etcd: 'etcd', containerd: 'containerd' };
const SAMPLE = 'control-programs';

export interface CoverFacts {
  versions: { name: string; version: string }[];
  sample?: StepPlace & { words: string; text: string; check?: string; output?: string };
}

export function coverOf({ steps, chapters }: Manifest, record: Record<string, StepRecord>): CoverFacts {
  const components = loadComponents();
  const versions = Object.entries(COMPONENTS).flatMap(([folder, name]) =>
    components.filter(component => component.name === folder).map(({ version }) => ({ name, version })),
  );
  const step = steps.find(({ id }) => id === SAMPLE);
  if (!step) return { versions };
  const recorded = record[step.id];
  return {
    versions,
    sample: {
      ...placeOf(step, chapters),
      words: `${whereWords(step)} ${recordWords(step, recorded)}`,
      text: step.text,
      check: step.check?.text,
      output: recorded?.digest === step.digest ? recorded.output : undefined,
    },
  };
}
