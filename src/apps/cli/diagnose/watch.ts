/** `metallbctl diagnose service NS/NAME --watch`: prints what changes, and a summary at the end. */

import { setTimeout as pause } from 'node:timers/promises'
import { endpointSlices, type PodResource, pods, SERVICE_NAME_LABEL, services } from '../../../api/index.ts'
import {
  type Change,
  changesBetween,
  type Observation,
  observe,
  summaryOfChanges,
} from '../../../inspect/diagnose/index.ts'
import { type KubeApi, KubeError } from '../../../ports/index.ts'
import type { Sources } from '../gather.ts'
import { installationIn } from '../installation.ts'
import { openCluster } from '../live.ts'
import { speakerClient } from '../speakers.ts'

const EVERY_MS = 1000

/** Until the signal, or an interrupt. Resolves with the number of changes. */
export async function watchService(
  values: Sources,
  key: string,
  installation: string | undefined,
  signal: AbortSignal,
): Promise<number> {
  const { access, kube } = await openCluster(values)
  const speakers = speakerClient(access, values)
  const within = await installationIn(installation, kube)
  const [namespace, name] = key.split('/') as [string, string]
  const look = async (): Promise<Observation> => {
    const [service, slices, found] = await Promise.all([
      kube.get(services, { namespace, name }).catch(ifMissing),
      kube.list(endpointSlices, { namespace, labelSelector: `${SERVICE_NAME_LABEL}=${name}` }),
      podsIn(kube, within),
    ])
    return observe({
      service,
      endpointSlices: slices,
      pods: found,
      answers: await speakers.aboutService(key, found),
    })
  }
  const print = (text: string) => process.stdout.write(`${new Date().toISOString().slice(11, 19)}  ${text}\n`)
  let before = await look()
  print(`watching Service ${key}, until you press Ctrl-C`)
  for (const [about, { kind, is }] of before) if (kind !== 'pods' && kind !== 'speakers') print(`${about} ${is}`)
  const changes: Change[] = []
  let isLost = false
  while (!signal.aborted) {
    await pause(EVERY_MS, undefined, { signal }).catch(() => {})
    if (signal.aborted) break
    try {
      const after = await look()
      if (isLost) print('the cluster answers again')
      isLost = false
      const found = changesBetween(before, after)
      for (const { text } of found) print(text)
      changes.push(...found)
      before = new Map(
        [...before]
          .filter(([about, { kind }]) => !['endpoints', 'pods'].includes(kind) && !after.has(about))
          .concat([...after]),
      )
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      if (!isLost) print(`the cluster cannot be asked: ${error.message}`)
      isLost = true
    }
  }
  const summary = changes.length === 0 ? ['nothing changed'] : summaryOfChanges(changes)
  process.stdout.write(`\nSummary\n${summary.map(line => `  ${line}\n`).join('')}`)
  return changes.length
}

function ifMissing(error: unknown): undefined {
  if (error instanceof KubeError && error.code === 'NOT_FOUND') return undefined
  throw error
}

/** None where the user may not list them: then no speaker can be asked either. */
async function podsIn(kube: Pick<KubeApi, 'list'>, namespace: string): Promise<PodResource[]> {
  try {
    return await kube.list(pods, { namespace })
  } catch (error) {
    if (error instanceof KubeError && error.code === 'FORBIDDEN') return []
    throw error
  }
}
