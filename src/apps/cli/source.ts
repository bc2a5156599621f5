/** Where the commands that only read get their facts: from the cluster, from files, or from a bundle. */
import { recordedIn } from '../../inspect/bundle/index.ts'
import { gatherAbout, type ProbeOptions, type ServiceFacts } from '../../inspect/diagnose/index.ts'
import {
  type Cluster,
  clusterOf,
  installationIn,
  listCluster,
  NOT_QUERIED,
  type Scope,
  type WebhookTest,
} from '../../inspect/source/index.ts'
import { type Observed, observe, type Selection } from '../../inspect/status/index.ts'
import { openBundle } from './bundle/file.ts'
import { readObjectFiles } from './files.ts'
import { type Installation, type InstallationFlags, openInstallation } from './installation.ts'

/** The methods throw KubeError and CredentialsError. */
export interface Source {
  /** Of MetalLB. */
  readonly namespace: string
  /** The namespace of the user's context. Its Services are read if those of all namespaces may not be. */
  readonly own?: string
  /** Absent for files and bundles. */
  readonly live?: Installation
  /** The objects that `status` and `get` are made from. */
  list(scope: Omit<Scope, 'namespace'>): Promise<Cluster>
  /** All that `status` and the forecast are made from. */
  observe(selection: Selection): Promise<Observed>
  /** What is known about the Service `key`. Tests are made only in a cluster. */
  gather(key: string, webhook: WebhookTest, probe?: ProbeOptions): Promise<ServiceFacts>
}

/** `installation` is the namespace of MetalLB, if it was given. @throws KubeError, CredentialsError, UnreadableFile */
export async function openSource(
  values: InstallationFlags & { readonly file?: string[] },
  installation: string | undefined,
): Promise<Source> {
  const { file } = values
  if (file === undefined) return liveSource(await openInstallation(values, installation))
  const bundle = file.length === 1 ? await openBundle(file[0]!) : undefined
  if (bundle === undefined) return fileSource(file, await installationIn(installation))
  const { objects, facts } = bundle
  const list = async () => recordedIn(objects, facts, undefined, 'status').cluster
  return {
    namespace: facts.namespace,
    list,
    observe: async selection => ({ cluster: await list(), isFromFiles: true, selection }),
    gather: async key => ({ ...recordedIn(objects, facts, key), isLive: false }),
  }
}

export function liveSource(live: Installation): Source {
  const { namespace, kube } = live
  const own = live.access.namespace ?? 'default'
  const list: Source['list'] = scope => listCluster(kube, { ...scope, namespace }, [], 'status')
  return {
    namespace,
    own,
    live,
    list,
    observe: selection => observe(live, list({ own: selection.namespace ?? own }), selection),
    gather: (key, webhook, probe) => gatherAbout(live, key, webhook, probe),
  }
}

function fileSource(paths: readonly string[], namespace: string): Source {
  const cluster = clusterOf(readObjectFiles(paths), namespace)
  // Files without any of the speakers' statuses do not say that nothing is announced.
  const hasStatuses = cluster.l2Statuses.length > 0 || Boolean(cluster.bgpStatuses?.length)
  const listed = hasStatuses ? cluster : { ...cluster, bgpStatuses: undefined }
  return {
    namespace,
    list: async () => listed,
    observe: async selection => ({ cluster: listed, isFromFiles: true, selection }),
    gather: async () => ({ cluster, answers: NOT_QUERIED, isLive: false }),
  }
}
