/** Helm does not print the log of the chart's Job, so its user reads that with kubectl. */
import { jobs } from '../../../src/api/index.ts'
import type { Output } from '../../../src/lab/index.ts'
import { kube, kubectl, NAMESPACE } from '../../framework/kubernetes/cluster.ts'

/** Runs Helm, and adds the log of the Job that it has started to its error output. */
export async function withJobLog(helm: () => Promise<Output>): Promise<Output> {
  const listJobs = async () => (await kube.list(jobs, { namespace: NAMESPACE })).map(({ metadata }) => metadata)
  const earlier = new Set((await listJobs()).map(({ uid }) => uid))
  const output = await helm()
  const job = (await listJobs()).find(({ uid }) => !earlier.has(uid))
  return job ? { ...output, stderr: output.stderr + (await kubectl('logs', `job/${job.name}`)) } : output
}
