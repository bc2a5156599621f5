import type { DatagramSocket, Task } from '../../../ports/index.ts'
import { headerOf } from '../../../protocols/holders/index.ts'

/** A starting speaker waits until the rules answer its query. Where the kernel cannot have them, this answers. */
export function withoutRules(socket: DatagramSocket): Task {
  return {
    name: 'answers to the speaker',
    start: () =>
      socket.receive(({ data, from, port }) => {
        if (from === '127.0.0.1' && data.join() === headerOf('query').join()) socket.send(data, from, port)
      }),
    stop: () => socket.close(),
  }
}
