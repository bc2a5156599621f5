/** The first page of a bug report. */

import type { KubeObject } from '../../core/kubernetes/object.ts'
import { counted } from '../../core/text/words.ts'
import type { Diagnosis } from '../diagnose/index.ts'

export interface Summarized {
  readonly objects: ReadonlyMap<string, readonly KubeObject[]>
  readonly unread: readonly string[]
  /** What the API server says at /version. */
  readonly version: string
  readonly diagnosis?: Diagnosis | undefined
}

interface Workload extends KubeObject {
  readonly spec?: { readonly template?: { readonly spec?: { readonly containers?: { readonly image?: string }[] } } }
}

interface NodeInfo extends KubeObject {
  readonly status?: { readonly nodeInfo?: Readonly<Record<'kernelVersion' | 'osImage' | 'kubeletVersion', string>> }
}

export function summaryOf({ objects, unread, version, diagnosis }: Summarized): string {
  const [, kubernetes = 'unknown'] = /"gitVersion":\s*"([^"]*)"/.exec(version) ?? []
  const workloads = [...(objects.get('deployments') ?? []), ...(objects.get('daemonsets') ?? [])] as Workload[]
  const nodes = (objects.get('nodes') ?? []) as NodeInfo[]
  const systems = new Set(
    nodes.flatMap(({ status: { nodeInfo } = {} }) =>
      nodeInfo ? `${nodeInfo.osImage}, Linux ${nodeInfo.kernelVersion}` : [],
    ),
  )
  const lines = [
    '# MetalLB bug report',
    '',
    diagnosis === undefined ? 'No Service was named.' : verdictLine(diagnosis),
    '',
    `- Kubernetes ${kubernetes}, ` +
      `${counted(nodes.length, 'node')}${systems.size === 0 ? '' : `: ${[...systems].join('; ')}`}`,
    ...workloads.map(({ metadata: { namespace, name }, spec }) => {
      const images = (spec?.template?.spec?.containers ?? []).flatMap(({ image }) => image ?? [])
      return `- ${namespace}/${name}: ${images.join(', ')}`
    }),
    ...(unread.length === 0 ? [] : ['', `Could not be read: ${unread.join(', ')}`]),
  ]
  return `${lines.join('\n')}\n`
}

function verdictLine({ subject, verdict: { status, phase, summary } }: Diagnosis): string {
  return `**${subject}**: ${status === 'fail' ? `${phase} check failed: ` : ''}${summary}`
}
