/**
 * Runs a command in a container, like `kubectl exec`. Each message of the protocol starts with its channel: 1 for the
 * command's output, 3 for its exit status.
 */
import { pods } from '../../api/index.ts'
import type { ObjectRef } from '../../core/kubernetes/object.ts'
import type { Connection } from './connection.ts'
import { objectPath } from './paths.ts'
import { CHANNELS, openWebSocket } from './websocket.ts'

const OUTPUT = 1
const STATUS = 3
const TIMEOUT_MS = 4000

/** Undefined if the command has not ended in time. Rejects with a KubeError if the API server refuses. */
export async function runInPod(
  connection: Connection,
  pod: ObjectRef,
  container: string,
  command: readonly string[],
): Promise<{ readonly isSuccess: boolean; readonly output: string } | undefined> {
  const query = new URLSearchParams({ container, stdout: 'true' })
  for (const word of command) query.append('command', word)
  const socket = await openWebSocket(connection, `${objectPath(pods, pod, 'exec')}?${query}`, CHANNELS)
  const messages: Buffer[] = []
  const timer = setTimeout(() => socket.terminate(), TIMEOUT_MS)
  await new Promise(resolve => {
    socket.on('message', message => messages.push(message as Buffer))
    socket.on('error', resolve)
    socket.on('close', resolve)
    socket.resume()
  })
  clearTimeout(timer)
  const textOf = (channel: number) =>
    Buffer.concat(messages.filter(([first]) => first === channel).map(message => message.subarray(1))).toString()
  const status = textOf(STATUS)
  return status === '' ? undefined : { isSuccess: status.includes('"status":"Success"'), output: textOf(OUTPUT) }
}
