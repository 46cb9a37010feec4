# What RBAC can't express about a namespace that somebody else uses. Administrators and kubelets are exempt.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: shared-namespaces-keep-to-their-sites }
spec:
  matchConstraints:
    namespaceSelector: { matchLabels: { kfs/shared: "true" } }
    resourceRules:
      - { apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses] }
  matchConditions:
    - name: no-administrator
      expression: '!request.userInfo.groups.exists(group, group in ["kfs:cluster-admins", "system:masters"])'
  variables:
    - name: hosts
      expression: namespaceObject.metadata.annotations["kfs/hosts"]
    - name: rules
      expression: object.spec.?rules.orValue([])
  validations:
    # A default backend, or a rule without a host, gets the requests for all sites.
    - expression: >-
        !has(object.spec.defaultBackend) &&
        variables.rules.all(rule, has(rule.host) && rule.host in variables.hosts.split(" "))
      messageExpression: >-
        "each rule must name a site of this namespace, which has " + (variables.hosts == "" ? "none" : variables.hosts) +
        ". The administrator adds sites to the plan"
    # Traefik would serve this certificate for every name in it.
    - expression: object.spec.?tls.orValue([]).all(entry, !has(entry.secretName))
      message: leave out tls.secretName, because the ingress controller has the certificate
    # Traefik builds a routing rule from the path and the annotations.
    - expression: >-
        variables.rules.all(rule, rule.?http.?paths.orValue([]).all(entry, entry.?path.orValue("").matches("^[-/.~%@:+=_a-zA-Z0-9]*$"))) &&
        object.metadata.?annotations.orValue({}).all(key, !key.startsWith("traefik."))
      message: use plain paths, and no annotations for Traefik
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: shared-namespaces-keep-to-their-sites }
spec: { policyName: shared-namespaces-keep-to-their-sites, validationActions: [Deny] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: shared-namespaces-issue-no-tokens }
spec:
  matchConstraints:
    namespaceSelector: { matchLabels: { kfs/shared: "true" } }
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets, serviceaccounts/token] }
  matchConditions:
    - name: no-administrator-or-kubelet
      expression: '!request.userInfo.groups.exists(group, group in ["kfs:cluster-admins", "system:masters", "system:nodes"])'
  validations:
    - expression: request.resource.resource == "secrets" && object.?type.orValue("") != "kubernetes.io/service-account-token"
      message: in this namespace, only pods get tokens, because any other token would outlive your access
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: shared-namespaces-issue-no-tokens }
spec: { policyName: shared-namespaces-issue-no-tokens, validationActions: [Deny] }
---
# The role `view` lacks the namespace's routes, and no RoleBinding can grant the StorageClasses.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: "kfs:view-routes", labels: { rbac.authorization.k8s.io/aggregate-to-view: "true" } }
rules: [{ apiGroups: [gateway.networking.k8s.io], resources: [httproutes], verbs: [get, list, watch] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: "kfs:people" }
rules: [{ apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list, watch] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: "kfs:people" }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "kfs:people" }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:serviceaccounts:kfs-people" }]
