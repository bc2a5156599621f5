/** Runs in the network of a Pod. Prints a line for each connection and datagram that a program gets on port 514. */
import { createSocket } from 'node:dgram'
import { createServer } from 'node:net'

const server = createServer(socket => {
  console.log('connection')
  socket.on('error', () => {}).resume()
})
createSocket('udp4', () => console.log('datagram')).bind(514, () => server.listen(514, () => console.log('listening')))
