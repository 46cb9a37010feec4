# The CIS Kubernetes Benchmark, control by control: which step of the book meets it, and a command that shows it.
# The appendix "The CIS benchmark" is made of this file, and `kfs cis` runs its commands against a cluster.
#
# The numbers are the benchmark's; the words are ours. A command is run like a check: `bash -euo pipefail`, with the
# plan's variables and the functions below, on every machine of the role `on`. It succeeds when what it shows is so.
#   instead     how the intent is met where the benchmark's own wording does not fit this cluster
#   exception   the control is not met, for this reason; the command then shows what is there in its place
benchmark:
  version: 2.0.1
  covers: Kubernetes 1.34 and 1.35, the latest that any edition of it covers
  source:
    what: the folder `cfg/cis-2.0` of kube-bench, the benchmark's usual checking program
    url: https://github.com/aquasecurity/kube-bench/tree/main/cfg/cis-2.0

functions: |
  # The flags that the main process of a unit runs with, one a line.
  running() {
    local pid
    pid=$(systemctl show --property=MainPID --value "$1.service")
    test "$pid" -gt 0
    tr '\0' '\n' < "/proc/$pid/cmdline"
  }
  # Mode, owner and group of files.
  rights() {
    sudo stat --format='%a %U:%G %n' -- "$@"
  }
  # Prints the lines of its input that are as asked for, and fails if one was asked for in vain.
  has() {
    local input line
    input=$(cat)
    for line in "$@"; do grep --line-regexp --regexp="$line" <<< "$input"; done
  }
  # Prints its input, and fails if a line is not as asked for, or if there is none.
  every() {
    awk -v wanted="$1" '{ print } $0 !~ wanted { bad = 1 } END { exit bad || NR == 0 }'
  }
  # Fails if a line begins with this, or if there is no line at all.
  lacks() {
    awk -v flag="$1" 'index($0, flag) == 1 { print; bad = 1 } END { exit bad || NR == 0 }'
  }
  # Prints its input, and fails if there is any.
  none() {
    awk '{ print } END { exit NR > 0 }'
  }
  # What a question to each kubelet's running configuration is answered with.
  kubelets() {
    local machine
    for machine in $KFS_NODE_MACHINES; do
      kubectl get --raw "/api/v1/nodes/$machine/proxy/configz" |
        jq --exit-status --compact-output ".kubeletconfig | $1"
    done
  }
  # Asks for a pod in a namespace, as a rehearsal, and looks for this reason to refuse it.
  refused() {
    { kubectl run cis --namespace="$1" --image=cis --dry-run=server \
      --overrides="{\"spec\":$2}" 2>&1 || true; } |
      grep --only-matching 'violates PodSecurity.*' | grep --fixed-strings "$3"
  }
  # Roles, other than those that Kubernetes brings, which allow one of these verbs on this resource (or on any).
  allowing() {
    kubectl get clusterroles,roles --all-namespaces --output=json |
      jq --raw-output --arg verbs "$1" --arg resource "${2:-}" '
        .items[] | select(.metadata.labels["kubernetes.io/bootstrapping"] != "rbac-defaults") |
        select(any(.rules[]?;
          any(.verbs[]; . == "*" or IN($verbs | split(",")[])) and
          ($resource == "" or any(.resources[]?; . == "*" or . == $resource)))) |
        "\(.kind) \(.metadata.namespace // "")/\(.metadata.name)"'
  }

sections:
  - id: "1.1"
    title: Files of the control plane
    controls:
      - id: 1.1.1
        asks: Only root can read and write the file that starts the API server (mode 600).
        on: control
        steps: [control-apiserver-unit]
        exception: &unit-modes >-
          The benchmark means the file of a static pod. Ours is a systemd unit, and hiding a unit has no
          effect: systemd shows its contents to every user, and logs a message that mode 600 has no effect. So
          the unit has mode 644, and only root can write to it. It contains no secrets. The keys are in other
          files, which other users can't read.
        show: |
          rights /etc/systemd/system/kube-apiserver.service | every '^644 root:root '
          systemctl cat kube-apiserver.service | grep LoadCredential=apiserver.key
      - id: 1.1.2
        asks: The file that starts the API server belongs to root.
        on: control
        steps: [control-apiserver-unit]
        instead: &unit-instead We check the systemd unit instead of a static pod's file.
        show: |
          rights /etc/systemd/system/kube-apiserver.service | every ' root:root '
      - id: 1.1.3
        asks: Only root can read and write the file that starts the controller manager (mode 600).
        on: control
        steps: [control-manager-unit]
        exception: *unit-modes
        show: |
          rights /etc/systemd/system/kube-controller-manager.service | every '^644 root:root '
          systemctl cat kube-controller-manager.service | grep LoadCredential=controller-manager.key
      - id: 1.1.4
        asks: The file that starts the controller manager belongs to root.
        on: control
        steps: [control-manager-unit]
        instead: *unit-instead
        show: |
          rights /etc/systemd/system/kube-controller-manager.service | every ' root:root '
      - id: 1.1.5
        asks: Only root can read and write the file that starts the scheduler (mode 600).
        on: control
        steps: [control-scheduler-unit]
        exception: *unit-modes
        show: |
          rights /etc/systemd/system/kube-scheduler.service | every '^644 root:root '
          systemctl cat kube-scheduler.service | grep LoadCredential=scheduler.key
      - id: 1.1.6
        asks: The file that starts the scheduler belongs to root.
        on: control
        steps: [control-scheduler-unit]
        instead: *unit-instead
        show: |
          rights /etc/systemd/system/kube-scheduler.service | every ' root:root '
      - id: 1.1.7
        asks: Only root can read and write the file that starts etcd (mode 600).
        on: etcd
        steps: [etcd-unit]
        exception: *unit-modes
        show: |
          rights /etc/systemd/system/etcd.service | every '^644 root:root '
          rights /etc/etcd/pki | every '^700 etcd:etcd '
      - id: 1.1.8
        asks: The file that starts etcd belongs to root.
        on: etcd
        steps: [etcd-unit]
        instead: *unit-instead
        show: |
          rights /etc/systemd/system/etcd.service | every ' root:root '
      - id: 1.1.9
        asks: Only root can read and write the pod network's configuration (mode 600).
        on: node
        steps: [node-cni]
        instead: >-
          containerd creates this file from our template, and you can't choose its mode. So we protect the
          template and the directory in which containerd creates the file.
        show: |
          rights /etc/containerd/pod-network.template | every '^600 '
          rights /etc/cni/net.d | every '^700 '
      - id: 1.1.10
        asks: The pod network's configuration belongs to root.
        on: node
        steps: [node-cni]
        show: |
          sudo find /etc/cni/net.d /etc/containerd/pod-network.template \
            -printf '%m %u:%g %p\n' | every ' root:root '
      - id: 1.1.11
        asks: Only its owner can read and write etcd's data directory (mode 700).
        on: etcd
        steps: [etcd-start]
        show: |
          rights /var/lib/etcd/data | every '^700 '
      - id: 1.1.12
        asks: etcd's data directory belongs to the user etcd.
        on: etcd
        steps: [etcd-user]
        show: |
          rights /var/lib/etcd/data | every ' etcd:etcd '
      - id: 1.1.13
        asks: Only their owner can read and write the administrator's credentials (mode 600).
        on: workstation
        steps: [control-kubeconfig, trust-people]
        instead: &admin-instead >-
          The credentials aren't on any machine of the cluster. They're on the workstation and belong to the
          administrator's own user, not to root.
        show: |
          stat --format='%a %n' "$KFS_STATE/admin.kubeconfig" "$KFS_PKI"/people/*.key | every '^600 '
      - id: 1.1.14
        asks: The administrator's credentials belong to root.
        on: workstation
        steps: [control-kubeconfig, trust-people]
        instead: *admin-instead
        show: |
          stat --format='%U %n' "$KFS_STATE/admin.kubeconfig" "$KFS_PKI"/people/*.key |
            every "^$(id --user --name) "
      - id: 1.1.15
        asks: Only root can read and write the scheduler's kubeconfig (mode 600).
        on: control
        steps: [control-scheduler-unit]
        show: |
          rights /etc/kubernetes/scheduler.kubeconfig | every '^600 '
      - id: 1.1.16
        asks: The scheduler's kubeconfig belongs to root.
        on: control
        steps: [control-scheduler-unit]
        show: |
          rights /etc/kubernetes/scheduler.kubeconfig | every ' root:root '
      - id: 1.1.17
        asks: Only root can read and write the controller manager's kubeconfig (mode 600).
        on: control
        steps: [control-manager-unit]
        show: |
          rights /etc/kubernetes/controller-manager.kubeconfig | every '^600 '
      - id: 1.1.18
        asks: The controller manager's kubeconfig belongs to root.
        on: control
        steps: [control-manager-unit]
        show: |
          rights /etc/kubernetes/controller-manager.kubeconfig | every ' root:root '
      - id: 1.1.19
        asks: The directory with the keys, and everything in it, belongs to root.
        on: control
        steps: [control-keys]
        show: |
          sudo find /etc/kubernetes/pki -printf '%m %u:%g %p\n' | every ' root:root '
      - id: 1.1.20
        asks: Only root can write certificates, and other users can at most read them (mode 644).
        on: control
        steps: [control-keys]
        show: |
          sudo find /etc/kubernetes/pki -name '*.crt' -printf '%m %p\n' | every '^600 '
      - id: 1.1.21
        asks: Only root can read and write keys (mode 600).
        on: control
        steps: [control-keys]
        show: |
          sudo find /etc/kubernetes/pki -type f -not -name '*.crt' -printf '%m %p\n' | every '^600 '

  - id: "1.2"
    title: API server
    controls:
      - id: 1.2.1
        asks: The API server rejects requests without a certificate or token (anonymous access is off).
        on: control
        steps: [control-authentication]
        exception: >-
          Anonymous access is off, except for three paths that report only the server's health. Programs that
          monitor the server, such as this book's checks or a larger cluster's load balancer, shouldn't need a
          key for that. If you turn off anonymous access completely, probes fail, and usually someone turns it
          on again for everything.
        show: |
          sudo curl --silent --output /dev/null --write-out '%{http_code}\n' --max-time 10 \
            --cacert /etc/kubernetes/pki/ca.crt "https://$KFS_API_NAME:6443/readyz" | has 200
          sudo curl --silent --output /dev/null --write-out '%{http_code}\n' --max-time 10 \
            --cacert /etc/kubernetes/pki/ca.crt "https://$KFS_API_NAME:6443/api" | has 401
      - id: 1.2.2
        asks: The API server uses no file with passwords or tokens that never change.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | lacks --token-auth-file
      - id: 1.2.3
        asks: A Service can't take over an address outside the cluster (`DenyServiceExternalIPs`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--enable-admission-plugins=.*DenyServiceExternalIPs.*'
      - id: 1.2.4
        asks: The API server identifies itself to kubelets with a certificate.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver |
            has '--kubelet-client-certificate=/.*' '--kubelet-client-key=/.*'
      - id: 1.2.5
        asks: The API server verifies the kubelets' certificates.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--kubelet-certificate-authority=/.*'
      - id: 1.2.6
        asks: Authenticated users can't do everything (no `AlwaysAllow`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --authorization-mode=Node,RBAC
      - id: 1.2.7
        asks: Each kubelet gets the permissions that it needs for its own machine (`Node`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --authorization-mode=Node,RBAC
      - id: 1.2.8
        asks: All other users get their permissions from roles (`RBAC`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --authorization-mode=Node,RBAC
      - id: 1.2.9
        asks: The number of events per second is limited (`EventRateLimit`).
        on: control
        steps: [control-apiserver-unit, control-admission]
        show: |
          running kube-apiserver | has '--enable-admission-plugins=.*EventRateLimit.*'
      - id: 1.2.10
        asks: Admission doesn't accept everything (no `AlwaysAdmit`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | grep --regexp=--enable-admission-plugins= |
            { ! grep AlwaysAdmit; }
      - id: 1.2.11
        asks: Whenever a container starts, its image is requested from the registry again (`AlwaysPullImages`).
        on: workstation
        steps: [control-apiserver-unit, node-kubelet-config]
        exception: >-
          The purpose of this plugin is that no pod can run an image without the right to download it, only
          because the image is already on the machine. Kubelets now prevent that themselves: if an image was
          downloaded with credentials, a pod without them can't use it. With the plugin, no container could
          restart while the registry is down, and our registry runs on the same machines as the containers.
        show: |
          kubelets '.imagePullCredentialsVerificationPolicy' | every 'NeverVerifyPreloadedImages'
          for machine in $KFS_NODE_MACHINES; do
            kubectl get --raw "/api/v1/nodes/$machine/proxy/metrics" |
              has 'kubernetes_feature_enabled{name="KubeletEnsureSecretPulledImages",.*} 1'
          done
      - id: 1.2.12
        asks: Each pod has a service account (plugin `ServiceAccount`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | lacks --disable-admission-plugins
      - id: 1.2.13
        asks: Nothing can be created in a namespace that is being deleted (plugin `NamespaceLifecycle`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | lacks --disable-admission-plugins
      - id: 1.2.14
        asks: A kubelet can change only its own node (`NodeRestriction`).
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--enable-admission-plugins=.*NodeRestriction.*'
      - id: 1.2.15
        asks: The API server's profiling endpoint is off.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --profiling=false
      - id: 1.2.16
        asks: There is an audit log.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--audit-log-path=/.*'
          sudo find /var/log/kubernetes/audit.log -size +0 -mmin -60 | every audit.log
      - id: 1.2.17
        asks: The audit log is kept for 30 days.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --audit-log-maxage=30
      - id: 1.2.18
        asks: Ten old files of the audit log are kept.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --audit-log-maxbackup=10
      - id: 1.2.19
        asks: A file of the audit log can grow to 100 MB.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --audit-log-maxsize=100
      - id: 1.2.20
        asks: Requests have a suitable time limit.
        on: workstation
        steps: [control-apiserver-unit]
        instead: The default is one minute, which suits a cluster whose machines are close to each other.
        show: |
          kubectl get --raw /flagz | has 'request-timeout[:= ]*1m0s'
      - id: 1.2.21
        asks: The token of a deleted service account no longer works.
        on: workstation
        steps: [control-apiserver-unit]
        show: |
          kubectl get --raw /flagz | has 'service-account-lookup[:= ]*true'
      - id: 1.2.22
        asks: Service accounts' tokens are verified with a key that has no other purpose.
        on: control
        steps: [control-apiserver-unit, trust-secrets]
        show: |
          running kube-apiserver | has '--service-account-key-file=/.*/service-account.pub'
      - id: 1.2.23
        asks: The API server identifies itself to etcd with a certificate.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--etcd-certfile=/.*' '--etcd-keyfile=/.*'
      - id: 1.2.24
        asks: The API server identifies itself to clients with a certificate.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--tls-cert-file=/.*' '--tls-private-key-file=/.*'
      - id: 1.2.25
        asks: The API server knows which CA signs its clients' certificates.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--client-ca-file=/.*'
      - id: 1.2.26
        asks: The API server verifies etcd's certificate.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--etcd-cafile=/.*'
      - id: 1.2.27
        asks: Secrets are encrypted before they're stored.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has '--encryption-provider-config=/.*'
      - id: 1.2.28
        asks: Secrets are encrypted with a suitable method (`aescbc`, `kms`, or `secretbox`).
        on: control
        steps: [trust-secrets]
        show: |
          sudo grep --after-context=1 'providers:' /etc/kubernetes/pki/encryption-config.yaml |
            has ' *- secretbox:'
          { sudo grep --count 'identity' /etc/kubernetes/pki/encryption-config.yaml || true; } | has 0
      - id: 1.2.29
        asks: The API server accepts only strong ciphers.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --tls-min-version=VersionTLS12 '--tls-cipher-suites=.*'
          running kube-apiserver | sed --quiet 's/^--tls-cipher-suites=//p' | tr , '\n' |
            every '^TLS_ECDHE_(RSA|ECDSA)_WITH_(AES_(128|256)_GCM|CHACHA20_POLY1305)_SHA(256|384)$'
          { openssl s_client -connect "$KFS_API_NAME:6443" -tls1_2 \
            -cipher ECDHE-RSA-AES128-SHA < /dev/null 2>&1 || true; } | grep 'handshake failure'
      - id: 1.2.30
        asks: The lifetime of pods' tokens isn't extended to a year.
        on: control
        steps: [control-apiserver-unit]
        show: |
          running kube-apiserver | has --service-account-extend-token-expiration=false

  - id: "1.3"
    title: Controller manager
    controls:
      - id: 1.3.1
        asks: Finished pods are deleted when there are more than a suitable number.
        on: control
        steps: [control-manager-unit]
        show: |
          running kube-controller-manager | has --terminated-pod-gc-threshold=100
      - id: 1.3.2
        asks: The controller manager's profiling endpoint is off.
        on: control
        steps: [control-manager-unit]
        show: |
          running kube-controller-manager | has --profiling=false
      - id: 1.3.3
        asks: Each controller has its own account.
        on: control
        steps: [control-manager-unit]
        show: |
          running kube-controller-manager | has --use-service-account-credentials
      - id: 1.3.4
        asks: The controller manager signs tokens with a key that has no other purpose.
        on: control
        steps: [control-manager-unit, trust-secrets]
        show: |
          running kube-controller-manager | has '--service-account-private-key-file=/.*/service-account.key'
      - id: 1.3.5
        asks: The controller manager tells pods which CA to trust.
        on: control
        steps: [control-manager-unit]
        show: |
          running kube-controller-manager | has '--root-ca-file=/.*'
      - id: 1.3.6
        asks: Kubelets' certificates can be renewed (`RotateKubeletServerCertificate` isn't off).
        on: control
        steps: [control-manager-unit]
        show: |
          running kube-controller-manager | lacks --feature-gates
      - id: 1.3.7
        asks: Only the same machine can reach the controller manager's health and metrics endpoints.
        on: control
        steps: [control-manager-unit]
        show: |
          running kube-controller-manager | has --bind-address=127.0.0.1
          ss --listening --numeric --tcp --no-header 'sport = :10257' | every ' 127\.0\.0\.1:10257 '

  - id: "1.4"
    title: Scheduler
    controls:
      - id: 1.4.1
        asks: The scheduler's profiling endpoint is off.
        on: control
        steps: [control-scheduler-unit]
        instead: The scheduler reads this setting from its file. Together with `--config`, the option has no effect.
        show: |
          running kube-scheduler | has --config=/etc/kubernetes/scheduler.yaml
          has 'enableProfiling: false' < /etc/kubernetes/scheduler.yaml
      - id: 1.4.2
        asks: Only the same machine can reach the scheduler's health and metrics endpoints.
        on: control
        steps: [control-scheduler-unit]
        show: |
          running kube-scheduler | has --bind-address=127.0.0.1
          ss --listening --numeric --tcp --no-header 'sport = :10259' | every ' 127\.0\.0\.1:10259 '

  - id: "2"
    title: etcd
    controls:
      - id: "2.1"
        asks: etcd identifies itself to clients with a certificate.
        on: etcd
        steps: [etcd-unit]
        show: |
          running etcd | has '--cert-file=/.*' '--key-file=/.*'
      - id: "2.2"
        asks: etcd requires certificates from its clients.
        on: etcd
        steps: [etcd-unit]
        show: |
          running etcd | has --client-cert-auth
      - id: "2.3"
        asks: etcd doesn't create its own certificate for clients.
        on: etcd
        steps: [etcd-unit]
        show: |
          running etcd | lacks --auto-tls
      - id: "2.4"
        asks: etcd's members identify themselves to each other with certificates.
        on: etcd
        steps: [etcd-unit]
        show: |
          running etcd | has '--peer-cert-file=/.*' '--peer-key-file=/.*'
      - id: "2.5"
        asks: etcd's members verify each other's certificates.
        on: etcd
        steps: [etcd-unit]
        show: |
          running etcd | has --peer-client-cert-auth
      - id: "2.6"
        asks: etcd doesn't create its own certificate for other members.
        on: etcd
        steps: [etcd-unit]
        show: |
          running etcd | lacks --peer-auto-tls
      - id: "2.7"
        asks: etcd has its own CA.
        on: control
        steps: [trust-authorities]
        show: |
          cd /
          sudo openssl verify -partial_chain -CAfile /etc/kubernetes/pki/etcd-ca.crt \
            /etc/kubernetes/pki/apiserver-etcd-client.crt | every ': OK$'
          { sudo openssl verify -partial_chain -CAfile /etc/kubernetes/pki/etcd-ca.crt \
            /etc/kubernetes/pki/scheduler.crt 2>&1 || true; } | grep 'unable to get local issuer'

  - id: "3.1"
    title: Authentication of people
    controls:
      - id: 3.1.1
        asks: People don't log in with certificates of the cluster.
        on: workstation
        steps: [trust-people, control-first-rules]
        exception: >-
          The benchmark's reason is that you can't revoke a certificate before it expires. The alternative, an
          OpenID service, is another program that must work before anyone can repair the cluster, and this
          book doesn't depend on other people's services. There is one administrator. The administrator's
          permissions come from the group in the certificate, which isn't `system:masters`. So if you delete a
          single binding, the certificate loses all its permissions immediately.
        show: |
          openssl x509 -noout -subject -enddate -in "$KFS_PKI/people/admin.crt"
          kubectl auth whoami --output=json |
            jq --raw-output '.status.userInfo.groups[]' | has kfs:cluster-admins
          kubectl auth whoami --output=json |
            jq --exit-status '.status.userInfo.groups | index("system:masters") == null'
      - id: 3.1.2
        asks: People don't log in with service accounts' tokens.
        on: workstation
        steps: [control-first-rules]
        show: |
          kubectl get clusterrolebindings,rolebindings --all-namespaces --output=json |
            jq --raw-output '.items[] | select(.roleRef.name | IN("cluster-admin", "admin", "edit", "view")) |
              .subjects[]? | select(.kind == "ServiceAccount") | .name' | none
          kubectl get secrets --all-namespaces --output=name \
            --field-selector=type=kubernetes.io/service-account-token | none
      - id: 3.1.3
        asks: People don't log in with bootstrap tokens.
        on: workstation
        steps: [node-token, node-join-rules]
        show: |
          kubectl get clusterrolebindings --output=json |
            jq --raw-output '.items[] | select(any(.subjects[]?; .name | startswith("system:bootstrappers"))) |
              .roleRef.name' |
            every '^system:(node-bootstrapper|certificates.k8s.io:certificatesigningrequests:nodeclient)$'

  - id: "3.2"
    title: Audit log
    controls:
      - id: 3.2.1
        asks: There is an audit policy.
        on: control
        steps: [control-audit]
        show: |
          running kube-apiserver | has --audit-policy-file=/etc/kubernetes/audit-policy.yaml
      - id: 3.2.2
        asks: >-
          The audit policy covers Secrets (without their contents), changes to pods and similar objects,
          commands that are run in pods, and requests for certificates and tokens.
        on: control
        steps: [control-audit]
        show: |
          # Each server logs only its own requests. It refuses these, which have no credentials, and logs them.
          for path in api/v1/namespaces/default/{secrets,pods,serviceaccounts/default/token} \
            apis/certificates.k8s.io/v1/certificatesigningrequests; do
            curl --silent --insecure --output /dev/null --write-out '%{http_code}\n' --max-time 10 \
              --request POST "https://$KFS_ADDRESS:6443/$path"
          done | every '^401$'
          log() { sudo sh -c 'zcat --force /var/log/kubernetes/audit*' |
            jq --raw-input --raw-output "fromjson? | $1"; }
          log 'select(.objectRef.resource == "secrets") |
            "secrets \(.level) \(has("requestObject"))"' | sort --unique | every '^secrets Metadata false$'
          log 'select(.objectRef.subresource == "token") | .objectRef.resource + "/token " + .level' |
            sort --unique | every '^serviceaccounts/token Metadata$'
          log 'select(.verb == "create" and .objectRef.resource == "pods" and .objectRef.subresource == null) |
            "pods " + .level' | sort --unique | has 'pods Request'
          log 'select(.verb == "create" and .objectRef.resource == "certificatesigningrequests") |
            "certificatesigningrequests " + .level' | sort --unique | every ' Request$'
          awk '/level: None/ { none = 1 } /level: [MR]/ { none = 0 }
            none && /secrets|pods|certificatesigningrequests/ { bad = 1 } END { exit bad || NR == 0 }' \
            /etc/kubernetes/audit-policy.yaml

  - id: "4.1"
    title: Files of a node
    controls:
      - id: 4.1.1
        asks: Only root can read and write the kubelet's unit (mode 600).
        on: node
        steps: [node-kubelet-unit]
        exception: >-
          Hiding a systemd unit has no effect: systemd shows its contents to every user, and logs a message
          that mode 600 has no effect. So the unit has mode 644, and only root can write to it. It contains no
          secrets.
        show: |
          rights /etc/systemd/system/kubelet.service | every '^644 root:root '
          rights /etc/kubernetes/node | every '^700 root:root '
      - id: 4.1.2
        asks: The kubelet's unit belongs to root.
        on: node
        steps: [node-kubelet-unit]
        show: |
          rights /etc/systemd/system/kubelet.service | every ' root:root '
      - id: 4.1.3
        asks: Only root can read and write kube-proxy's kubeconfig (mode 600).
        on: node
        steps: [node-proxy]
        show: |
          rights /etc/kubernetes/node/kube-proxy.kubeconfig | every '^600 '
      - id: 4.1.4
        asks: kube-proxy's kubeconfig belongs to root.
        on: node
        steps: [node-proxy]
        show: |
          rights /etc/kubernetes/node/kube-proxy.kubeconfig | every ' root:root '
      - id: 4.1.5
        asks: Only root can read and write the kubelet's kubeconfig (mode 600).
        on: node
        steps: [node-kubelet]
        show: |
          rights /var/lib/kubelet/kubeconfig | every '^600 '
      - id: 4.1.6
        asks: The kubelet's kubeconfig belongs to root.
        on: node
        steps: [node-kubelet]
        show: |
          rights /var/lib/kubelet/kubeconfig | every ' root:root '
      - id: 4.1.7
        asks: Only root can write the CA's certificate, and other users can at most read it (mode 644).
        on: node
        steps: [node-keys]
        show: |
          rights /etc/kubernetes/node/ca.crt | every '^600 '
      - id: 4.1.8
        asks: The CA's certificate belongs to root.
        on: node
        steps: [node-keys]
        show: |
          rights /etc/kubernetes/node/ca.crt | every ' root:root '
      - id: 4.1.9
        asks: Only root can read and write the kubelet's configuration (mode 600).
        on: node
        steps: [node-kubelet-config]
        show: |
          rights /etc/kubernetes/node/kubelet.yaml | every '^600 '
      - id: 4.1.10
        asks: The kubelet's configuration belongs to root.
        on: node
        steps: [node-kubelet-config]
        show: |
          rights /etc/kubernetes/node/kubelet.yaml | every ' root:root '

  - id: "4.2"
    title: Kubelet
    controls:
      - id: 4.2.1
        asks: The kubelet rejects requests without a certificate or token.
        on: node
        steps: [node-kubelet-config]
        show: |
          curl --silent --insecure --output /dev/null --write-out '%{http_code}\n' --max-time 10 \
            "https://$KFS_ADDRESS:10250/pods" | has 401
      - id: 4.2.2
        asks: Authenticated clients can't do everything (no `AlwaysAllow`).
        on: workstation
        steps: [node-kubelet-config]
        show: |
          kubelets '.authorization.mode' | every '^"Webhook"$'
      - id: 4.2.3
        asks: The kubelet knows which CA signs its clients' certificates.
        on: workstation
        steps: [node-kubelet-config]
        show: |
          kubelets '.authentication.x509.clientCAFile' | every '^"/etc/kubernetes/node/ca.crt"$'
      - id: 4.2.4
        asks: The read-only port, which requires no authentication, is off.
        on: workstation
        steps: [node-kubelet-config]
        show: |
          kubelets '.readOnlyPort // 0' | every '^0$'
      - id: 4.2.5
        asks: Idle connections are closed after some time.
        on: node
        steps: [base-containerd-config]
        show: |
          sudo containerd config dump | has " *stream_idle_timeout = '30m'"
      - id: 4.2.6
        asks: The kubelet creates the iptables rules that it needs.
        on: node
        steps: [node-kubelet-config, node-proxy]
        exception: >-
          These machines have no iptables, and no program would use it. kube-proxy creates its own rules with
          nftables. Only one of the kubelet's rules provided protection: it kept packets from outside away
          from loopback. That was necessary because of a kernel setting that kube-proxy no longer changes.
        show: |
          curl --fail --silent --show-error --max-time 10 http://127.0.0.1:10249/proxyMode | grep nftables
          sudo sysctl net.ipv4.conf.all.route_localnet | every '= 0$'
          { command -v iptables || echo 'there is no iptables'; } | has 'there is no iptables'
      - id: 4.2.7
        asks: The node's name is the machine's own name.
        on: node
        steps: [node-kubelet-unit]
        show: |
          running kubelet | lacks --hostname-override
          hostname | has "$KFS_MACHINE"
      - id: 4.2.8
        asks: The number of events from a kubelet has a suitable limit.
        on: workstation
        steps: [node-kubelet-config]
        instead: The default of 50 per second is suitable.
        show: |
          kubelets '.eventRecordQPS' | every '^50$'
      - id: 4.2.9
        asks: The kubelet has a certificate that its clients can verify.
        on: node
        steps: [node-kubelet-config, node-approver]
        instead: >-
          The kubelet requests this certificate from the cluster and renews it. So the certificate is in none
          of our files, and no option names it. Instead, we test the connection.
        show: |
          sudo openssl s_client -connect "$KFS_ADDRESS:10250" -verify_ip "$KFS_ADDRESS" \
            -CAfile /etc/kubernetes/node/ca.crt -partial_chain -verify_return_error -brief \
            < /dev/null 2>&1 | grep 'Verification: OK'
      - id: 4.2.10
        asks: The kubelet renews its client certificate.
        on: workstation
        steps: [node-kubelet-config]
        show: |
          kubelets '.rotateCertificates' | every '^true$'
      - id: 4.2.11
        asks: The kubelet renews its server certificate.
        on: workstation
        steps: [node-kubelet-config]
        show: |
          kubelets '.serverTLSBootstrap' | every '^true$'
          kubelets '.featureGates.RotateKubeletServerCertificate != false' | every '^true$'
      - id: 4.2.12
        asks: The kubelet accepts only strong ciphers.
        on: node
        steps: [node-kubelet-config]
        instead: The kubelet accepts only TLS 1.3. All ciphers of TLS 1.3 are strong, and Go doesn't offer a choice.
        show: |
          { openssl s_client -connect "$KFS_ADDRESS:10250" -tls1_2 < /dev/null 2>&1 || true; } |
            grep 'alert protocol version'
      - id: 4.2.13
        asks: The number of processes in a pod is limited.
        on: workstation
        steps: [node-kubelet-config]
        show: |
          kubelets '.podPidsLimit' | every '^8192$'
      - id: 4.2.14
        asks: Containers' system calls are filtered, unless a pod says otherwise (seccomp).
        on: workstation
        steps: [node-kubelet-config]
        show: |
          kubelets '.seccompDefault' | every '^true$'

  - id: "4.3"
    title: kube-proxy
    controls:
      - id: 4.3.1
        asks: Only the same machine can read kube-proxy's metrics.
        on: node
        steps: [node-proxy]
        show: |
          ss --listening --numeric --tcp --no-header 'sport = :10249' | every ' 127\.0\.0\.1:10249 '

  - id: "5.1"
    title: RBAC and service accounts
    controls:
      - id: 5.1.1
        asks: No one has the role `cluster-admin` without needing it.
        on: workstation
        steps: [control-first-rules]
        show: |
          kubectl get clusterrolebindings,rolebindings --all-namespaces --output=json |
            jq --raw-output '.items[] | select(.roleRef.name == "cluster-admin") |
              "\(.metadata.name): \(.subjects | map(.name) | join(" "))"' |
            every '^(cluster-admin: system:masters|kfs:cluster-admins: kfs:cluster-admins)$'
      - id: 5.1.2
        asks: As few users as possible can read Secrets.
        on: workstation
        steps: [control-first-rules]
        show: |
          allowing get,list,watch secrets | none
          { kubectl auth can-i list secrets --all-namespaces --as=somebody \
            --as-group=system:authenticated || true; } | has no
      - id: 5.1.3
        asks: Roles name what they allow, without wildcards.
        on: workstation
        steps: [node-join-rules, node-dns, node-policies, node-metrics, storage-rights]
        instead: >-
          This is true for the roles that the book creates. Some of the roles that come with Kubernetes use
          wildcards.
        show: |
          kubectl get clusterroles,roles --all-namespaces --output=json |
            jq --raw-output '.items[] |
              select(.metadata.labels["kubernetes.io/bootstrapping"] != "rbac-defaults") |
              select(any(.rules[]?; any(.verbs[], .resources[]?, .apiGroups[]?, .nonResourceURLs[]?; . == "*"))) |
              .metadata.name' | none
      - id: 5.1.4
        asks: As few users as possible can create pods.
        on: workstation
        steps: [control-first-rules, storage-rights]
        show: |
          allowing create pods | every '^Role storage/provisioner$'
          { kubectl auth can-i create pods --all-namespaces --as=somebody \
            --as-group=system:authenticated || true; } | has no
      - id: 5.1.5
        asks: No program uses the service account `default`.
        on: workstation
        steps: [control-default-accounts]
        show: |
          kubectl get serviceaccounts --all-namespaces --field-selector=metadata.name=default --output=json |
            jq --raw-output '.items[] | "\(.metadata.namespace) \(.automountServiceAccountToken)"' |
            every ' false$'
      - id: 5.1.6
        asks: Pods have a token only if they need one.
        on: workstation
        steps: [control-default-accounts, node-dns, node-policies, node-metrics, storage-provisioner, storage-sidecars]
        show: |
          kubectl get pods --all-namespaces --output=json |
            jq --raw-output '.items[] |
              select(any(.spec.volumes[]?; any(.projected.sources[]?; .serviceAccountToken))) |
              "\(.metadata.namespace)/\(.spec.serviceAccountName)"' | sort --unique |
            every '^(kube-system/(coredns|kube-network-policies|metrics-server)|storage/(provisioner|sidecars|release))$'
      - id: 5.1.7
        asks: No one works as a member of the group `system:masters`.
        on: workstation
        steps: [trust-people, control-first-rules]
        instead: >-
          One certificate with this group exists, for an emergency in which no one else can log in. It's on
          the workstation and not on any machine of the cluster.
        show: |
          find "$KFS_PKI" -name '*.crt' -exec sh -c \
            'openssl x509 -noout -subject -in "$1" | grep --quiet system:masters && echo "$1"' sh {} \; |
            every '/people/break-glass.crt$'
          kubectl get clusterrolebindings,rolebindings --all-namespaces --output=json |
            jq --raw-output '.items[] | select(any(.subjects[]?; .name == "system:masters")) | .metadata.name' |
            every '^cluster-admin$'
      - id: 5.1.8
        asks: As few users as possible can act as others or grant permissions (`bind`, `impersonate`, `escalate`).
        on: workstation
        steps: [control-first-rules]
        show: |
          allowing bind,impersonate,escalate | none
      - id: 5.1.9
        asks: As few users as possible can create volumes.
        on: workstation
        steps: [storage-rights, storage-sidecar-rights]
        show: |
          allowing create persistentvolumes | every '^ClusterRole /storage-(provisioner|sidecars)$'
      - id: 5.1.10
        asks: As few users as possible can reach kubelets through the API server (`nodes/proxy`).
        on: workstation
        steps: [control-first-rules]
        show: |
          allowing get,create,update,patch,delete nodes/proxy | none
          kubectl get clusterrolebindings --output=json |
            jq --raw-output '.items[] | select(.roleRef.name == "system:kubelet-api-admin") | .subjects[].name' |
            every '^kube-apiserver-kubelet-client$'
      - id: 5.1.11
        asks: As few users as possible can approve certificates.
        on: workstation
        steps: [node-join-rules]
        show: |
          allowing update,patch certificatesigningrequests/approval | every '^ClusterRole /kfs:node-approver$'
          { kubectl auth can-i approve signers.certificates.k8s.io/kubernetes.io/kube-apiserver-client \
            --as=kfs:node-approver || true; } | has no
      - id: 5.1.12
        asks: As few users as possible can change the webhooks that admission calls.
        on: workstation
        steps: [control-first-rules]
        show: |
          allowing create,update,patch,delete validatingwebhookconfigurations | none
          allowing create,update,patch,delete mutatingwebhookconfigurations | none
          kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations --output=name | none
      - id: 5.1.13
        asks: As few users as possible can create tokens for service accounts.
        on: workstation
        steps: [control-first-rules]
        show: |
          allowing create serviceaccounts/token | none

  - id: "5.2"
    title: What pods may do
    controls:
      - id: 5.2.1
        asks: In every namespace, rules limit what pods may do.
        on: workstation
        steps: [control-admission, control-namespace]
        show: |
          kubectl get --raw /metrics | grep '^pod_security_evaluations_total' | grep --count 'mode="enforce"'
          refused default '{"hostPID":true}' 'PodSecurity "baseline:latest"'
      - id: 5.2.2
        asks: Pods can't have privileged containers.
        on: workstation
        steps: [control-admission]
        show: |
          refused default '{"containers":[{"name":"cis","image":"cis",
            "securityContext":{"privileged":true}}]}' privileged
      - id: 5.2.3
        asks: Pods can't see the machine's processes.
        on: workstation
        steps: [control-admission]
        show: |
          refused default '{"hostPID":true}' hostPID=true
      - id: 5.2.4
        asks: Pods can't share memory with the machine's processes.
        on: workstation
        steps: [control-admission]
        show: |
          refused default '{"hostIPC":true}' hostIPC=true
      - id: 5.2.5
        asks: Pods can't use the machine's own network.
        on: workstation
        steps: [control-admission]
        show: |
          refused default '{"hostNetwork":true}' hostNetwork=true
      - id: 5.2.6
        asks: Containers can't gain more privileges than they started with.
        on: workstation
        steps: [control-stored]
        instead: &restricted >-
          In the namespaces for your own pods, the level `restricted` enforces this. Elsewhere, `baseline` is
          the rule. If a pod there isn't `restricted`, the client gets a warning, and the audit log gets an
          entry.
        show: |
          refused book '{}' allowPrivilegeEscalation
      - id: 5.2.7
        asks: Containers can't run as root.
        on: workstation
        steps: [control-stored]
        instead: *restricted
        show: |
          refused book '{}' runAsNonRoot
      - id: 5.2.8
        asks: Containers can't forge packets (`NET_RAW`).
        on: workstation
        steps: [control-stored]
        instead: *restricted
        show: |
          refused book '{"containers":[{"name":"cis","image":"cis",
            "securityContext":{"capabilities":{"drop":["ALL"],"add":["NET_RAW"]}}}]}' NET_RAW
      - id: 5.2.9
        asks: Containers have none of root's capabilities.
        on: workstation
        steps: [control-stored]
        instead: *restricted
        show: |
          refused book '{}' 'unrestricted capabilities'
      - id: 5.2.10
        asks: Windows containers can't run directly on their machine (`hostProcess`).
        on: workstation
        steps: [control-admission]
        show: |
          refused default '{"hostNetwork":true,"os":{"name":"windows"},
            "securityContext":{"windowsOptions":{"hostProcess":true,"runAsUserName":"x"}}}' hostProcess
      - id: 5.2.11
        asks: Pods can't mount directories of the machine.
        on: workstation
        steps: [control-admission]
        show: |
          refused default '{"volumes":[{"name":"cis","hostPath":{"path":"/"}}]}' hostPath
      - id: 5.2.12
        asks: Pods can't use ports of the machine.
        on: workstation
        steps: [control-admission]
        show: |
          refused default '{"containers":[{"name":"cis","image":"cis",
            "ports":[{"containerPort":80,"hostPort":80}]}]}' hostPort

  - id: "5.3"
    title: Network policies
    controls:
      - id: 5.3.1
        asks: A program enforces network policies.
        on: workstation
        steps: [node-policies]
        show: |
          kubectl rollout status daemonset/kube-network-policies --namespace=kube-system --timeout=10s
      - id: 5.3.2
        asks: Every namespace has a network policy.
        on: workstation
        steps: [node-default-policies]
        show: |
          comm -23 \
            <(kubectl get namespaces --output=jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}' | sort) \
            <(kubectl get networkpolicies --all-namespaces \
              --output=jsonpath='{range .items[*]}{.metadata.namespace}{"\n"}{end}' | sort --unique) | none

  - id: "5.4"
    title: Secrets
    controls:
      - id: 5.4.1
        asks: Pods get Secrets as files, not as environment variables.
        on: workstation
        steps: [node-metrics]
        show: |
          kubectl get pods --all-namespaces --output=json |
            jq --raw-output '.items[] | . as $pod | .spec | (.containers[], .initContainers[]?) |
              "\($pod.metadata.name) \([.env[]?.valueFrom.secretKeyRef, .envFrom[]?.secretRef] |
                map(values) | length)"' | every ' 0$'
      - id: 5.4.2
        asks: Consider storing secrets outside the cluster.
        on: etcd
        steps: [control-apiserver-unit]
        exception: >-
          We considered it. A separate store for secrets would be either someone else's service or another
          cluster. This book's first rule excludes the service, and you would have to start the other cluster
          first and protect its secrets in turn. Our Secrets are in etcd, and each is encrypted with a key
          that isn't stored there.
        show: |
          keys=$(sudo kfs-etcdctl get --prefix /registry/secrets/ --keys-only | grep --count registry)
          sudo kfs-etcdctl get --prefix /registry/secrets/ --print-value-only |
            grep --text --count '^k8s:enc:secretbox:v1:key1:' | has "$keys"

  - id: "5.5"
    title: Images
    controls:
      - id: 5.5.1
        asks: A webhook approves every image before it runs (`ImagePolicyWebhook`).
        on: workstation
        steps: [base-registry-fill]
        exception: >-
          All images come from the cluster's own registry, over TLS. Only the administrator can fill it, from
          a mirror in which every file has a pinned digest. So the person who would approve the images is the
          one who put them there. Also, if the webhook fails, no pod can start.
        show: |
          kubectl get pods --all-namespaces --output=json |
            jq --raw-output '.items[].spec | (.containers[], .initContainers[]?).image' |
            sort --unique | every "^registry[.]$KFS_DOMAIN:5000/"

  - id: "5.6"
    title: Other rules
    controls:
      - id: 5.6.1
        asks: Namespaces separate programs that don't belong together.
        on: workstation
        steps: [control-stored, storage-rights]
        show: |
          kubectl get namespaces --output=name | has namespace/book namespace/storage
      - id: 5.6.2
        asks: Pods request the standard filter for system calls (seccomp).
        on: workstation
        steps: [node-dns, node-policies, node-metrics, node-web, storage-provisioner]
        show: |
          kubectl get pods --all-namespaces --output=json |
            jq --raw-output '.items[] | . as $pod | .spec.containers[] | "\($pod.metadata.name) \(
              .securityContext.seccompProfile.type // $pod.spec.securityContext.seccompProfile.type)"' |
            every ' RuntimeDefault$'
      - id: 5.6.3
        asks: Pods and containers drop the privileges that they don't need.
        on: workstation
        steps: [node-dns, node-policies, node-metrics, node-web, storage-provisioner]
        show: |
          kubectl get pods --all-namespaces --output=json |
            jq --raw-output '.items[] | . as $pod | .spec.containers[] | "\($pod.metadata.name) \(
              .securityContext | .allowPrivilegeEscalation == false and .capabilities.drop == ["ALL"])"' |
            every ' true$'
      - id: 5.6.4
        asks: The namespace `default` contains nothing of yours.
        on: workstation
        steps: [control-stored]
        show: |
          kubectl get all --namespace=default --output=name | every '^service/kubernetes$'
