import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaNode } from 'execa';
import { COMMANDS } from './commands.ts';
import { createCli } from './create-cli.ts';
import { commandIn } from './main.ts';

test('each file registers the command of its name, and no other', async () => {
  assert.deepEqual(
    (await createCli()).commands.map(command => command.name()),
    COMMANDS.map(({ name }) => name),
  );
});

test('the command is found behind options, their values, and help', () => {
  assert.deepEqual(commandIn(['status']), ['status']);
  assert.deepEqual(commandIn(['--json', '--state', 'lint', 'plan', 'check']), ['plan']);
  assert.deepEqual(commandIn(['--state=x', 'run', 'check']), ['run']);
  assert.deepEqual(commandIn(['help', 'run']), ['run']);
  assert.deepEqual(commandIn(['--help']), []);
});

test("--help loads no command, gives each one line, and has the reader's ten on the first screen", async () => {
  const refuse = `import { registerHooks } from 'node:module';
    registerHooks({ load(url, context, next) { if (url.includes('/cli/commands/')) throw url; return next(url, context); } });`;
  const { stdout } = await execaNode(join(import.meta.dirname, 'main.ts'), ['--help'], {
    nodeOptions: ['--import', `data:text/javascript,${encodeURIComponent(refuse)}`],
  });
  for (const { summary } of COMMANDS) assert.ok(stdout.includes(`  ${summary}\n`), summary);
  const screen = stdout.split('\n').slice(0, 24).join('\n');
  for (const name of 'start run status check route lab health trace explain exercise'.split(' '))
    assert.match(screen, new RegExp(`^  ${name} `, 'm'));
});
