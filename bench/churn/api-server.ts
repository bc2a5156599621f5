/** Kubernetes' own API server and etcd, without kubelets and controllers. */
import { generateKeyPairSync } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parse } from 'yaml'
import { Connection, KubeClient, loadAccess } from '../../src/adapters/kube/index.ts'
import { systemClock } from '../../src/adapters/system/clock.ts'
import { systemRandom } from '../../src/adapters/system/random.ts'
import { createPki, issueUser, kubeconfig } from '../../src/lab/apiserver/index.ts'
import { NAMESPACE } from '../../src/lab/cluster/objects.ts'
import type { Processes } from '../../src/lab/host/processes.ts'
import { labDirectory, type Plan, waitFor } from '../../src/lab/index.ts'
import { CONTROL_ADDRESS } from '../../src/lab/network/topology.ts'
import { ETCD_3_5, KUBERNETES } from '../../test/framework/programs.ts'

export const ETCD = 'http://127.0.0.1:2379'
const accountOf = (name: string) => `system:serviceaccount:${NAMESPACE}:${name}`
const AUDIT_POLICY = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['ResponseStarted', 'ResponseComplete'],
  rules: [{ level: 'Metadata', users: [accountOf('speaker')] }],
}

export type Flags = Readonly<Record<string, string | number | boolean>>
export const flagList = (flags: Flags): string[] => Object.entries(flags).map(([name, value]) => `--${name}=${value}`)

export class ApiServer {
  readonly #plan: Plan
  readonly #processes: Processes
  #auditedBytes = 0

  constructor(plan: Plan, processes: Processes) {
    this.#plan = plan
    this.#processes = processes
  }

  file(name: string): string {
    return join(labDirectory(this.#plan.name), name)
  }

  /** Writes keys, and a kubeconfig for each user. */
  async prepare(): Promise<void> {
    const pki = await createPki([CONTROL_ADDRESS])
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    writeFileSync(this.file('accounts.key'), privateKey.export({ type: 'sec1', format: 'pem' }))
    writeFileSync(this.file('ca.crt'), pki.ca.certPem)
    writeFileSync(this.file('serving.pem'), `${pki.serving.certPem}\n${pki.serving.keyPem}`)
    writeFileSync(this.file('audit.json'), JSON.stringify(AUDIT_POLICY))
    for (const name of ['admin', 'controller', 'speaker']) {
      const user = accountOf(name)
      const credentials = await issueUser(pki, user, [name === 'admin' ? 'system:masters' : 'system:serviceaccounts'])
      const text = kubeconfig({ url: `https://${CONTROL_ADDRESS}:6443`, caPem: pki.ca.certPem, user, credentials })
      // As JSON, so that our daemons load no YAML parser, as in a Pod.
      writeFileSync(this.file(`${name}.kubeconfig`), JSON.stringify(parse(text)))
    }
  }

  async connect(): Promise<KubeClient> {
    const access = await loadAccess({ kubeconfig: this.file('admin.kubeconfig') })
    return new KubeClient(new Connection({ access, clock: systemClock }), systemRandom)
  }

  async startEtcd(): Promise<void> {
    await this.#start(ETCD_3_5, {
      'data-dir': this.file('etcd'),
      'listen-client-urls': ETCD,
      'advertise-client-urls': ETCD,
      'unsafe-no-fsync': true,
    })
  }

  async start(): Promise<void> {
    await this.#start(join(KUBERNETES, 'kube-apiserver'), {
      'etcd-servers': ETCD,
      'advertise-address': CONTROL_ADDRESS,
      'service-cluster-ip-range': '10.96.0.0/16',
      'authorization-mode': 'RBAC',
      'disable-admission-plugins': 'TaintNodesByCondition', // no controller would remove the taint of a new Node
      'audit-policy-file': this.file('audit.json'),
      'audit-log-path': this.#processes.logFile('audit'),
      'client-ca-file': this.file('ca.crt'),
      'tls-cert-file': this.file('serving.pem'),
      'tls-private-key-file': this.file('serving.pem'),
      'service-account-issuer': 'https://kubernetes.default.svc',
      'service-account-key-file': this.file('accounts.key'),
      'service-account-signing-key-file': this.file('accounts.key'),
    })
    const { connection } = await this.connect()
    const ask = () => connection.request({ method: 'GET', path: '/readyz' }).catch(() => undefined)
    await waitFor(async () => (await ask())?.status === 200, 'the API server to be ready')
    connection.close()
  }

  async kill(): Promise<void> {
    await this.#processes.stop(({ name }) => name === 'kube-apiserver', 0)
  }

  /** The requests of all speakers since the last call, by texts such as `watch services`. */
  takeRequests(): Record<string, number> {
    const log = readFileSync(this.#processes.logFile('audit'))
    const end = log.lastIndexOf('\n') + 1
    const counts: Record<string, number> = {}
    for (const line of log.toString('utf8', this.#auditedBytes, end).split('\n').slice(0, -1)) {
      const { verb, objectRef } = JSON.parse(line)
      const request = `${verb} ${objectRef?.resource ?? 'discovery'}`
      counts[request] = (counts[request] ?? 0) + 1
    }
    this.#auditedBytes = end
    return counts
  }

  async #start(program: string, flags: Flags): Promise<void> {
    const argv = [program, ...flagList(flags)]
    await this.#processes.start({ name: basename(program), netns: this.#plan.control, argv, env: { GOGC: '400' } })
  }
}
