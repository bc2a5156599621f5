/** Services for a real DNS server: dnsmasq, on which Pi-hole is built. */
import { join } from 'node:path'
import { whyNotInstalled } from '../framework/skip.ts'
import { podYaml } from '../framework/workloads/index.ts'
import { type Fault, HEALTHY } from './fault.ts'
import { service } from './objects.ts'
import { all, type LabScene, type Undo } from './scene.ts'
import { arpAnswers } from './symptoms.ts'

/** A Pod and its Service for port 53. The server cannot resolve anything by recursion. */
async function startDnsmasq(scene: LabScene, name: string, targetPort: number, flags: string): Promise<Undo> {
  const ports = ['TCP', 'UDP'].map(protocol => ({ name: protocol.toLowerCase(), port: 53, targetPort, protocol }))
  const remove = await scene.create(podYaml(name, name, 'node1') + service(name, { selector: { app: name }, ports }))
  await scene.ready(name)
  const pidFile = join(scene.lab.dir, `${name}.pid`)
  const start = `dnsmasq --conf-file=/dev/null --no-resolv --pid-file=${pidFile} --port=${targetPort} ${flags}`
  return all(remove, await scene.exec(`pod.default.${name}`, start, `kill $(cat ${pidFile})`))
}

const COMMON = { shows: arpAnswers(1), skip: whyNotInstalled('dnsmasq') }
const ANSWERS = { ...HEALTHY, says: /^no problem was found in the cluster$/, advises: /dig @/ }

export const DNS: readonly Fault<LabScene>[] = [
  {
    ...COMMON,
    name: 'the DNS server answers nobody',
    provoke: scene => startDnsmasq(scene, 'dns-silent', 53, '--interface=lo'),
    service: 'dns-silent',
    status: 'warn',
    phase: 'endpoints',
    says: /does not answer DNS queries/,
  },
  {
    ...COMMON,
    ...ANSWERS,
    name: 'healthy: the DNS server answers without its upstream server',
    provoke: scene => startDnsmasq(scene, 'dns-alone', 53, '--server=127.0.0.1#9'),
    service: 'dns-alone',
  },
  {
    ...COMMON,
    ...ANSWERS,
    name: 'healthy: the DNS server has another target port, and replies REFUSED',
    provoke: scene => startDnsmasq(scene, 'dns-refusing', 1053, '--no-hosts'),
    service: 'dns-refusing',
  },
]
