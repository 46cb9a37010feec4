/** The small values of a plan, each with its form and the words for what is wrong with it. */
import { parse } from 'yaml';
import { z } from 'zod';
import { formatRange, parseAddress, parseRange, parseSpan } from './addresses.ts';
import { SYSTEM_DISK } from './plan.ts';

/** A message of two halves, what and what to do; `shape.ts` takes it apart again. */
export const say = (what: string, next: string): string => `${what} → ${next}`;

/** The next action for a URL or address that may have the right form, but has a character that steps can't use. */
export function oddCharacter(text: string): string | undefined {
  if (/\[.*:.*\]/.test(text)) return "name the host, or its IPv4 address. An IPv6 address can't be used";
  const odd = text.match(/[^\w./:@+=\s-]/u)?.[0];
  return odd && `the character \`${odd}\` can't be used. Choose a name of ASCII letters, digits, and \`_.-\``;
}

const LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

export const isLabel = (text: string): boolean => LABEL.test(text);

/** Two labels or more, 253 characters at most. */
export const isDomainName = (text: string): boolean =>
  text.length <= 253 && text.includes('.') && text.split('.').every(isLabel) && !/^[\d.]+$/.test(text);

const quoted = (value: unknown): string => `\`${String(value)}\``;

/** The message for a refused value: the value, what is wrong with it, and what to do. */
const refusing = (what: string, next: string, abort = false) => ({
  error: ({ input }: { input?: unknown }) => say(`${quoted(input)} ${what}`, next),
  abort,
});

/** A text whose pattern editors read in the JSON Schema; the rules after it give the messages. */
const text = (pattern: RegExp) => z.string().meta({ pattern: pattern.source });

/** Kubernetes reads YAML by the rules of version 1.1, where `no` is false, `1e3` a number and `2026-12-18` a day. */
const isTextInYaml = (text: string): boolean =>
  // The usual name, such as `n1` or `rack-a`, needs no parser, which is slow for hundreds of machines.
  /^[a-z]+[\d-][a-z\d-]*$/.test(text) ||
  (['1.1', '1.2'] as const).every(version => {
    const value: unknown = parse(text, { version });
    return typeof value === 'string' || Number.isNaN(value); // `e5`: a text to Kubernetes, half a number to this parser
  });

const inYaml = {
  error: ({ input }: { input?: unknown }) =>
    say(
      `Kubernetes reads ${quoted(input)} as a number, a date, or yes or no`,
      'choose a name that can only be text, such as `n1` or `home`',
    ),
};

export const label = text(LABEL)
  .refine(isLabel, {
    error: ({ input }) =>
      say(
        input === '' ? 'the name is missing' : `${quoted(input)} is not a DNS label`,
        'use at most 63 lowercase letters, digits, and hyphens, with a letter or digit at both ends',
      ),
    abort: true,
  })
  .refine(isTextInYaml, inYaml);

const NAME = /^[a-z0-9-]+(\.[a-z0-9-]+)+$/;
const DOMAIN_FORM =
  'use lowercase letters, digits, and hyphens, with dots between the parts, such as `kfs.home.arpa`';
const FOUR = /^\d+(\.\d+){3}$/;

export const domainName = text(NAME)
  .refine(isDomainName, refusing('is not a full DNS name', DOMAIN_FORM, true))
  .refine(isTextInYaml, inYaml);

export const address = text(FOUR).refine(text => parseAddress(text) !== undefined, {
  error: ({ input }) =>
    say(`${quoted(input)} is not an IPv4 address`, 'write four numbers, such as `192.168.1.21`'),
});

export const range = text(/^\d+(\.\d+){3}\/\d+$/).superRefine((text, context) => {
  const parsed = parseRange(text);
  if (parsed && formatRange(parsed) === text) return;
  const next = parsed
    ? `write \`${formatRange(parsed)}\``
    : 'write the first address and the number of bits, such as `192.168.1.0/24`';
  const what = parsed
    ? `${quoted(text)} doesn't start with the first address of the range`
    : `${quoted(text)} is not an IPv4 range`;
  context.addIssue({ code: 'custom', message: say(what, next) });
});

export const span = text(/^\d+(\.\d+){3}-\d+(\.\d+){3}$/).refine(
  text => parseSpan(text) !== undefined,
  refusing(
    "isn't a first and a last address",
    'write them with a hyphen between them, such as `192.168.1.100-192.168.1.199`',
  ),
);

/** `52-54-00-AB-CD-EF`, `5254.00ab.cdef` and the like become `52:54:00:ab:cd:ef`; other text stays. */
export function normalMac(text: string): string {
  const digits = text.replace(/[:.-]/g, '').toLowerCase();
  return /^[0-9a-f]{12}$/.test(digits) ? (digits.match(/../g) ?? []).join(':') : text;
}

const FORMS =
  /^([0-9a-f]{2}(:[0-9a-f]{2}){5}|[0-9a-f]{2}(-[0-9a-f]{2}){5}|[0-9a-f]{4}(\.[0-9a-f]{4}){2}|[0-9a-f]{12})$/i;

export const mac = text(/^[0-9A-Fa-f:.-]+$/)
  .superRefine((text, context) => {
    const problem = macProblem(text);
    if (problem) context.addIssue({ code: 'custom', message: problem });
  })
  .overwrite(normalMac);

function macProblem(text: string): string | undefined {
  if (!FORMS.test(text)) {
    return say(
      text === '' ? 'the MAC address is missing' : `${quoted(text)} is not a MAC address`,
      'write six pairs of hexadecimal digits, such as `52:54:00:00:00:01`',
    );
  }
  if (Number.parseInt(normalMac(text).slice(0, 2), 16) % 2 === 1 || /^0+$/.test(text.replace(/[:.-]/g, ''))) {
    return say(
      `${quoted(text)} doesn't belong to a single network card`,
      'copy the address from `ip link` on the machine, or from its label',
    );
  }
  return undefined;
}

/** The ASCII characters that udev leaves in a name. Steps use the names without quotes, so no others are safe. */
const NOT_IN_DISK = /[^/\w#+.:=@-]/u;

export const disk = text(/^\/dev\/.+$/)
  .refine(text => !text.startsWith('/dev/') || !NOT_IN_DISK.test(text), {
    error: ({ input }) =>
      say(
        `${quoted(input)} contains the character ${quoted(NOT_IN_DISK.exec(String(input)))}, which kfs can't use in the name of a disk`,
        'use a name with only letters, digits, and `#+-.:=@_` (`ls -l /dev/disk/by-id` on the machine lists several for most disks)',
      ),
    abort: true,
  })
  // One spelling for each, so that doubles are seen.
  .refine(text => /^\/dev(\/[^/.][^/]*)+$/.test(text), {
    error: ({ input }) =>
      say(
        `${quoted(input)} is not the path of a disk`,
        String(input).startsWith('/dev/')
          ? "end the path with the disk's name, and leave out `//`, `/.`, and `/..`"
          : 'write a path below /dev, such as `/dev/sda` or `/dev/disk/by-id/…`',
      ),
  });

export const dataDisk = text(/^(\/dev\/.+|system)$/).superRefine((text, context) => {
  const message = text === SYSTEM_DISK ? undefined : disk.safeParse(text).error?.issues[0]?.message;
  if (message) context.addIssue({ code: 'custom', message });
});

/** An address or a full DNS name. */
export const host = z
  .string()
  .refine(
    text => parseAddress(text) !== undefined || isDomainName(text),
    refusing("can't be a time server", "write the server's address or full name, such as `time.example.org`"),
  );

export const version = z
  .string()
  .refine(
    text => /^\d+\.\d+\.\d+([-+.][0-9A-Za-z.+-]+)?$/.test(text),
    refusing('is not a version', 'write three numbers, without a `v`, such as `1.37.2`'),
  );

export const user = z
  .string()
  .refine(
    text => /^(?!null$)[a-z_][a-z0-9_-]{0,31}$/.test(text),
    refusing("can't be the login user", 'use a name with lowercase letters and digits, such as `core`'),
  );

/** No quotes, newlines or `%`: ssh_config can hold none of them safely in a path. */
export const file = z
  .string()
  .refine(text => !/^~[^/]+\//.test(text), {
    error: ({ input }) =>
      say(`kfs can't find the home directory in ${quoted(input)}`, 'write the full path, or begin with `~/`'),
    abort: true,
  })
  .refine(
    text => /^[^"'%\\\s$][^"%\\\n\r\0$]*$/.test(text),
    refusing("can't be used as a file name here", 'name a file without quotes, `%`, `$`, or backslashes'),
  );

const anHour = say("that isn't an hour of the day", 'write a number from 0 to 23');

export const hour = z.int().min(0, anHour).max(23, anHour);
