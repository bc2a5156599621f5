/**
 * Runs on a machine of a lab, for the tests of a changing prefix.
 *
 *   hold ADDRESS …        keeps connections busy until SIGTERM, then prints how many got their response
 *   advertise MAC FRAME   sends one frame, given in hex, to this MAC
 */
import { once } from 'node:events'
import { connect } from 'node:net'
import { networkInterfaces } from 'node:os'
import { openRouterLink } from '../../../src/adapters/linux/sockets/router-link.ts'

const CONNECTIONS_EACH = 4

/** Each connection sends the header of one request, a line at a time. */
async function hold(addresses: readonly string[]): Promise<void> {
  const sockets = addresses.flatMap(host => Array.from({ length: CONNECTIONS_EACH }, () => connect({ host, port: 80 })))
  await Promise.all(sockets.map(socket => once(socket, 'connect')))
  const answers = sockets.map(
    socket =>
      new Promise<boolean>(resolve => {
        socket.once('data', data => resolve(data.includes(' 200 ')))
        socket.on('error', () => {}).on('close', () => resolve(false))
        socket.setTimeout(10_000, () => socket.destroy())
      }),
  )
  const send = (text: string) => {
    for (const socket of sockets) socket.write(text)
  }
  send('GET /static HTTP/1.0\r\n')
  const timer = setInterval(() => send('a: b\r\n'), 200)
  const stopped = once(process, 'SIGTERM')
  console.log(sockets.length)
  await stopped
  clearInterval(timer)
  send('\r\n')
  console.log((await Promise.all(answers)).filter(Boolean).length)
  for (const socket of sockets) socket.destroy()
}

function advertise(mac: string, hex: string): void {
  const interfaceIndex = networkInterfaces().eth0!.find(({ scopeid }) => scopeid)!.scopeid!
  const link = openRouterLink(interfaceIndex)
  link.send(Buffer.from(mac.replaceAll(':', '') + hex.slice(12), 'hex'))
  link.close()
}

const [command, ...args] = process.argv.slice(2)
if (command === 'hold') await hold(args)
else advertise(args[0]!, args[1]!)
