/**
 * The web server in every Pod of the lab. It returns the names of Pod and node and the address of the client. After a
 * request for an upgrade it keeps the connection open, and echoes. `/download` never ends.
 */
import { createServer, type ServerResponse } from 'node:http'

const { POD_NAME, NODE_NAME, PORT } = process.env

/** 2 MB/s at most. */
function download(response: ServerResponse): void {
  response.write(Buffer.alloc(40_000), error => error ?? setTimeout(download, 20, response))
}

createServer((request, response) => {
  if (request.url === '/download') return download(response)
  const client = request.socket.remoteAddress?.replace(/^::ffff:/, '')
  response.writeHead(200, { 'content-type': 'text/plain', connection: 'close' })
  response.end(`pod=${POD_NAME} node=${NODE_NAME} client=${client}\n`)
})
  .on('upgrade', (_, socket) => socket.on('error', () => {}).pipe(socket))
  .listen(Number(PORT), () => process.send?.('listening'))
