/** TextMate grammars for the files that steps write and that Shiki has no fitting grammar for. */

const COMMENT = { name: 'comment.line', match: '(?:^|\\s)#.*$' };
const STRING = { name: 'string.quoted', match: '"[^"]*"' };
const NUMBER = { name: 'constant.numeric', match: '(?<![\\w./-])\\d[\\d./]*[a-zA-Z%]{0,3}(?![\\w./-])' };

const grammar = (name: string, patterns: { name: string; match: string }[]) => ({
  name,
  scopeName: `source.${name}`,
  patterns,
  repository: {},
});

export const grammars = [
  // Shiki's `ini` takes the apostrophe in a unit's description for a quote, and its `systemd` doesn't color options.
  grammar('settings', [
    COMMENT,
    STRING,
    { name: 'keyword.section', match: '^\\[[^\\]]+\\]$' },
    { name: 'constant.other.option', match: '(?<=\\s)--[a-z][\\w-]*' },
    { name: 'entity.name.tag', match: '^\\s*[A-Za-z_][\\w. -]*?(?=\\s*=)|^\\s*[a-z_][\\w.-]*(?=\\s|$)' },
    NUMBER,
  ]),
  grammar('nftables', [
    COMMENT,
    STRING,
    {
      name: 'keyword.control',
      match:
        '(?<![\\w-])(?:add|insert|flush|delete|destroy|table|chain|rule|set|element|accept|drop|reject|jump|return|masquerade)(?![\\w-])',
    },
    { name: 'variable.other', match: '@\\w+' },
    NUMBER,
  ]),
];
