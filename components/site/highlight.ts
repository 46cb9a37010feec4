/**
 * Syntax colors. Shell text is colored in layers: first as a whole, then each file or program inside it in its own
 * language. What the step's shell expands in a here-document keeps the shell's colors.
 */
import { hash } from 'node:crypto';
import {
  ExpressiveCodeBlock,
  type ExpressiveCodeHookContext,
  type ExpressiveCodePlugin,
  InlineStyleAnnotation,
  pluginShiki,
} from '@astrojs/starlight/expressive-code';
import { z } from 'zod';
import { embeddedIn, type Language, received, type Traced } from '../../runner/book/shell/embedded.ts';
import { containerCommandsIn } from '../../runner/book/shell/inner-programs.ts';
import { codeThemes } from './code-theme.ts';
import { grammars } from './grammars.ts';
import { rememberIn } from './remembered.ts';

/** Under the shell's usual names, Expressive Code takes `<<EOF … >` for a placeholder and hides it from Shiki. */
const SHELL = 'shell-text';

const shiki = pluginShiki({ langs: grammars, langAlias: { [SHELL]: 'shellscript' } });

export const highlight: ExpressiveCodePlugin = {
  name: 'highlight',
  hooks: {
    async performSyntaxAnalysis(context) {
      const { codeBlock } = context;
      if (codeBlock.language !== 'sh') return color(context);
      const canvas: Canvas = context.styleVariants.map(() => []);
      for (const layer of layersOf(codeBlock.code)) await paint(canvas, layer, context);
      annotate(codeBlock, canvas);
    },
  },
};

const colors = z.object({
  styles: z.array(z.looseObject({})),
  /** For each line, its ranges: the number of a style, the first column, and the end. */
  lines: z.array(z.array(z.tuple([z.number(), z.number(), z.number()]))),
});
const remember = rememberIn(process.env.KFS_SITE_COLORS, colors);
/** Shiki's version is no part of it, because installing the packages deletes the file. */
const SETTINGS = hash('sha256', JSON.stringify([codeThemes, grammars]));

/** Shiki is the slowest part of a build, so it sees each text only once. */
async function color(context: ExpressiveCodeHookContext): Promise<void> {
  const { code, language } = context.codeBlock;
  // Shiki would change the text of `ansi`, and a new block would drop a blank first line.
  if (language === 'ansi' || code.startsWith('\n')) return shiki.hooks?.performSyntaxAnalysis?.(context);
  const { styles, lines } = await remember([SETTINGS, language, code], async () => {
    const codeBlock = new ExpressiveCodeBlock({ code, language });
    await shiki.hooks?.performSyntaxAnalysis?.({ ...context, codeBlock });
    return packed(codeBlock);
  });
  for (const [at, line] of context.codeBlock.getLines().entries())
    for (const [style, columnStart, columnEnd] of lines[at] ?? [])
      line.addAnnotation(
        new InlineStyleAnnotation({ ...styles[style], inlineRange: { columnStart, columnEnd } }),
      );
}

/** A block has thousands of ranges, but few styles. */
function packed(codeBlock: ExpressiveCodeBlock): z.infer<typeof colors> {
  const numbers = new Map<string, number>();
  const lines = codeBlock.getLines().map(line =>
    line.getAnnotations().map(({ inlineRange, ...style }): [number, number, number] => {
      const key = JSON.stringify(style);
      if (!numbers.has(key)) numbers.set(key, numbers.size);
      return [numbers.get(key)!, inlineRange!.columnStart, inlineRange!.columnEnd];
    }),
  );
  return { styles: [...numbers.keys()].map(key => JSON.parse(key)), lines };
}

type Layer = Traced & { language: Language };

/** For each theme, the style of each character of the block. */
type Canvas = (InlineStyleAnnotation | undefined)[][];

const layersOf = (text: string): Layer[] => [
  { language: 'bash', text, origins: Array.from({ length: text.length }, (_, at) => at) },
  ...embeddedIn(text).map(embedded => ({ language: embedded.language, ...received(embedded, '') })),
  ...containerCommandsIn(text),
];

async function paint(canvas: Canvas, layer: Layer, context: ExpressiveCodeHookContext): Promise<void> {
  const language = layer.language === 'sh' || layer.language === 'bash' ? SHELL : layer.language;
  const codeBlock = new ExpressiveCodeBlock({ code: layer.text, language });
  await color({ ...context, codeBlock });
  let start = 0;
  for (const line of codeBlock.getLines()) {
    // A block drops blank lines at its beginning, and spaces at the end of each line.
    start = layer.text.indexOf(line.text, start);
    for (const style of line.getAnnotations()) {
      if (!(style instanceof InlineStyleAnnotation) || !style.inlineRange) continue;
      const { columnStart, columnEnd } = style.inlineRange;
      const styles = canvas[style.styleVariantIndex ?? 0] ?? [];
      for (const at of layer.origins.slice(start + columnStart, start + columnEnd)) styles[at] = style;
    }
    start += line.text.length;
  }
}

/** One annotation for each run of characters that have the same style. */
function annotate(codeBlock: ExpressiveCodeBlock, canvas: Canvas): void {
  let start = 0;
  for (const line of codeBlock.getLines()) {
    const { length } = line.text;
    for (const styles of canvas)
      for (let columnStart = 0, columnEnd = 1; columnStart < length; columnEnd++) {
        const style = styles[start + columnStart];
        if (columnEnd < length && styles[start + columnEnd] === style) continue;
        if (style)
          line.addAnnotation(
            new InlineStyleAnnotation({ ...style, inlineRange: { columnStart, columnEnd } }),
          );
        columnStart = columnEnd;
      }
    start += length + 1;
  }
}
