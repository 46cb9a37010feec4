export function printResult(
  { json }: { json: boolean },
  value: object,
  text: string | string[] = '',
  indent = 0,
): void {
  const lines = json ? JSON.stringify(value, null, indent) : [text].flat().join('\n');
  if (lines) process.stdout.write(lines.replace(/\n?$/, '\n'));
}
