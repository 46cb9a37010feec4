/** A second domain for the web sites, with a certificate from a public CA: the plan's field `applications.public`. */

import { z } from 'zod';
import { link, patient } from '../observe/health/alert-kind.ts';
import { type Feature, multicastName, variable } from '../plan/feature.ts';
import { domainName, say } from '../plan/fields.ts';
import type { Rule } from '../plan/rule.ts';
import { publicSiteNames } from '../plan/sites.ts';

export const LETS_ENCRYPT = 'https://acme-v02.api.letsencrypt.org/directory';

/** Steps write these values into scripts and manifests, so no other characters are safe. */
const PROVIDER = /^[a-z][a-z0-9-]{1,19}$/;
const SERVER = /^https:\/\/[\w.-]+(:\d+)?(\/[\w.-]+)*\/?$/;

/** These two of lego's providers wait for a person, or run a program that the image lacks. */
const NOT_IN_A_POD = ['manual', 'exec'];

const domain = z.string().superRefine((text, context) => {
  const bare = text.replace(/^(https?:\/\/)?(\*\.)?|[./]+$/g, '');
  const message =
    bare !== text && domainName.safeParse(bare).success
      ? say(`\`${text}\` is more than a domain`, `write \`${bare}\``)
      : domainName.safeParse(text).error?.issues[0]?.message.replace('kfs.home.arpa', 'home.example.org');
  if (message) context.addIssue({ code: 'custom', message });
});

/** No message quotes the provider or the server, because either may be a pasted token. */
export const publicDomain = z
  .strictObject({
    domain: domain.describe('A domain that you own, or better a subdomain of it: `home.example.org`.'),
    provider: z
      .string()
      .refine(text => PROVIDER.test(text), {
        error: say(
          "that isn't lego's code for a DNS provider",
          'write the code in lowercase, such as `cloudflare` or `desec`. The credentials go into `pki/acme/credentials`',
        ),
      })
      .refine(text => !NOT_IN_A_POD.includes(text), {
        error: say("this provider can't renew a certificate in the cluster", 'name one that has an API'),
      })
      .describe(
        "lego's code for the provider of the domain's DNS, such as `cloudflare`, `desec`, or `route53`.",
      ),
    server: z
      .string()
      .refine(text => SERVER.test(text), {
        error: say(
          "that isn't the URL of an ACME directory",
          "write `https://HOST/PATH`, or remove the line to use Let's Encrypt",
        ),
      })
      .default(LETS_ENCRYPT)
      .describe("The URL of the CA's ACME directory."),
  })
  .optional()
  .describe('A second name for each site, with a publicly trusted wildcard certificate.');

/** Reserved names, and those that routers use at home. */
const PRIVATE = /\.(arpa|corp|example|home|internal|invalid|lan|local|localdomain|localhost|test)$/;

/** From the book's text. */
const EXAMPLES = /(^|\.)example\.(com|net|org)$/;

const publicDomainRule: Rule = ({ applications, domain: own }) => {
  const { domain, server = LETS_ENCRYPT } = applications?.public ?? {};
  if (!domain) return [];
  const path = ['applications', 'public', 'domain'];
  if (`.${domain}`.endsWith(`.${own}`)) {
    const what = `${domain} is within the cluster's domain, whose names only your own CA may certify`;
    return [{ path, what, next: `choose a name outside ${own}` }];
  }
  if (!server.includes('.letsencrypt.org/') || !(PRIVATE.test(domain) || EXAMPLES.test(domain))) return [];
  return [{ path, what: `no public CA certifies ${domain}`, next: 'name a domain that you have registered' }];
};

export const publicCertificatesFeature: Feature = {
  field: 'applications.public',
  advice: {
    cluster: 'a cluster with a public domain',
    next: 'add `applications.public` to the plan, or run `kfs lab acme`',
    lines: 'applications:\n  public: { domain: home.example.org, provider: cloudflare }\n',
  },
  need: () => ({ oneNode: 64 }),
  rules: [publicDomainRule],
  warnings: [plan => multicastName(plan.applications?.public?.server, 'applications', 'public', 'server')],
  variables: [
    variable(
      'KFS_PUBLIC_DOMAIN',
      "the domain of the sites' second names; empty without one",
      plan => plan.applications?.public?.domain ?? '',
      'sites',
    ),
    variable('KFS_PUBLIC_SITES', 'those names, a list', plan => publicSiteNames(plan).join(' '), 'sites'),
    variable(
      'KFS_ACME_PROVIDER',
      "lego's code for the provider of that domain's DNS",
      plan => plan.applications?.public?.provider ?? '',
    ),
    variable(
      'KFS_ACME_SERVER',
      "the URL of the public CA's ACME directory",
      plan => plan.applications?.public?.server ?? '',
    ),
  ],
  namespaces: [{ names: /^acme-system$/, owner: 'the cluster', permits: [] }],
  alerts: {
    acme: patient(
      "The sites' public certificate is missing, or its renewal is overdue. Their private names still work.",
      'kubectl logs --namespace=acme-system --selector=app=lego',
      link("Let's Encrypt certificates", 'living-with-it/public-certificates'),
    ),
  },
};
