/** Names like one that was mistyped: for "did you mean …?" wherever a name is looked up. */

/** The nearest first, at most five: a few letters apart, or one a part of the other. */
export function namesNear(typed: string, names: string[]): string[] {
  const word = typed.toLowerCase();
  const scored = [...new Set(names)].filter(Boolean).flatMap(name => {
    const apart = distance(word, name.toLowerCase());
    if (apart <= Math.max(1, Math.floor(name.length / 3))) return [{ name, score: apart }];
    const isPart = name.includes(word) || word.includes(name);
    return word && isPart ? [{ name, score: 100 + apart }] : [];
  });
  return scored
    .sort((one, other) => one.score - other.score)
    .slice(0, 5)
    .map(({ name }) => name);
}

/** Number of letters to change, add or take away. */
function distance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, index) => index);
  for (const [i, letter] of [...one].entries()) {
    const next = [i + 1];
    for (const [j, against] of [...other].entries()) {
      next.push(
        Math.min((row[j] ?? 0) + (letter === against ? 0 : 1), (row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1),
      );
    }
    row = next;
  }
  return row.at(-1) ?? 0;
}
