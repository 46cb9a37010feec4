import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from './load.ts';
import { ONE } from './testing/plans.ts';
import { planWarnings } from './warnings.ts';

const mail = (server: string) => `alerts: { server: "${server}", email: me@example.org }`;

const git = (url: string) => `applications: { door: 192.0.2.200, addresses: 192.0.2.201-192.0.2.209 }
gitops:
  { repository: "${url}", namespaces: [feeds],
    hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g }`;

for (const [line, expected] of [
  ['backup: { target: "sftp:me@nas:2222/srv/restic" }', /^15 .*`sftp:\/\/me@nas:2222\/\/srv\/restic`$/],
  ['backup: { target: "sftp://me@nas:2222//srv" }', /^$/],
  ['backup: { target: "sftp:me@nas:2nd/restic" }', /^$/],
  [mail('smtps://mail:587'), /STARTTLS.*`smtp:\/\/mail:587`/],
  [mail('smtp://mail:465/'), /`smtps:\/\/mail:465`/],
  [mail('smtp://mail:587'), /^$/],
  [mail('smtp://nas.local:587'), /resolve nas\.local/],
  ['backup: { target: "sftp:me@nas.local:/srv" }', /resolve nas\.local/],
  ['backup: { target: "rest:https://nas.local:8000/home" }', /resolve nas\.local/],
  [git('ssh://git@nas.local/srv/apps.git'), /resolve nas\.local/],
  [git('ssh://git@nas/~/apps.git'), /whole path/],
  [git('ssh://git@nas.local.example.org/~me/.local/apps.git'), /^$/],
  ['versions: { kubernetes: 1.37.2 }', /versions\.kubernetes has no effect.*`format: 2`/],
  ['format: 2\nversions: { kubernetes: 1.37.2 }', /^$/],
  ['versions: { kubernetes: 1.36.8 }', /^$/],
] as const)
  test(`the warnings for ${line}`, () => {
    const text = `${ONE}${line}\n`;
    const warnings = planWarnings(parsePlan(text, 'plan').plan!, text, 'plan');
    assert.match(
      warnings.map(({ place, what, next }) => `${place.line} ${what} ${next}`).join('\n'),
      expected,
    );
  });
