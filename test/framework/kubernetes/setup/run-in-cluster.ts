/** Runs a program in a cluster of its own. Scenarios, the robustness test and the comparison all start this way. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type ClusterOptions, onClient, removeCluster, startCluster } from './start.ts'

export interface ClusterRun {
  readonly cluster: ClusterOptions
  /** The images that the nodes import. */
  readonly archives: readonly string[]
  /** It runs on the cluster's client. */
  readonly command: readonly string[]
  readonly keepsCluster?: boolean
}

/** True if the command succeeds. SIGINT and SIGTERM remove the cluster, and then end this process. */
export async function runInCluster({ cluster, archives, command, keepsCluster }: ClusterRun): Promise<boolean> {
  let interruption: Promise<never> | undefined
  const interrupt = () => {
    interruption ??= removeCluster(cluster).then(() => process.exit(1))
  }
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt)
  try {
    await startCluster(cluster, archives)
    console.log(`metallb: the cluster '${cluster.name}' is up`)
    const [program = '', ...args] = [...onClient(cluster), ...command]
    const [code] = await once(spawn(program, args, { stdio: 'inherit' }), 'exit')
    return code === 0
  } catch (error) {
    console.error(`metallb: the cluster '${cluster.name}' did not start: ${(error as Error).message}`)
    return false
  } finally {
    await interruption
    if (!keepsCluster) await removeCluster(cluster)
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt)
  }
}
