/** Where messages go: the plan's field `alerts`. */
import { z } from 'zod';
import { hour, oddCharacter, say } from './fields.ts';

/** Steps write both values into a file for the shell, so no other characters are safe. */
const SERVER = /^(https?:\/\/[\w.-]+(:\d+)?(\/[\w.-]+)+|smtps?:\/\/[\w.-]+(:\d+)?\/?)$/;
const EMAIL = /^\w[\w.+=-]*@[\w.-]+$/;

export const ALERTS_HOUR = 8;

export const alerts = z
  .strictObject({
    server: z
      .string()
      .refine(text => SERVER.test(text), {
        // The value isn't quoted, because it may contain a login.
        error: ({ input }) =>
          say(
            'that is neither a topic of ntfy nor a mail server',
            (/[@?]/.test(String(input)) ? undefined : oddCharacter(String(input))) ??
              'write `https://HOST/TOPIC` or `smtps://HOST:465`, without a login; the chapter Alerts has a file for that',
          ),
      })
      .describe(
        'A topic of ntfy (`https://HOST/TOPIC`), or a mail server (`smtps://HOST:465` or `smtp://HOST:587`).',
      ),
    email: z
      .string()
      .refine(text => EMAIL.test(text), {
        error: ({ input }) =>
          say(
            `\`${String(input)}\` isn't an e-mail address`,
            (/[<,;]/.test(String(input)) ? undefined : oddCharacter(String(input))) ??
              'write one address without a name, such as `me@example.org`',
          ),
      })
      .optional()
      .describe('With a mail server: the address that sends and receives the messages.'),
    hour: hour.default(ALERTS_HOUR).describe('The hour of the daily message, in UTC.'),
  })
  .refine(({ server, email }) => !server.startsWith('smtp') || email !== undefined, {
    path: ['server'],
    error: say('a mail server needs an address', 'add `email: YOU@YOUR-DOMAIN` below it'),
  })
  .refine(({ server, email }) => !server.startsWith('http') || email === undefined, {
    path: ['email'],
    error: say('ntfy takes no e-mail address', 'remove `email`, or name a mail server'),
  })
  .optional()
  .describe('Notifications about failures. To do without them, write `alerts: none`.');
