# PostgreSQL under pgbench, and SQLite in WAL mode. /cgi-bin/commit?N stores N in each, and names those that acknowledge it.
apiVersion: v1
kind: ConfigMap
metadata: { name: scripts }
data:
  commit: |
    #!/bin/sh
    printf 'Content-Type: text/plain\r\n\r\n'
    n=$((QUERY_STRING))
    psql --quiet --command="insert into commits values ($n)" && echo "postgres $n"
    sqlite3 -bail /sqlite/db '.timeout 2000' 'pragma synchronous = full' "insert into commits values ($n)" &&
      echo "sqlite $n"
  clients: |
    until pg_isready; do sleep 1; done
    if ! psql --command='select from commits limit 0'; then
      pgbench --initialize
      sqlite3 /sqlite/db 'pragma journal_mode = wal' 'create table commits (n)' 'create table load (text)'
      psql --command='create table commits (n bigint primary key)'
    fi
    pgbench --no-vacuum --client=2 --rate=5 --time=86400 &
    # While this connection is open, the commits stay in the log.
    while sleep 1; do echo 'insert into load values (randomblob(2000));'; done |
      sqlite3 -cmd '.timeout 2000' /sqlite/db &
    exec /busybox httpd -f -p 8080 -h /site
---
apiVersion: v1
kind: Service
metadata: { name: databases }
spec:
  type: NodePort
  selector: { app: databases }
  ports: [{ port: 8080, nodePort: 30090 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: databases }
spec:
  selector:
    matchLabels: { app: databases }
  template:
    metadata:
      labels: { app: databases }
    spec:
      terminationGracePeriodSeconds: 5
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }
      containers:
        - name: clients
          image: REGISTRY/databases:1.0.0
          command: [sh, -e, /site/cgi-bin/clients]
          env: &env
            - { name: PATH, value: "/usr/lib/postgresql/17/bin:/usr/bin" }
            - { name: PGHOST, value: 127.0.0.1 }
            - { name: PGDATABASE, value: postgres }
            - { name: PGDATA, value: /postgres/data }
          volumeMounts:
            - { name: scripts, mountPath: /site/cgi-bin }
            - { name: sqlite, mountPath: /sqlite }
        - name: postgres
          image: REGISTRY/databases:1.0.0
          command: [sh, -ec, 'test -e "$PGDATA" || initdb --data-checksums; exec postgres -k ""']
          env: *env
          volumeMounts: [{ name: postgres, mountPath: /postgres }]
      volumes: [{ name: scripts, configMap: { name: scripts, defaultMode: 0755 } }]
  volumeClaimTemplates:
    - metadata: { name: postgres }
      spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: 1Gi } } }
    - metadata: { name: sqlite }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 256Mi } } }
