import type { Datagram, DatagramSocket, Task } from '../../../ports/index.ts'
import { headerOf } from '../../../protocols/holders/index.ts'

/** A starting speaker waits until the rules answer its query. Where the kernel refuses them, the agent answers. */
export function answerQuery(socket: DatagramSocket, { data, from, port }: Datagram): void {
  if (from === '127.0.0.1' && data.join() === headerOf('query').join()) socket.send(data, from, port)
}

export function withoutRules(socket: DatagramSocket): Task {
  return {
    name: 'answers to the speaker',
    start: () => socket.receive(datagram => answerQuery(socket, datagram)),
    stop: () => socket.close(),
  }
}
