/** The setting `repository` of `book.yaml`: where readers clone the book, and where they edit its pages. */

export interface Repository {
  /** The command that clones it. */
  clone: string;
  /** The directory that this command creates. */
  folder: string;
  /** With the path of a file appended, the address of its editor. */
  edit: string;
}

/** Only characters that need no quotes in a command, and no user or password, because the address is published. */
const FORM =
  /^(https:\/\/([a-z0-9.-]+)(?::\d+)?(?:\/[\w.~-]+)*?\/(\w[\w.-]*?))(?:\.git)?\/?(?:#(\w[\w./-]*))?$/i;

/**
 * What a browser's address bar shows inside a repository. It can't be converted: in `tree/a/b`, the branch is `a` or `a/b`.
 * Only GitLab has groups within groups, and it marks its pages with `/-/`.
 */
const PAGE =
  /^https:\/\/(?:(?:www\.)?(?:github\.com|codeberg\.org)(?:(?:\/[^/#]+){2}\/[^#]|\/[^/#]+\/?(?:#|$))|[^/]+(?:\/[^/#]+){2,}\/(?:-|tree|blob|commit|src\/(?:branch|tag|commit))\/[^#])|#readme(?:-ov-file)?$/i;

/** `https://HOST/OWNER/NAME`, followed by `#BRANCH` unless the branch is `main`. Undefined for anything else. */
export function repositoryOf(setting: unknown): Repository | undefined {
  const [, url, host = '', folder, branch] = FORM.exec(String(setting)) ?? [];
  if (!url || !folder || PAGE.test(String(setting))) return undefined;
  return {
    clone: `git clone ${branch ? `--branch ${branch} ` : ''}${url}.git`,
    folder,
    edit: `${url}/${editorOf(host)}/${branch ?? 'main'}/`,
  };
}

function editorOf(host: string): string {
  if (/gitlab/.test(host)) return '-/edit';
  return /codeberg|forgejo|gitea/.test(host) ? '_edit' : 'edit';
}
