// Entry point of the layer 2 responder's thread. It is separate so that the thread loads only what it needs: a smaller
// heap means shorter garbage collections, during which ARP requests wait.
import type { HeartbeatSetup } from '../../adapters/linux/heartbeat/messages.ts'
import { HeartbeatThread } from '../../adapters/linux/heartbeat/thread.ts'
import { runLayer2Worker } from '../../adapters/linux/layer2/worker.ts'

runLayer2Worker(data => (data === undefined ? undefined : new HeartbeatThread(data as HeartbeatSetup)))
