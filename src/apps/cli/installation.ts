/** Connects the ports of `src/inspect/source` to a running cluster. */
import { type Access, type KubeClient, runInPod } from '../../adapters/kube/index.ts'
import { installationIn, type LiveCluster } from '../../inspect/source/index.ts'
import { openCluster } from './live.ts'
import { type SpeakerFlags, speakerClient } from './speakers.ts'

export interface Installation extends LiveCluster {
  readonly access: Access
  readonly kube: KubeClient
}

export interface InstallationFlags extends SpeakerFlags {
  readonly kubeconfig?: string
  readonly context?: string
}

/** `given` is the namespace of MetalLB, if the user named it. @throws CredentialsError, KubeError */
export async function openInstallation(values: InstallationFlags, given: string | undefined): Promise<Installation> {
  const { access, kube } = await openCluster(values)
  const namespace = await installationIn(given, kube)
  return {
    access,
    kube,
    http: kube.connection,
    runInPod: (pod, container, command) => runInPod(kube.connection, pod, container, command),
    speakers: speakerClient(access, values),
    clock: kube.connection.serverClock,
    namespace,
  }
}
