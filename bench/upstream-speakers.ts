/** Upstream's speakers beside ours, so that both are measured in the same minute on the same machine. */
import { resolve } from 'node:path'
import { BUSYBOX_IMAGE } from '../test/cluster/setup/components.ts'

export const UPSTREAM_NAMESPACE = 'upstream'
/** Where the container has the program. */
export const UPSTREAM_PROGRAM = '/upstream-speaker'

/** Arguments and probes are those of upstream's manifest, with ports that ours do not use. */
export function upstreamSpeakers(program: string): string {
  return `
apiVersion: v1
kind: Namespace
metadata: { name: ${UPSTREAM_NAMESPACE} }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: upstream }
roleRef: { kind: ClusterRole, name: cluster-admin }
subjects: [{ kind: ServiceAccount, name: default, namespace: ${UPSTREAM_NAMESPACE} }]
---
apiVersion: v1
kind: Secret
metadata: { name: memberlist, namespace: ${UPSTREAM_NAMESPACE} }
stringData: { secretkey: benchmark }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: speaker, namespace: ${UPSTREAM_NAMESPACE} }
spec:
  selector: { matchLabels: { app: upstream } }
  template:
    metadata: { labels: { app: upstream } }
    spec:
      hostNetwork: true
      containers:
        - name: speaker
          image: ${BUSYBOX_IMAGE}
          command: [${UPSTREAM_PROGRAM}, --port=9130, --health-probe-port=17482, --log-level=info]
          env:
            - { name: METALLB_NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: METALLB_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: METALLB_HOST, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
            - { name: METALLB_ML_BIND_ADDR, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: METALLB_ML_BIND_PORT, value: '7956' }
            - { name: METALLB_ML_LABELS, value: app=upstream }
            - { name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key }
          livenessProbe: { httpGet: { host: 127.0.0.1, port: 17482, path: /healthz }, initialDelaySeconds: 10 }
          readinessProbe: { httpGet: { host: 127.0.0.1, port: 17482, path: /readyz } }
          volumeMounts:
            - { name: program, mountPath: ${UPSTREAM_PROGRAM} }
            - { name: memberlist, mountPath: /etc/ml_secret_key }
      volumes:
        - { name: program, hostPath: { path: '${resolve(program)}', type: File } }
        - { name: memberlist, secret: { secretName: memberlist } }`
}
