/** The same questions put to Go's verifier, which is the one that etcd and Kubernetes use. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Certificate } from './entry.ts';
import { AUTHORITIES, emptyState, forged, fullState, LEAVES } from './testing/lab.ts';

const go =
  ['/usr/local/go/bin/go', '/usr/lib/go/bin/go'].find(existsSync) ??
  (spawnSync('go', ['version']).status === 0 ? 'go' : undefined);

/** Reads questions, one JSON object a line, and answers each with one line: `ok` or the error. */
const PROGRAM = `package main

import ("bufio"; "crypto/x509"; "encoding/json"; "encoding/pem"; "fmt"; "os")

type question struct { Leaf, Root, Between, Name, Usage string }

func read(file string) *x509.Certificate {
	text, err := os.ReadFile(file)
	if err != nil { panic(err) }
	block, _ := pem.Decode(text)
	certificate, err := x509.ParseCertificate(block.Bytes)
	if err != nil { panic(err) }
	return certificate
}

func main() {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var q question
		if err := json.Unmarshal(lines.Bytes(), &q); err != nil { panic(err) }
		options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), DNSName: q.Name}
		options.Roots.AddCert(read(q.Root))
		if q.Between != "" { options.Intermediates.AddCert(read(q.Between)) }
		options.KeyUsages = []x509.ExtKeyUsage{map[string]x509.ExtKeyUsage{"server": x509.ExtKeyUsageServerAuth, "client": x509.ExtKeyUsageClientAuth}[q.Usage]}
		if _, err := read(q.Leaf).Verify(options); err != nil { fmt.Println(err) } else { fmt.Println("ok") }
	}
}
`;

import type { Usage } from './entry.ts';

interface Question {
  Leaf: string;
  Root: string;
  Between?: string;
  Name?: string;
  Usage: Usage;
}

const OK = /^ok$/;

function ask(questions: Question[]): string[] {
  const folder = emptyState().root;
  writeFileSync(join(folder, 'main.go'), PROGRAM);
  writeFileSync(join(folder, 'go.mod'), 'module ask\n\ngo 1.20\n');
  const input = questions.map(question => `${JSON.stringify(question)}\n`).join('');
  const env = { ...process.env, GOTOOLCHAIN: 'local', GOFLAGS: '-mod=mod', GOPROXY: 'off' };
  return execFileSync(go!, ['run', '.'], { cwd: folder, input, env, encoding: 'utf8' }).trim().split('\n');
}

test('Go accepts and refuses the same certificates as OpenSSL', {
  skip: go ? false : 'there is no Go on this host',
}, () => {
  const { pki } = fullState();
  const at = (file: string) => join(pki, `${file}.crt`);
  const cases: [Question, RegExp][] = [];
  const expect = (answer: RegExp, Leaf: string, root: string, Usage: Usage, more: Partial<Question> = {}) =>
    cases.push([{ Leaf, Root: at(root), Usage, ...more }, answer]);
  for (const { file, issuer, usages, names, addresses } of LEAVES) {
    for (const Name of [...names, ...addresses]) expect(OK, at(file), issuer, 'server', { Name });
    for (const usage of ['server', 'client'] as const)
      expect(usages.includes(usage) ? OK : /incompatible key usage/, at(file), issuer, usage);
    for (const other of AUTHORITIES.filter(other => other !== issuer))
      expect(/unknown authority/, at(file), other, usages[0]!);
    expect(OK, at(file), 'root/ca', usages[0]!, { Between: at(issuer) });
  }
  const api = at('machines/n1/kubernetes/apiserver');
  expect(OK, api, 'kubernetes/anchor', 'server', { Name: 'kubernetes.default.svc' });
  expect(/is valid for .*, not n2\.kfs\.internal/, api, 'kubernetes/ca', 'server', {
    Name: 'n2.kfs.internal',
  });
  for (const [answer, name, change] of [
    [/not permitted/, 'bank', { issuer: 'services/ca', names: ['bank.example'], addresses: [] }],
    [/not permitted/, 'far', { issuer: 'services/ca', names: [], addresses: ['192.0.2.1'] }],
    [/incompatible key usage/, 'proxy', { issuer: 'front-proxy/ca', names: ['api.kfs.internal'] }],
  ] as [RegExp, string, Certificate][])
    expect(answer, forged(pki, name, { ...change, usages: ['server'] }), 'root/ca', 'server', {
      Between: at(change.issuer),
    });
  // A kubelet asks for a certificate in its bare node name: whoever trusts the Kubernetes CA itself accepts it.
  const node = forged(pki, 'node', { issuer: 'kubernetes/ca', names: ['n7'], usages: ['server'] });
  expect(OK, node, 'kubernetes/ca', 'server', { Name: 'n7' });

  const answers = ask(cases.map(([question]) => question));
  assert.equal(answers.length, cases.length);
  for (const [index, [question, expected]] of cases.entries())
    assert.match(answers[index]!, expected, JSON.stringify(question));
});
