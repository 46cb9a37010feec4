/** Gives each file its verdict, its origin, and as much of its contents as is known to be public. */
import { decoded } from './certificate.ts';
import { type Claim, expectedIn, isBelow, isDecisive, standingClaims } from './claims.ts';
import type { Expected } from './expected.ts';
import type { SeenFile } from './inventory.ts';
import type { FileItem } from './model/model.ts';
import { ROOTS, type Scene } from './scene.ts';

type Judgment = Omit<FileItem, 'kind' | 'name'>;

const MOST_SHOWN = 64 * 1024;

export function judgeFile(file: SeenFile, scene: Scene): FileItem {
  const judgment = file.untouched
    ? asInImage(file, scene)
    : (asClaimed(file, scene) ?? unclaimed(file, scene));
  const isFile = file.type === 'file';
  const isShown = judgment.text !== undefined || judgment.certificate !== undefined;
  const isPrivate = isFile && !isShown && !/[4-7]$/.test(file.mode);
  const withheld = judgment.withheld ?? (file.binary ? 'binary' : isPrivate ? 'secret' : 'unknown');
  // The size of a password's file is the password's length.
  const isSecret = withheld === 'secret' && judgment.verdict !== 'foreign';
  const isLarge = file.size >= 4096 && (file.binary || file.size >= 2 ** 20);
  return {
    kind: 'file',
    name: file.path,
    ...judgment,
    ...(file.type !== 'link' && { rights: `${file.mode} ${file.owner}` }),
    ...(isFile && (isShown || !isSecret) && { size: file.size }),
    ...(!file.untouched && { modified: isoDate(file.modified) }),
    ...(file.target !== undefined && { target: file.target }),
    ...(isLarge && !isSecret && file.sha256 && { sha256: file.sha256 }),
    ...(isFile && !isShown && { withheld }),
  };
}

/** `touch` can set a time that no Date can hold. */
const isoDate = (seconds: number): string =>
  new Date(seconds * 1000).toJSON()?.replace('.000', '') ?? 'unknown';

function asInImage(file: SeenFile, { claims, origins }: Scene): Judgment {
  const isOwn = claims.files.get(file.path)?.some(({ by }) => by === 'image');
  return {
    verdict: 'image',
    origin: file.package && !isOwn ? origins.package(file.package) : origins.image(),
    ...(file.text !== undefined && { text: file.text }),
    ...(file.text === undefined && !file.binary && file.size > 16 * 1024 && { withheld: 'large' }),
  };
}

function asClaimed(file: SeenFile, scene: Scene): Judgment | undefined {
  const claims = standingClaims(scene.claims.files.get(file.path));
  const matching = claims.filter(claim => matches(file, claim));
  if (matching[0]) return unchanged(file, matching, claims, scene);
  // A step that hasn't run excuses nothing where another has.
  const ran = claims.filter(({ order }) => order !== undefined);
  const deciding = ran.some(({ by }) => by === 'step') || claims.length === ran.length ? ran : claims;
  const [likeliest] = deciding;
  if (!likeliest) return undefined;
  const from = (claim: Claim) => ({ origin: scene.origins.author(claim), ...secrecyOf(claim) });
  if (file.type !== 'file' || (typeof likeliest.contents === 'object' && 'target' in likeliest.contents))
    return { verdict: 'replaced', ...from(likeliest) };
  if (file.unreadable) return { verdict: 'unreadable', ...from(likeliest) };
  const open = deciding.find(claim => !expectedIn(claim) || expectedIn(claim)?.mayBeNewer);
  if (open) {
    const verdict =
      open.contents === 'computed' ? 'computed' : open.contents === 'lost' ? 'no-source' : 'newer-source';
    return { verdict, ...from(open), ...otherRights(file, deciding, scene) };
  }
  const text = comparedText(claims);
  const haveRun = deciding.every(({ step }) => ran.some(claim => claim.step === step));
  return {
    verdict: haveRun ? 'edited' : 'unrecorded',
    ...from(likeliest),
    ...(file.edits && text !== undefined && { text, edits: file.edits }),
  };
}

/** The text of which the machine says which lines differ. */
export function comparedText(claims: Claim[]): string | undefined {
  const text = claims[0] && expectedIn(claims[0])?.text;
  return text?.startsWith('-----BEGIN') || (text?.length ?? 0) > MOST_SHOWN ? undefined : text;
}

const matches = (file: SeenFile, { contents }: Claim): boolean =>
  typeof contents === 'object' &&
  ('target' in contents ? contents.target === file.target : contents.sha256 === file.sha256);

const secrecyOf = (claim: Claim): Pick<Judgment, 'withheld'> =>
  expectedIn(claim)?.isPublic === false ? { withheld: 'secret' } : {};

function unchanged(file: SeenFile, matching: Claim[], claims: Claim[], scene: Scene): Judgment {
  const claim = matching[0]!;
  const isCurrent = matching.some(({ isToday }) => isToday);
  const expected = expectedIn(claim);
  return {
    verdict: isCurrent ? 'same' : claims.some(({ isToday }) => isToday) ? 'older' : 'former',
    origin: scene.origins.author(claim),
    ...(expected && contentsOf(expected, file)),
    ...otherRights(file, matching, scene),
  };
}

function contentsOf({ isPublic, text }: Expected, file: SeenFile): Partial<Judgment> {
  if (!isPublic) return { withheld: 'secret' };
  if (text === undefined || text.length > MOST_SHOWN) return { withheld: file.binary ? 'binary' : 'large' };
  const certificate = decoded(text);
  return certificate ? { certificate } : { text };
}

function otherRights(file: SeenFile, claims: Claim[], scene: Scene): Partial<Judgment> {
  const fits = ({ mode = file.mode, owner = file.owner }: Claim) =>
    mode === file.mode && owner === file.owner;
  if (claims.some(fits) || isBelow(file.path, scene.claims.chmodded)) return {};
  return { verdict: 'rights', expectedRights: [claims[0]?.mode, claims[0]?.owner].join(' ').trim() };
}

function unclaimed(file: SeenFile, { notes, fits, origins, inventory }: Scene): Judgment {
  const note = notes.created.find(
    ({ path, target }) =>
      fits(path, file.path) && (target ? fits(target, file.target ?? '') : file.type === 'file'),
  );
  if (note) return { verdict: 'created', origin: origins.daemon(note), purpose: note.is };
  if (!isBelow(file.path, [...ROOTS, '/usr'])) return { verdict: 'outside' };
  if (file.type === 'directory') return { verdict: isBelow(file.path, ROOTS) ? 'directory' : 'outside' };
  if (!file.package) return { verdict: 'foreign' };
  const origin = origins.package(file.package);
  if (!inventory.packages[file.package]?.inImage) return { verdict: 'installed', origin };
  if (file.asPackaged === undefined) return { verdict: file.unreadable ? 'unreadable' : 'foreign', origin };
  return { verdict: file.asPackaged ? 'image' : 'edited', origin };
}

/** Files that the journal proves a step has written, that today's book still writes, and that are gone. */
export function missingFiles({ claims, inventory, origins }: Scene): FileItem[] {
  const seen = new Set(inventory.files.map(({ path }) => path));
  const unlisted = inventory.files.filter(({ type }) => type !== 'file').map(({ path }) => path);
  return [...claims.files].flatMap(([name, all]): FileItem[] => {
    if (
      seen.has(name) ||
      !isBelow(name, ROOTS.slice(0, 3)) ||
      isBelow(name, [...claims.removed, ...unlisted])
    )
      return [];
    const written = standingClaims(all).find(claim => isDecisive(claim) && !expectedIn(claim)?.mayBeNewer);
    if (!written || !all.some(({ isToday }) => isToday)) return [];
    return [{ kind: 'file', name, verdict: 'missing', origin: origins.author(written) }];
  });
}
