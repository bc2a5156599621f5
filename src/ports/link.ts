/** A raw socket on an Ethernet interface. It transfers whole frames and never blocks. */
export interface Link {
  /**
   * Sends a whole frame including its header. The buffer can be reused at once.
   * @throws if the link is down or gone, or its queue is full (`isQueueFull`)
   */
  send(frame: Uint8Array): void
  /**
   * Copies the next received frame into the buffer, cut to the buffer's size, and returns its length. Returns -1 if
   * there is no frame. Does not return frames that this socket sent.
   */
  receive(into: Uint8Array): number
  /** The number of frames dropped since the last call because they were not read in time. */
  dropped?(): number
  /** After this, no frames are received, and sending throws. */
  close(): void
}

/**
 * Whether `send` failed only because earlier frames still wait: in the socket's buffer (EWOULDBLOCK), or in the
 * interface's queue (ENOBUFS).
 */
export function isQueueFull(error: unknown): boolean {
  const { code } = error as { code?: string }
  return code === 'EWOULDBLOCK' || code === 'ENOBUFS'
}
