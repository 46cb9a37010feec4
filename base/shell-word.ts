/** Writes text as one word for a shell. */

/** In single quotes nothing has a meaning, but for the quote itself: bash, dash and zsh agree on that. */
export const shellQuote = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

/** For a command that a person copies: quoted only where it needs to be, so that it reads well. */
export const shellWord = (text: string): string => (/^[\w./@+-]+$/.test(text) ? text : shellQuote(text));
