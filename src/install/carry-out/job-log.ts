/** Helm only says that the chart's Job has failed. The reason is in the Job's log. */
import type { Cluster } from '../cluster.ts'

/** The name of the Job ends with a hash of its Pod. */
const JOB_NAME = /[a-z0-9][a-z0-9-]*-[0-9a-f]{8}\b/

/** Adds the log to Helm's error, if that names a failed hook. */
export async function rethrowWithJobLog(cluster: Pick<Cluster, 'kubectl'>, error: Error): Promise<never> {
  const [, failure = ''] = /post-(?:install|upgrade)(.*)/s.exec(error.message) ?? []
  const [job] = JOB_NAME.exec(failure) ?? []
  if (job === undefined) throw error
  const log = await cluster.kubectl(['logs', `job/${job}`]).catch(({ message }) => `It cannot be read: ${message}`)
  throw new Error(`${error.message}\n\nThe log of the Job ${job}:\n${log.trim()}`, { cause: error })
}
