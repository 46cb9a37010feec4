import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ExpressiveCode, ExpressiveCodeTheme } from '@astrojs/starlight/expressive-code';
import { selectAll } from '@astrojs/starlight/expressive-code/hast';
import { codeThemes, light } from './code-theme.ts';
import { highlight } from './highlight.ts';

const engine = new ExpressiveCode({
  shiki: false,
  plugins: [highlight],
  themes: [new ExpressiveCodeTheme(codeThemes[1] as never)],
  minSyntaxHighlightingColorContrast: 0,
});

/** The palette's name for the color of each word. */
async function colors(code: string, words: string[], language = 'sh'): Promise<(string | undefined)[]> {
  const { renderedGroupAst } = await engine.render({ code, language });
  const spans = selectAll('.code span[style]', renderedGroupAst);
  return words.map(word => {
    const span = spans.find(({ children: [text] }) => text?.type === 'text' && text.value.includes(word));
    const style = String(span?.properties.style).toLowerCase();
    return Object.entries(light).find(([, color]) => style.includes(color))?.[0];
  });
}

const write = (opening: string, body: string) => `install -D -m 0644 /dev/stdin ${opening}\n${body}\nEOF`;

test('each here-document has the colors of its own language, and the shell goes on after it', async () => {
  const code = [
    write("/bin/a <<'EOF'", '#!/usr/bin/python3\n\ndef go():\n    return 42  # why'),
    write('/etc/a.service <<EOF', "\n[Unit]\nDescription=The API's address\nExecStart=/bin/a --quiet"),
    write('/etc/a.nft <<EOF', 'add rule inet filter opened accept'),
    'ls --all > /dev/null',
  ].join('\n');
  assert.deepEqual(
    await colors(code, ['def', '42', 'why', '[Unit]', 'ExecStart', 'address', '--quiet', 'accept', '--all']),
    ['keyword', 'option', 'faint', 'keyword', 'variable', 'ink', 'option', 'keyword', 'option'],
  );
});

test("the shell's variables keep their color, and a container's command is shell again", async () => {
  const yaml =
    'apiVersion: v1\nname: web-$KFS_MACHINE\ncommand:\n  - sh\n  - -c\n  - |\n    while true; do :; done';
  assert.deepEqual(
    await colors(`kubectl apply -f - <<EOF\n${yaml}\nEOF`, ['apiVersion', 'web-', 'KFS_MACHINE', 'while']),
    ['variable', 'string', 'variable', 'keyword'],
  );
});

test('other languages are highlighted as they are', async () =>
  assert.deepEqual(await colors('const a = 1', ['const'], 'ts'), ['keyword']));
