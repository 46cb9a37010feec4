import { InvalidArgumentError } from 'commander';

export const whole =
  (from: number, to: number) =>
  (text: string): number => {
    const value = Number(text);
    if (/^[-+]?\d+$/.test(text.trim()) && value >= from && value <= to) return value;
    throw new InvalidArgumentError(`Write a whole number from ${from} to ${to}.`);
  };

/** 0 is any free port. */
export const portNumber = whole(0, 65535);

/** An unset shell variable would otherwise mean the current directory, or every network of this computer. */
export function notEmpty(text: string): string {
  if (text.trim() !== '') return text;
  throw new InvalidArgumentError("It can't be empty.");
}

export const repeatable = (value: string, before: string[] = []): string[] => [...before, value];
