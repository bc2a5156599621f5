/**
 * Loaded into a daemon with `--import`. On SIGUSR2 it writes a heap snapshot of each thread into the folder
 * HEAP_SNAPSHOTS. Then it prints their names: `{"snapshots":["layer2","main"]}`.
 */
import { createWriteStream } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { writeHeapSnapshot } from 'node:v8'
import { isMainThread, type Worker } from 'node:worker_threads'

const workers = new Set<Worker>()
const fileOf = (thread: string) => join(process.env.HEAP_SNAPSHOTS!, thread)

if (isMainThread) {
  process.on('worker', worker => {
    workers.add(worker)
    worker.once('exit', () => workers.delete(worker))
  })
  process.on('SIGUSR2', async () => {
    const threads: string[] = []
    for (const worker of workers) {
      const thread = String(worker.threadName)
      await pipeline(await worker.getHeapSnapshot(), createWriteStream(fileOf(thread)))
      threads.push(thread)
    }
    writeHeapSnapshot(fileOf('main'))
    process.stdout.write(`${JSON.stringify({ snapshots: [...threads, 'main'] })}\n`)
  })
}
