import assert from 'node:assert/strict'
import { linuxStreams } from '../../../src/adapters/linux/sockets/tcp.ts'
import type { TcpAoKey } from '../../../src/core/config/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { kernelLacks } from '../skip.ts'

const KEY: TcpAoKey = { sendId: 1, receiveId: 1, algorithm: 'hmac-sha-1-96', secret: 'probe' }

/** Sets a key on a listener. A signed connection to a closed port would hang, because no signed reset comes. */
export async function whyNoTcpAo(): Promise<string | undefined> {
  const address = parseAddress('127.0.0.1')!
  try {
    const listener = await linuxStreams.listen({ address, port: 0, keys: [{ address, aoKeys: [KEY] }] }, () =>
      assert.fail('nobody has the key'),
    )
    await listener.close()
    return undefined
  } catch (error) {
    assert.equal((error as Error).message, 'the kernel has no TCP-AO (Linux 6.7 with CONFIG_TCP_AO)')
    return kernelLacks('TCP-AO')
  }
}
