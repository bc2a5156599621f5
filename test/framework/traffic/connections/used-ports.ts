/** What a busy host, such as a proxy, leaves behind on the nodes. */
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import type { Host } from '../../../../src/lab/index.ts'

const CLIENT = fileURLToPath(new URL('short-client.ts', import.meta.url))

/**
 * Makes a short connection from each of the ports that `OpenConnections` takes with the same arguments. For two
 * minutes, conntrack then has an entry in TIME_WAIT for each. A busy host meets such entries by chance.
 */
export async function usePorts(
  client: Host,
  addresses: readonly string[],
  count: number,
  firstPort: number,
): Promise<void> {
  const { code, stderr } = await client.exec([process.execPath, CLIENT, String(count), String(firstPort), ...addresses])
  assert.equal(code, 0, stderr)
}
