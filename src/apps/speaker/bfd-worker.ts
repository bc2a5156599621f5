// Entry point of the BFD thread. It is separate so that the thread loads only what it needs.
import { runBfdWorker } from '../../adapters/linux/bfd/worker.ts'

runBfdWorker()
