/** What editors and browsers do to a text on its way into a file, said where it is: none of it can be seen. */

export interface Unseen {
  offset: number;
  what: string;
  next: string;
}

/** Looks like a blank, or like nothing, and is neither to YAML. */
const ODD = /[\u00a0\u1680\u2000-\u200b\u2028\u2029\u202f\u205f\u2060\u3000\ufeff]/;

const AS_UTF8 = 'save it as UTF-8 in your editor';

/** The file's coding: what was read as UTF-8 and is not. Comments may hold what they like. */
export function wrongCoding(text: string): Unseen | undefined {
  if (text.includes('\0'))
    return {
      offset: 0,
      what: 'the file is saved as UTF-16',
      next: `${AS_UTF8}, or convert it: iconv -f UTF-16 -t UTF-8`,
    };
  const offset = find(text, /\ufffd/);
  if (offset === undefined) return undefined;
  const next = `${AS_UTF8}, or convert it: iconv -f WINDOWS-1252 -t UTF-8`;
  return { offset, what: "this character isn't in UTF-8", next };
}

/** Mistakes in the whole file, for which the YAML parser names only a consequence. */
export function wrongFraming(text: string): Unseen | undefined {
  const fence = text.search(/^```/m);
  if (fence >= 0)
    return {
      offset: fence,
      what: 'this line is Markdown, probably copied with the plan',
      next: 'delete the lines that begin with ```',
    };
  if (!text.includes('\r') || text.includes('\n')) return undefined;
  const next = 'save the file with Unix line endings (LF) in your editor';
  return { offset: text.indexOf('\r'), what: 'the lines end with a carriage return (CR) alone', next };
}

/** The first blank that is none. Asked only when something is wrong: it does no harm within a value. */
export function oddBlank(text: string): Unseen | undefined {
  const offset = find(text, ODD);
  if (offset === undefined) return undefined;
  const code = text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0');
  const what = `this space is a special character (U+${code}) that YAML doesn't accept, probably copied from a web page`;
  return { offset, what, next: 'delete it, and type a space' };
}

/** In the text without its comments, and without the mark at its beginning. */
function find(text: string, pattern: RegExp): number | undefined {
  const bare = text.replace(/^\ufeff/, ' ').replace(/(^|\s)#.*/g, comment => ' '.repeat(comment.length));
  const at = bare.search(pattern);
  return at < 0 ? undefined : at;
}
