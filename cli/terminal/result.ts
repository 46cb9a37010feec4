/** Prints a command's result: `value` with `--json`, and otherwise `text`, if there is something to say. */
export function printResult({ json }: { json: boolean }, value: object, text = ''): void {
  const line = json ? JSON.stringify(value) : text;
  if (line) process.stdout.write(`${line}\n`);
}
