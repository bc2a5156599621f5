/** The Pods that this command starts itself, and removes again. */
import type { Pod, Workload } from './objects.ts'

/** It gets the power of root on each node, so a digest fixes its contents: that of the index for all architectures. */
export const IMPORT_IMAGE =
  'docker.io/library/busybox:1.37.0@sha256:9db7b59979c38555a39def84a31fb98b5296952f9e3afd4f6f11f05b07adfab0'
export const IMPORT_APP = 'metallb-image-import'
export const IMPORT_SELECTOR = `--selector=app=${IMPORT_APP}`
/** If this command is killed, the Pod ends by itself. */
const MAX_POD_SECONDS = 900

/** It can run the node's ctr. */
export function importPod(nodeName: string, image: string): Pod {
  const container = {
    name: 'import',
    image,
    command: ['sh', '-c', `trap exit TERM; sleep ${MAX_POD_SECONDS} & wait`],
    volumeMounts: [{ name: 'host', mountPath: '/host', readOnly: true }],
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'], add: ['SYS_CHROOT'] },
      seLinuxOptions: { type: 'spc_t' }, // SELinux keeps other containers from containerd's socket
    },
  }
  return podOn(nodeName, { containers: [container], volumes: [{ name: 'host', hostPath: { path: '/' } }] })
}

/** It has no privileges. It pulls the images as the Pods of this workload will, and only prints their version. */
export function pullTestPod(nodeName: string, references: readonly string[], { spec }: Workload): Pod {
  const { imagePullSecrets, serviceAccountName }: NonNullable<Pod['spec']> = spec.template.spec
  const containers = references.map((image, index) => ({
    name: `image-${index}`,
    image,
    args: ['--version'],
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] }, runAsUser: 65534 },
  }))
  return podOn(nodeName, { containers, imagePullSecrets, serviceAccountName })
}

function podOn(nodeName: string, spec: object): Pod {
  const common = {
    nodeName,
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    automountServiceAccountToken: false,
    tolerations: [{ operator: 'Exists' }],
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: '', generateName: `${IMPORT_APP}-`, labels: { app: IMPORT_APP } },
    spec: { ...common, ...spec },
  }
}
