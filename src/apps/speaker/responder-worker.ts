// Entry point of the layer 2 responder's thread. It is separate so that the thread loads only what it needs: a smaller
// heap means shorter garbage collections, during which ARP requests wait.
import { type HealthzSetup, WithHealthz } from '../../adapters/linux/healthz/thread.ts'
import type { HeartbeatSetup } from '../../adapters/linux/heartbeat/messages.ts'
import { HeartbeatThread } from '../../adapters/linux/heartbeat/thread.ts'
import { runLayer2Worker } from '../../adapters/linux/layer2/worker.ts'

runLayer2Worker(data => {
  if (data === undefined) return undefined
  const { healthz, ...setup } = data as HeartbeatSetup & { readonly healthz?: HealthzSetup }
  const heartbeats = new HeartbeatThread(setup)
  return healthz === undefined ? heartbeats : new WithHealthz(heartbeats, healthz)
})
