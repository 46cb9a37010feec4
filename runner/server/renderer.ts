/** A build of the site that is still running, as the server sees it. Everything but `close` rejects once it has ended. */

export interface RenderedPage {
  type: string;
  body: string;
}

export interface Renderer {
  /** The folder with the scripts, styles, and public files. It doesn't change. */
  assets: string;
  /** Undefined if the book has no such page. Rejects with the file and line of an error. */
  page(path: string): Promise<RenderedPage | undefined>;
  /** Takes the new text of these files. False if that needs a new renderer. */
  update(edited: string[]): Promise<boolean>;
  /** Resolves with a folder that has the whole site. It stays as it is until the next call. */
  write(): Promise<string>;
  /** Ends the process, and removes its folders. */
  close(): Promise<void>;
}
