import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { parseLabelSelector } from '../../core/kubernetes/selector-text.ts'
import { answer, status } from './scripted-api.ts'

const PATH = /^\/apis?\/(?:[^/]+\/)?v1\w*\/(?:namespaces\/([^/]+)\/)?([^/]+)(?:\/(.+))?$/

/**
 * An API server whose objects never change, for tests of commands that only read. It has every kind, also those that
 * `src/lab/apiserver` lacks. `refusals` has the status and message for requests such as `GET nodes`. A request for a
 * path in `unanswered` loses its connection.
 */
export async function serveObjects(
  objects: readonly KubeObject[],
  refusals: Readonly<Record<string, readonly [status: number, message: string]>> = {},
  unanswered: readonly string[] = [],
) {
  const requests: string[] = []
  const server = createServer((request, response) => {
    requests.push(`${request.method} ${request.url}`)
    const { pathname, searchParams } = new URL(request.url!, 'http://localhost')
    if (unanswered.includes(pathname)) return response.destroy()
    const [, namespace, plural = '', name] = PATH.exec(pathname) ?? []
    const refusal = refusals[`${request.method} ${plural}`]
    if (refusal !== undefined) return answer(response, refusal[0], status(refusal[0], '', refusal[1]))
    if (searchParams.has('watch')) return response.flushHeaders()
    const labels = parseLabelSelector(searchParams.get('labelSelector') ?? '')
    if ('error' in labels) return answer(response, 400, status(400, 'BadRequest', labels.error))
    const onlyName = searchParams.get('fieldSelector')?.match(/^metadata\.name=(.*)/)?.[1]
    const items = objects.filter(
      ({ kind = '', metadata }) =>
        (onlyName === undefined || metadata.name === onlyName) &&
        [`${kind}s`, `${kind}es`].some(one => one.toLowerCase() === plural) &&
        (namespace === undefined || metadata.namespace === namespace) &&
        labels.test(metadata.labels ?? {}),
    )
    if (name === undefined) return answer(response, 200, { metadata: { resourceVersion: '1' }, items })
    const found = items.find(({ metadata }) => metadata.name === name)
    answer(response, found ? 200 : 404, found ?? status(404, 'NotFound', `${name} not found`))
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const kubeconfig = {
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    clusters: [{ name: 'test', cluster: { server: url } }],
    users: [{ name: 'test', user: { token: 'token-of-the-test' } }],
  }
  return {
    url,
    /** The text of a kubeconfig for it. */
    kubeconfig: JSON.stringify(kubeconfig),
    /** As `GET /path?query`, in order. */
    requests,
    close() {
      server.close()
      server.closeAllConnections()
    },
  }
}
