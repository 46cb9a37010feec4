/** A component: a folder below software/ that says what it is, which version, and how it is made. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';

/** Built from a Go module that go.mod and go.sum beside it pin. */
const go = z.strictObject({
  /** File name → import path of its main package. */
  programs: z.record(z.string(), z.string()).default({}),
  /** The module that has the component's version, if the main package is our own. */
  upstream: z.string().optional(),
  /** File name → import path of a package whose tests are made a program (`go test -c`). */
  tests: z.record(z.string(), z.string()).optional(),
  /** File name → a file of a module that go.mod pins, taken as it is. A directory becomes a tar archive. */
  files: z.record(z.string(), z.strictObject({ module: z.string(), path: z.string() })).optional(),
  /** Package variable → string, set by the linker. */
  stamps: z.record(z.string(), z.string()).default({}),
  /** The exact Go for a module that needs a newer one than `GO` in inputs.ts. */
  toolchain: z
    .string()
    .regex(/^go\d+\.\d+\.\d+$/)
    .optional(),
});

/**
 * Taken from a Debian package, whose signature apt checks. Debian rebuilds packages and drops the older build, so the
 * bytes are not pinned; which version it was is in `packages.txt` beside the files.
 */
const debian = z.strictObject({
  package: z.string(),
  /** Debian's own, `1:1.37.0-6`, and whatever it adds after a plus for a rebuild or a security fix. */
  version: z.string(),
  /** Built from the package's source, with these options of its `configure`, instead of taken as Debian built it. */
  source: z
    .strictObject({
      /** Packages with the headers that it needs; the library itself must be on the machines. */
      headers: z.array(z.string()).default([]),
      options: z.array(z.string().regex(/^\S+$/)).default([]),
    })
    .optional(),
  /** Instead of single files, the whole package with its dependencies, as the root of a container image. */
  root: z
    .strictObject({
      /** Further packages. */
      with: z.array(z.string().regex(/^[a-z0-9][a-z0-9.+-]+$/)).default([]),
      /** Patterns of paths to leave out, without a leading slash. */
      without: z.array(z.string()).default([]),
    })
    .optional(),
  /** File name → path in the package, or in its source when that is built. */
  files: z.record(z.string(), z.string().startsWith('/')).default({}),
});

const schema = z
  .strictObject({
    /** One sentence for a reader. */
    about: z.string(),
    /** Without a leading v. */
    version: z.string().regex(/^\d+\.\d+\.\d+$/),
    /** SPDX identifier. */
    licence: z.string(),
    home: z.url(),
    /** Made only when it is asked for by name: no step of the book needs it to go on. */
    optional: z.boolean().default(false),
    go: go.optional(),
    debian: debian.optional(),
  })
  .refine(value => (value.go === undefined) !== (value.debian === undefined), {
    error: 'must contain either go or debian',
  })
  .refine(({ debian }) => !debian || Boolean(debian.root) !== Object.keys(debian.files).length > 0, {
    error: 'debian must contain either files or root',
  });

export type GoRecipe = z.infer<typeof go>;
export type DebianRecipe = z.infer<typeof debian>;

export type Component = z.infer<typeof schema> & {
  name: string;
  /** Its folder: component.yaml, and for Go go.mod, go.sum, Go files. */
  folder: string;
};

/** The only file of a component with `debian.root`. */
export const ROOT_FILE = 'root.tar';

/** The programs that Go compiles for a component, sorted. */
export const programsOf = ({ go }: Component): string[] =>
  Object.keys({ ...go?.programs, ...go?.tests }).sort();

/** The files that making a component yields, sorted. */
export function filesOf(component: Component): string[] {
  const { go, debian } = component;
  if (debian?.root) return [ROOT_FILE];
  return [...programsOf(component), ...Object.keys(go?.files ?? debian?.files ?? {})].sort();
}

/** Every component, sorted by name. Throws `software-invalid` naming the file. */
export function loadComponents(root = import.meta.dirname): Component[] {
  const folders = readdirSync(root, { withFileTypes: true }).filter(entry => entry.isDirectory());
  return folders
    .map(entry => join(root, entry.name))
    .filter(folder => readdirSync(folder).includes('component.yaml'))
    .sort()
    .map(loadComponent);
}

function loadComponent(folder: string): Component {
  const file = join(folder, 'component.yaml');
  const result = schema.safeParse(parse(readFileSync(file, 'utf8')));
  if (!result.success) {
    throw new KfsError('software-invalid', `${file}: ${z.prettifyError(result.error)}`, {
      next: 'correct the file (software/component.ts describes its format)',
    });
  }
  return { ...result.data, name: folder.slice(folder.lastIndexOf('/') + 1), folder };
}
