/**
 * Queries one daemon of FRR on the socket that vtysh uses. vtysh itself also connects to mgmtd, and when it
 * disconnects, FRR 10 loses the change that the reloader is making at that moment.
 */
import { connect } from 'node:net'
import { join } from 'node:path'

const TIMEOUT_MS = 10_000
/** A command ends with a zero byte. Its output ends with three, and a status that is zero for success. */
const REPLY = /^([^\0]*)\0{3}(.)/s

/** Returns the output of the command. Rejects if the daemon does not run, hangs or refuses the command. */
export async function queryFrrDaemon(folder: string, daemon: string, command: string): Promise<string> {
  const socket = connect({ path: join(folder, `${daemon}.vty`), signal: AbortSignal.timeout(TIMEOUT_MS) })
  const chunks: AsyncIterator<string> = socket.setEncoding('utf8')[Symbol.asyncIterator]()
  try {
    socket.write('enable\0')
    await readReply(chunks, daemon)
    socket.write(`${command}\0`)
    return await readReply(chunks, daemon)
  } finally {
    socket.destroy()
  }
}

async function readReply(chunks: AsyncIterator<string>, daemon: string): Promise<string> {
  let received = ''
  for (;;) {
    const { done, value } = await chunks.next()
    if (done) throw new Error(`${daemon} closed the connection`)
    received += value
    const [, output, status] = REPLY.exec(received) ?? []
    if (output === undefined) continue
    if (status !== '\0') throw new Error(`${daemon} refused the command: ${output.trim()}`)
    return output
  }
}
