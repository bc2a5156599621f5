/** Lets the page of `metallbctl ui` use a lab: of this process, or of another one. */
import { sha256 } from '../../../adapters/system/hash.ts'
import { nodes } from '../../../api/index.ts'
import { Failed } from '../../../inspect/failed.ts'
import {
  Host,
  holderOf,
  inUserNamespace,
  type Lab,
  labDirectory,
  planLab,
  report,
  sendRequest,
  watchLanes,
} from '../../../lab/index.ts'
import type { KubeApi } from '../../../ports/index.ts'
import { runConsole } from '../../console/console.ts'
import type { LabControls } from '../../console/lab-routes.ts'
import { UsageError } from '../command.ts'
import { openInstallation } from '../installation.ts'
import { answerRequest } from './requests.ts'

function controlsOf(lab: Lab): LabControls {
  return {
    nodes: lab.plan.nodes.map(({ name }) => name),
    request: (verb, args) => answerRequest(lab, { verb, args }),
    watch: (address, send) => watchLanes(lab, address, send),
  }
}

/** Of a lab that `metallbctl lab up` has started. */
export async function controlsOfRunning(name: string, kube: Pick<KubeApi, 'list'>): Promise<LabControls> {
  const { length } = await kube.list(nodes)
  const [plan, dir] = [planLab(name, length), labDirectory(name)]
  const client = new Host(plan.client)
  return {
    nodes: plan.nodes.map(({ name }) => name),
    request: (verb, args) => sendRequest(dir, { verb, args }),
    watch: (address, send) => watchLanes({ plan, dir, client }, address, send),
  }
}

/** The kubeconfig of a running lab. @throws UsageError, Failed */
export function kubeconfigOf(name: string): string {
  planLab(name, 1)
  if (holderOf(name) === undefined)
    throw new UsageError(`no lab '${name}' is running: start one with 'metallbctl lab up --name ${name}'`)
  ensureReachable()
  return `${labDirectory(name)}/kubeconfig`
}

/** A browser of this machine is outside of the namespace. @throws Failed */
export function ensureReachable(): void {
  if (process.getuid?.() !== 0 || inUserNamespace())
    throw new Failed(
      'only root can open the page of a lab: other users have the lab in a network that browsers do not reach',
    )
}

/** Shows a lab of this process until the signal. Resolves when the page can be opened. */
export async function openPage(lab: Lab, signal: AbortSignal): Promise<void> {
  const live = await openInstallation({ kubeconfig: lab.kubeconfig }, 'metallb-system')
  const options = { hash: sha256 }
  await new Promise<void>((resolve, reject) => {
    const onAddress = (url: string) => {
      void report(`\nOpen ${url}`)
      resolve()
    }
    const given = { live, options, lab: controlsOf(lab), port: 0 }
    runConsole({ ...given, onAddress }, signal).catch(reject)
  })
}
