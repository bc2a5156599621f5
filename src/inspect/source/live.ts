import type { ObjectRef } from '../../core/kubernetes/object.ts'
import type { Clock, KubeApi } from '../../ports/index.ts'
import type { SpeakerClient } from './speakers.ts'

/** The ports to a running cluster, with the permissions of the user. */
export interface LiveCluster {
  /** The namespace of MetalLB. */
  readonly namespace: string
  readonly kube: KubeApi
  readonly http: ApiRequests
  readonly speakers: SpeakerClient
  /** Has the API server's time, because the user's machine may have another. */
  readonly clock: Clock
  /** Undefined if the command does not end within a few seconds. @throws KubeError */
  runInPod(
    pod: ObjectRef,
    container: string,
    command: readonly string[],
  ): Promise<{ readonly isSuccess: boolean; readonly output: string } | undefined>
}

/** Requests to the API server that are not about objects: logs, its version, dry runs. */
export interface ApiRequests {
  /** Resolves with any status. @throws KubeError if there is no answer */
  request(request: {
    method: 'GET' | 'POST'
    path: string
    body?: string
    accept?: string
  }): Promise<{ readonly status: number; readonly text: string }>
}
