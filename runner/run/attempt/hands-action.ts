/**
 * What a hands step asks of a person, in a word that a power driver understands too: the first comment of the step
 * begins with it, `# cut: pull the plug …`. Without such a word only a person can do it.
 */
export const HANDS_ACTIONS = [
  'install',
  'power-on',
  'power-off',
  'cut',
  'reset',
  'unplug',
  'freeze',
  'flap',
  'switch',
  'blackout',
  'cut-others',
] as const;
export type HandsAction = (typeof HANDS_ACTIONS)[number];

export function handsAction(text: string): HandsAction | undefined {
  const word = /^#\s*([a-z-]+):/.exec(text.trimStart())?.[1];
  return HANDS_ACTIONS.find(action => action === word);
}

const NUMBERS: Record<string, number> = { two: 2, three: 3, ten: 10, sixty: 60, ninety: 90 };

/** How long the fault lasts, from the first "Count to sixty" or "Wait two minutes" in the step's comments. */
export function secondsAway(text: string): number | undefined {
  const [, counted, minutes] = /count to (\w+)|wait (\w+) minutes/i.exec(text.replace(/\n#/g, '')) ?? [];
  const number = NUMBERS[counted ?? minutes ?? ''];
  return number && (minutes ? number * 60 : number);
}
