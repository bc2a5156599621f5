/**
 * Aborts requests. Node's AbortSignal is an EventTarget, which is expensive to create and to listen to for each of
 * thousands of writes.
 */

/** The part of an AbortSignal that requests use. */
export interface RequestSignal {
  readonly reason: unknown
  throwIfAborted(): void
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

interface RequestAborter {
  readonly signal: RequestSignal
  abort(reason: Error): void
}

/** Its signal also follows that of the caller, if there is one. */
export function requestAborter(caller: AbortSignal | undefined): RequestAborter {
  if (caller === undefined) return new PlainAborter()
  const own = new AbortController()
  return { signal: AbortSignal.any([own.signal, caller]), abort: reason => own.abort(reason) }
}

/** Calls `end` if the signal is aborted before the request closes. */
export function endOnAbort(request: NodeJS.EventEmitter, signal: RequestSignal, end: (error: Error) => void): void {
  const listener = () => end(new Error('The operation was aborted', { cause: signal.reason }))
  signal.addEventListener('abort', listener)
  request.on('close', () => signal.removeEventListener('abort', listener))
}

export async function unlessAborted<T>(promise: Promise<T>, signal: RequestSignal): Promise<T> {
  signal.throwIfAborted()
  let abort = () => {}
  const aborted = new Promise<never>((_, reject) => {
    abort = () => reject(signal.reason)
  })
  signal.addEventListener('abort', abort)
  try {
    return await Promise.race([promise, aborted])
  } finally {
    signal.removeEventListener('abort', abort)
  }
}

class PlainAborter implements RequestAborter, RequestSignal {
  readonly signal: RequestSignal = this
  reason: Error | undefined
  #listeners: readonly (() => void)[] = []

  abort(reason: Error): void {
    this.reason = reason
    for (const listener of this.#listeners) listener()
  }

  throwIfAborted(): void {
    if (this.reason !== undefined) throw this.reason
  }

  addEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners = [...this.#listeners, listener]
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners = this.#listeners.filter(other => other !== listener)
  }
}
