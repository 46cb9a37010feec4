import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultsInWords, parseFaults } from './faults.ts';

/** As govulncheck 1.11.0 printed it of kubectl, without the fields that nobody reads here. */
const PRINTED = `{
  "config": {
    "scan_mode": "binary"
  }
}
{
  "osv": {
    "id": "GO-2026-6603",
    "summary": "HTTP/2 server memory exhaustion due to Trailer headers in net/http"
  }
}
{
  "osv": {
    "id": "GO-2026-6441",
    "summary": "Bypass of xDS RBAC HTTP filter header matching in google.golang.org/grpc"
  }
}
{
  "finding": {
    "osv": "GO-2026-6441",
    "fixed_version": "v1.83.1",
    "trace": [
      {
        "module": "google.golang.org/grpc",
        "version": "v1.82.1"
      }
    ]
  }
}
{
  "finding": {
    "osv": "GO-2026-6603",
    "fixed_version": "v0.60.0",
    "trace": [
      {
        "module": "golang.org/x/net",
        "version": "v0.57.0",
        "package": "golang.org/x/net/http2",
        "function": "ConfigureServer"
      }
    ]
  }
}
`;

const HTTP2 = {
  id: 'GO-2026-6603',
  summary: 'HTTP/2 server memory exhaustion due to Trailer headers in net/http',
  module: 'golang.org/x/net',
  version: '0.57.0',
  mended: '0.60.0',
};

test('a fault counts when its function is in the program, and not when only its module is', () => {
  assert.deepEqual(parseFaults(PRINTED), [HTTP2]);
});

test('what is said names what is faulty, in which version it is mended, and whose data these are', () => {
  const said = faultsInWords({
    data: '2026-11-05',
    components: [
      { name: 'kubernetes', version: '1.37.3', faults: [{ ...HTTP2, programs: ['kubectl'] }] },
      { name: 'crane', version: '0.22.1', faults: [] },
    ],
  });
  assert.match(said, /^kubernetes 1\.37\.3 has code with 1 known vulnerability:$/m);
  assert.match(said, /^ {2}GO-2026-6603 {2}golang\.org\/x\/net 0\.57\.0, fixed in 0\.60\.0$/m);
  assert.match(said, /^no known vulnerabilities: crane$/m);
  assert.match(said, /Go vulnerability database.*2026-11-05.*CC BY 4\.0/);
});
