/** What a trace applies: a web server that responds with its pod's name, and a Service for it. */

export const NAME = 'hello';

export const hostOf = (namespace: string): string => `${NAME}.${namespace}.svc.cluster.local`;

export const manifestOf = (domain: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${NAME} }
spec:
  replicas: 1
  selector: { matchLabels: { app: ${NAME} } }
  template:
    metadata: { labels: { app: ${NAME} } }
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: web
          image: registry.${domain}:5000/toolbox:1.37.0
          command: [sh, -c, 'hostname > /tmp/index.html && exec httpd -f -p 8080 -h /tmp']
          readinessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 1 }
          resources:
            requests: { cpu: 10m, memory: 16Mi }
            limits: { memory: 32Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts: [{ name: tmp, mountPath: /tmp }]
      volumes: [{ name: tmp, emptyDir: { sizeLimit: 1Mi } }]
---
apiVersion: v1
kind: Service
metadata: { name: ${NAME} }
spec:
  selector: { app: ${NAME} }
  ports: [{ port: 80, targetPort: 8080 }]
`;
