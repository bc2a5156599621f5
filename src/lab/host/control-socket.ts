/** The control socket of a running lab: commands send one line of JSON over a Unix socket and receive one. */
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

export interface Request {
  readonly verb: string
  readonly args: readonly string[]
}

/** The text to print, or the message and code of an error. */
export type Reply = { readonly text: string } | { readonly error: string; readonly code?: string }

const socketPath = (dir: string) => join(dir, 'control.sock')

export async function serveRequests(dir: string, handle: (request: Request) => Promise<string>): Promise<Server> {
  rmSync(socketPath(dir), { force: true })
  const server = createServer(socket => {
    socket.on('error', () => socket.destroy())
    const lines = createInterface({ input: socket }).on('error', () => {}) // it repeats the errors of the socket
    lines.once('line', async line => {
      socket.end(`${JSON.stringify(await replyTo(line, handle))}\n`)
    })
  })
  server.listen(socketPath(dir))
  await once(server, 'listening')
  return server
}

/**
 * Sends a request to the lab and returns the text of its reply. Rejects if the request fails or the lab is not ready.
 */
export async function sendRequest(dir: string, request: Request): Promise<string> {
  const socket = connect(socketPath(dir))
  await once(socket, 'connect').catch(() => {
    throw new Error('the lab accepts no commands while it is starting or stopping')
  })
  socket.write(`${JSON.stringify(request)}\n`)
  const reply = JSON.parse(await firstLine(socket)) as Reply
  if ('error' in reply) throw Object.assign(new Error(reply.error), { code: reply.code })
  return reply.text
}

async function replyTo(line: string, handle: (request: Request) => Promise<string>): Promise<Reply> {
  try {
    return { text: await handle(JSON.parse(line) as Request) }
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException
    return { error: message, code }
  }
}

async function firstLine(socket: Socket): Promise<string> {
  for await (const line of createInterface({ input: socket })) return line
  throw new Error('the lab ended without a reply')
}
