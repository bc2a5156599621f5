/** Removes the Pods that this command has started itself. One for an import has root's power on its node. */
import type { Cluster } from '../cluster.ts'
import type { Host } from '../request.ts'
import { IMPORT_SELECTOR } from '../temporary-pods.ts'

const TIMEOUT = '--request-timeout=20s'

/**
 * It waits for no node, and only warns, to hide no other error. `known` has the names of those that were created, for
 * an API server that no longer answers.
 */
export async function removeTemporaryPods(
  { terminal }: Pick<Host, 'terminal'>,
  cluster: Pick<Cluster, 'kubectl' | 'namespace'>,
  known: readonly string[],
): Promise<void> {
  const kubectl = (...args: string[]) => cluster.kubectl([...args, IMPORT_SELECTOR, TIMEOUT], { isCleanup: true })
  const cause = await kubectl('delete', 'pods', '--force', '--wait=false').then(
    () => '',
    ({ message }) => `\n${message}`,
  )
  // A finalizer keeps a Pod although its deletion has succeeded.
  const remaining = await kubectl('get', 'pods', '--output=jsonpath={.items[*].metadata.name}').then(
    names => names.split(' ').filter(name => name !== ''),
    () => (cause === '' ? [] : known),
  )
  for (const name of remaining)
    terminal.print(`warning: the temporary Pod ${name} remains in ${cluster.namespace}. Delete it yourself.${cause}`)
}
