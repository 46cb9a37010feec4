declare module 'virtual:book' {
  export const outline: import('./outline.ts').ShownOutline;
  /** Of all steps, as these pages show them. */
  export const digest: string;
  export const cover: import('./cover.ts').CoverFacts;
  export const routes: Omit<import('../../runner/book/manifest.ts').Route, 'steps'>[];
  export const troubles: import('./troubles.ts').Troubles;
  export const glossary: import('../../runner/book/glossary.ts').GlossaryTerm[];
  export const files: () => import('./written-files.ts').WrittenFiles;
  export const ports: import('./opened-ports.ts').PortRow[];
  export const loopback: () => import('./loopback.ts').LoopbackRow[];
  export const benchmark: import('../../cluster/observe/cis/controls.ts').Benchmark | undefined;
  /** Where each step is, below the book's base, by its id. */
  export const steps: Record<string, string>;
  export const repository: import('../../runner/book/repository.ts').Repository | undefined;
  /** The file of each page, below the book's folder, by its slug. */
  export const sources: Record<string, string>;
  export const downloads: import('../../runner/publish/downloads.ts').Downloads;
  export const commands: () => Promise<import('./commands.ts').CommandEntry[]>;
  export const planFields: () => import('./plan-fields.ts').PlanField[];
  export const requirements: import('../../runner/publish/release/requirements.ts').Requirement[];
  export const times: import('./times.ts').Times | undefined;
}
