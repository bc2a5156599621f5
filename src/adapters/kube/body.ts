import { finished, type Readable } from 'node:stream'
import { KubeError } from '../../ports/index.ts'

/** Collects the body of an answer. The stream fails with MALFORMED as soon as it has more than `limit` bytes. */
export function collect(body: Readable, limit: number): () => string {
  const chunks: Buffer[] = []
  let length = 0
  body.on('data', (chunk: Buffer) => {
    length += chunk.length
    if (length > limit) body.destroy(new KubeError('MALFORMED', `answer is longer than ${limit} bytes`))
    else chunks.push(chunk)
  })
  // The list is emptied, because a stream and its listeners stay in memory until the next full garbage collection.
  return () => (chunks.length === 1 ? chunks.pop()! : Buffer.concat(chunks.splice(0))).toString('utf8')
}

export function readText(body: Readable, limit: number): Promise<string> {
  const text = collect(body, limit)
  return new Promise((resolve, reject) => finished(body, error => (error ? reject(error) : resolve(text()))))
}
