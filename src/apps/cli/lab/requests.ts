/** Requests to a running lab, such as `metallbctl lab kill`, and their answers. */
import { join } from 'node:path'
import { table } from '../../../adapters/system/terminal.ts'
import { services } from '../../../api/kubernetes/index.ts'
import { inUserNamespace, type Lab, NETWORKS, type Network, type Request } from '../../../lab/index.ts'
import { UsageError } from '../command.ts'
import { ownCommand } from '../own-command.ts'

interface Verb {
  readonly usage: string
  readonly summary: string
  run(lab: Lab, args: readonly string[]): Promise<string>
}

const checkCount = (args: readonly string[], least: number, most = least) => {
  if (args.length < least || args.length > most) throw new UsageError()
}

export const VERBS: Readonly<Record<string, Verb>> = {
  status: { usage: '', summary: 'show nodes, processes, Services and faults', run: lab => labStatus(lab) },
  kill: {
    usage: 'NODE',
    summary: 'kill a node: SIGKILL for its processes, links down',
    run: async (lab, args) => {
      checkCount(args, 1)
      await lab.kill(args[0]!)
      return `${args[0]} is dead`
    },
  },
  freeze: {
    usage: 'NODE|PROCESS',
    summary: 'suspend a node, or one process such as speaker-node1 (SIGSTOP)',
    run: async (lab, args) => {
      checkCount(args, 1)
      lab.freeze(args[0]!)
      return `${args[0]} is frozen`
    },
  },
  cut: {
    usage: 'MACHINE [lan|mgmt|both]',
    summary: 'disconnect its network cable; default: lan',
    run: async (lab, args) => {
      checkCount(args, 1, 2)
      await lab.cut(args[0]!, networksOf(args[1] ?? 'lan'))
      return `${args[0]} is cut off (${args[1] ?? 'lan'})`
    },
  },
  partition: {
    usage: 'A,B C,D …',
    summary: 'split the LAN into groups that do not reach each other',
    run: async (lab, args) => {
      checkCount(args, 2, Number.POSITIVE_INFINITY)
      await lab.partition(args.map(group => group.split(',')))
      return `partitioned: ${args.join(' | ')}`
    },
  },
  loss: {
    usage: 'MACHINE PERCENT',
    summary: 'drop this share of the frames to and from the machine',
    run: async (lab, args) => {
      checkCount(args, 2)
      if (!/^(100|\d\d?)$/.test(args[1]!)) throw new UsageError()
      await lab.loss(args[0]!, Number(args[1]))
      return `${args[0]} loses ${args[1]} % each way`
    },
  },
  restart: {
    usage: 'apiserver|controller|speaker-NODE',
    summary: 'restart a process (SIGTERM)',
    run: async (lab, args) => {
      checkCount(args, 1)
      await restart(lab, args[0]!)
      return `${args[0]} was restarted`
    },
  },
  heal: {
    usage: '',
    summary: 'repair all faults and start killed nodes',
    run: async (lab, args) => {
      checkCount(args, 0)
      await lab.heal()
      return 'healed'
    },
  },
}

/** Its message is the usage, to be printed as it is. The code also arrives from the supervisor of a lab. */
export class Usage extends UsageError {
  readonly code = 'USAGE'
}

/** Rejects with Usage if the arguments are wrong. */
export async function answerRequest(lab: Lab, { verb, args }: Request): Promise<string> {
  // Only the page of `metallbctl ui` asks this.
  if (verb === 'faults')
    return JSON.stringify(Object.fromEntries(lab.plan.nodes.map(({ name }) => [name, lab.faultsOf(name)])))
  const known = Object.hasOwn(VERBS, verb) ? VERBS[verb]! : undefined
  if (known === undefined) throw new Error(`the lab does not know the request '${verb}'`)
  return await known.run(lab, args).catch(error => {
    throw error instanceof UsageError ? new Usage(`usage: metallbctl lab ${verb} ${known.usage}`) : error
  })
}

function networksOf(name: string): readonly Network[] {
  if (name === 'both') return NETWORKS
  const network = NETWORKS.find(candidate => candidate === name)
  if (network === undefined) throw new UsageError()
  return [network]
}

async function restart(lab: Lab, process: string): Promise<void> {
  if (process === 'apiserver') await lab.apiserver.restart()
  else if (process === 'controller') await lab.restartController()
  else if (process.startsWith('speaker-')) await lab.restartSpeaker(process.slice('speaker-'.length))
  else throw new UsageError()
}

export async function labStatus(lab: Lab): Promise<string> {
  const running = (name: string) => (lab.pid(name) === undefined ? 'not running' : `pid ${lab.pid(name)}`)
  const machines = lab.machines.map(({ name, address, mac }) => [
    name,
    address,
    mac,
    name.startsWith('node') ? `speaker ${running(`speaker-${name}`)}` : '',
    lab.faultsOf(name).join(', ') || 'ok',
  ])
  const control = [
    'control',
    '10.254.0.1',
    '',
    `API server ${running('apiserver')}, controller ${running('controller')}`,
  ]
  const parts = [
    table([['MACHINE', 'ADDRESS', 'MAC', 'PROCESSES', 'STATE'], ...machines, control]),
    lab.pid('apiserver') === undefined ? 'The API server is not running.' : await serviceTable(lab),
    `${kubectlHint(lab)}\nLogs: ${join(lab.dir, 'logs')}`,
  ]
  return parts.join('\n\n')
}

export function kubectlHint({ kubeconfig, plan: { name } }: Lab): string {
  return inUserNamespace()
    ? `For kubectl: ${ownCommand()} lab exec --name ${name} control kubectl …`
    : `For kubectl: export KUBECONFIG=${kubeconfig}`
}

async function serviceTable(lab: Lab): Promise<string> {
  const list = (await lab.kube.list(services)).filter(({ spec }) => spec?.type === 'LoadBalancer')
  const rows = await Promise.all(
    list.map(async ({ metadata, status }) => {
      const address = status?.loadBalancer?.ingress?.[0]?.ip
      const owner = address === undefined ? '' : ((await lab.owner(address)) ?? 'nobody')
      return [`${metadata.namespace}/${metadata.name}`, address ?? 'no address', owner]
    }),
  )
  return rows.length === 0
    ? 'No Services of type LoadBalancer.'
    : table([['SERVICE', 'ADDRESS', 'ANSWERED BY'], ...rows])
}
