/** Compares the commits that a writer saw acknowledged with the rows of a database. Pure. */

export interface Commit {
  id: string;
  /** Seconds since 1970. */
  time: number;
}

/** From the start of a backup to its last snapshot. A restore of that backup may lack these commits. */
export interface Span {
  from: number;
  to: number;
}

/** The oldest comes first. A power cut can tear a line, which then proves nothing. */
export const parseCommits = (text: string): Commit[] =>
  [...text.matchAll(/^([0-9a-f-]{36})\|(\d{10}\.\d{6})$/gm)]
    .map(([, id, time]) => ({ id: id!, time: Number(time) }))
    .sort((a, b) => a.time - b.time);

export function lostCommits(acknowledged: Commit[], rows: string[], excused?: Span): Commit[] {
  const kept = new Set(rows);
  const isExcused = ({ time }: Commit) => excused && time >= excused.from && time <= excused.to;
  return acknowledged.filter(commit => !kept.has(commit.id) && !isExcused(commit));
}

/** Each wait of more than five seconds, as `HH:MM:SS N s`. */
export const pausesOf = (commits: Commit[]): string[] =>
  commits.slice(1).flatMap(({ time }, index) => {
    const from = commits[index]!.time;
    return time - from > 5
      ? [`${new Date(from * 1000).toISOString().slice(11, 19)} ${Math.round(time - from)} s`]
      : [];
  });

/** In seconds. The oldest commit comes first. */
export const longestPause = (commits: Commit[]): number =>
  Math.max(0, ...commits.slice(1).map(({ time }, index) => time - commits[index]!.time));
