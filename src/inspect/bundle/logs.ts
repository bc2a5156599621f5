/** The logs of MetalLB's containers, as `kubectl logs` reads them, but masked. */

import type { PodResource } from '../../api/index.ts'
import type { ApiRequests } from '../source/index.ts'
import { isOwnContainer } from './harmless.ts'
import { redactLog } from './redact.ts'

/** The newest lines of each container; at some 300 bytes a line, 100 containers have less than 100 MiB. */
const LINES = 3000
const AT_A_TIME = 8

export interface Logs {
  readonly files: ReadonlyMap<string, string>
  readonly unread: readonly string[]
}

/** `since` is in seconds. If a container was restarted, the logs of its previous run are included. */
export async function gatherLogs(http: ApiRequests, pods: readonly PodResource[], since: number): Promise<Logs> {
  const files = new Map<string, string>()
  const unread: string[] = []
  const read = async (pod: PodResource, container: string, previous: boolean) => {
    const { namespace, name } = pod.metadata
    const query = `container=${encodeURIComponent(container)}&tailLines=${LINES}&timestamps=true`
    const times = previous ? '&previous=true' : `&sinceSeconds=${since}`
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/log?${query}${times}`
    const { status, text } = await http.request({ method: 'GET', path, accept: '*/*' })
    const file = `logs/${name}/${container}${previous ? '.previous' : ''}.log`
    if (status === 200) files.set(file, redactLog(text, isOwnContainer(pod, container)))
    else if (!previous) unread.push(`the log of ${name} ${container}: HTTP status ${status}`)
  }
  const requests = pods.flatMap(pod =>
    (pod.spec?.containers ?? []).flatMap(({ name = '' }) =>
      [false, true].map(previous => () => read(pod, name, previous)),
    ),
  )
  while (requests.length > 0) await Promise.all(requests.splice(0, AT_A_TIME).map(next => next()))
  return { files, unread }
}
