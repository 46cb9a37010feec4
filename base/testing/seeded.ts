export function seeded(seed: number) {
  const random = () => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed / 2_147_483_647;
  };
  const below = (limit: number) => Math.floor(random() * limit);
  return { random, below, oneOf: <T>(...choices: T[]): T => choices[below(choices.length)]! };
}
