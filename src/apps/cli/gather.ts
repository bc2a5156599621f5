/** What `explain` and `diagnose` know about a Service: from the cluster, from files, or from a bundle. */
import { type Gathered, gatherAbout, type ProbeOptions } from '../../inspect/diagnose/index.ts'
import { clusterOf, installationIn, NOT_ASKED, type WebhookTest } from '../../inspect/source/index.ts'
import { openBundle } from './bundle/file.ts'
import { readObjectFiles } from './files.ts'
import { type InstallationFlags, openInstallation } from './installation.ts'

/**
 * `key` is the Service, `installation` the namespace of MetalLB if it was given. Tests are made only in a cluster.
 * @throws KubeError, CredentialsError, UnreadableFile
 */
export async function gatherFacts(
  values: InstallationFlags & { readonly file?: string[] },
  { key, installation }: { readonly key: string; readonly installation: string | undefined },
  webhook: WebhookTest,
  probe?: ProbeOptions,
): Promise<Gathered> {
  const { file } = values
  if (file === undefined) return await gatherAbout(await openInstallation(values, installation), key, webhook, probe)
  const bundle = file.length === 1 ? await openBundle(file[0]!, key) : undefined
  if (bundle !== undefined) return { ...bundle, isLive: false }
  const cluster = clusterOf(readObjectFiles(file), await installationIn(installation))
  return { cluster, answers: NOT_ASKED, isLive: false }
}
