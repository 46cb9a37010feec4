import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mdxToJs } from 'satteri';
import { compileChapter } from '../../runner/book/chapter.ts';
import { exerciseOrder } from './exercise-order.ts';
import { firstHardening, repeatedLines } from './hardening.ts';
import { stepsPlugin } from './steps-plugin.ts';

const show = (id: string, attributes = 'on="first"') => `\`\`\`sh show="${id}" ${attributes}\nid\n\`\`\`\n\n`;
const COMMON = show('a') + show('b');

/** The page as JSX, without the quotes around its texts. */
function render(source: string): string {
  const mdastPlugins = [stepsPlugin({ book: import.meta.dirname }), exerciseOrder];
  const { code } = mdxToJs(source, { mdastPlugins, jsx: true }) as { code: string };
  return code.replace(/_components\.|\{"|"\}/g, '');
}

const folds = (source: string): string[] =>
  [...render(source).matchAll(/<details class="kfs-folded"([^>]*)>\s*<summary>(.*?)<\/summary>/gs)].map(
    ([, attributes, summary]) =>
      `${summary!.replace(/<[^>]*>/g, '')}${attributes!.includes('data-by-plan') ? ' (plan)' : ''}`,
  );

test('a fold holds its prose and its step, and changes no digest', () => {
  const step = show('again', 'on="first" when="several"');
  const source = `${COMMON}<Fold title="Rejoin" when="you replace a machine">\n\nWhy.\n\n${step}</Fold>\n`;
  assert.deepEqual(folds(source), ['Rejoin Only if you replace a machine']);
  assert.match(render(source), /<\/summary>.*Why\..*data-step="again".*<\/details>/s);
  const digests = (text: string) => compileChapter(text, 'c.mdx').steps.map(({ digest }) => digest);
  assert.deepEqual(digests(source), digests(COMMON + step));
});

test('the condition follows from the steps, if they share one', () => {
  const fold = (steps: string) => folds(`${COMMON}<Fold title="T">\n\n${steps}</Fold>\n`);
  const several = show('c', 'on="first" when="several"');
  assert.deepEqual(fold(several + show('d', 'on="new etcd"')), [
    'T Only if your cluster has several machines (plan)',
  ]);
  assert.deepEqual(fold(several + show('d')), ['T']);
  assert.deepEqual(fold('```sh gate="g" on="first"\nid\n```\n\n'), ['T One step to run']);
  assert.throws(() => render('<Fold>\n\ntext\n\n</Fold>\n'), /chapter\.mdx:1: this fold has no title/);
});

test('a support fold refuses a step that needs the reader', () => {
  const fold = (attributes: string) =>
    render(
      `<Fold title="T" support>\n\n\`\`\`sh event="e" on="first" optional="lesson" ${attributes}\nid\n\`\`\`\n\n</Fold>\n`,
    );
  assert.match(fold(''), /class="kfs-support"/);
  assert.throws(() => fold('hands="1m"'), /chapter\.mdx:3: e needs the reader/);
});

test('What can go wrong is folded, unless it is the whole page', () => {
  const troubles = '## What can go wrong\n\n| a | b | c |\n|-|-|-|\n| 1 | 2 | 3 |\n| 4 | 5 | 6 |\n';
  assert.deepEqual(folds(`| a |\n|-|\n| 1 |\n\n${COMMON}${troubles}`), ['2 problems']);
  assert.deepEqual(folds(troubles), []);
});

test('a step for several machines folds by itself, except on a page about them', () => {
  const several = show('c', 'on="first" when="several"');
  assert.deepEqual(folds(COMMON + several), ['c Only if your cluster has several machines (plan)']);
  assert.deepEqual(folds(show('a') + several), []);
});

test('only the lines that repeat the first hardening block are folded', () => {
  const block = ['NoNewPrivileges=yes', ...[...'ABCDEFGHIJ'].map(name => `Protect${name}=yes`), ''].join(
    '\n',
  );
  const steps = [
    { id: 'short', text: 'NoNewPrivileges=yes\nProtectA=yes\n' },
    { id: 'first', text: `[Service]\n${block}\n[Install]\n` },
    { id: 'second', text: `[Service]\n${block.replace('B=yes', 'B=no')}\n[Install]\n` },
  ];
  assert.deepEqual(
    steps.map(step => repeatedLines(step, firstHardening(steps))),
    [[], [], [1, 2, 4, 5, 6, 7, 8, 9, 10, 11]],
  );
});

test('an exercise shows its cause after the hints', () => {
  const parts = ['cause', 'hint', 'solution'].map(name => `<details>\n\n${name}\n\n</details>`).join('\n');
  const { code } = mdxToJs(`<kfs-exercise>\n\ntask\n\n${parts}\n\n</kfs-exercise>\n`, {
    mdastPlugins: [exerciseOrder],
  }) as { code: string };
  assert.deepEqual(code.match(/task|cause|hint|solution/g), ['task', 'hint', 'cause', 'solution']);
});
