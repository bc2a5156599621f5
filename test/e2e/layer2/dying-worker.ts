// A worker that crashes at its start while the directory DYING_WORKER has files, and deletes one of them each time.
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runLayer2Worker } from '../../../src/adapters/linux/layer2/worker.ts'

const directory = process.env.DYING_WORKER!
const [file] = readdirSync(directory)
if (file !== undefined) {
  rmSync(join(directory, file))
  throw new Error('died on purpose')
}
runLayer2Worker()
