/** What the node agent tells its speaker. The passing of packets is not simulated, so a move resets connections. */
import { agentKeeping } from '../../../src/api/index.ts'
import type { Clock, Stream, StreamEvents, StreamTarget } from '../../../src/ports/index.ts'

export function connectToAgent(
  clock: Clock,
  whyNotKeeping: string | undefined,
  remote: StreamTarget,
  events: StreamEvents,
): Stream {
  const timer = clock.after(0, () => {
    events.connected()
    events.data(Buffer.from(`HTTP/1.0 200 OK\r\n\r\n${JSON.stringify(agentKeeping(whyNotKeeping))}`))
    events.closed('connection closed by peer')
  })
  return { local: undefined, remote, write: () => true, end: timer.cancel, destroy: timer.cancel }
}
