/** Stops and starts the daemons of a node. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dir, node, setPort, signalOn } from './cluster.ts'
import { startAgain } from './setup/node.ts'

export function stopKubeProxy(name: string): Promise<void> {
  return signalOn(name, /^kube-proxy /, 'SIGKILL')
}

export function startKubeProxy(name: string): void {
  startAgain(join(dir, name), 'kube-proxy')
}

export async function answersHealthy(name: string): Promise<boolean> {
  return (await node(name).exec(['curl', '--silent', '--fail', '127.0.0.1:10256/healthz'])).code === 0
}

/** The lines of the speaker's log, from the node's disk: the node may be cut off. */
export function speakerLog(name: string): string[] {
  const files = globSync(join(dir, name, 'log/pods/*/speaker/*.log'))
  return files.flatMap(file => readFileSync(file, 'utf8').split('\n'))
}

/** Removes kube-proxy's rules, and the connections that they have translated. */
export async function deleteRules(name: string): Promise<void> {
  await node(name).exec(['sh', '-ec', 'nft flush ruleset; conntrack --flush'])
}

/**
 * Does what a reboot does to clients: link, speaker, kubelet, kube-proxy and its rules go at once, and `whileOff` runs.
 * Then they come back, kube-proxy last. The control plane of node1 keeps running, but nobody reaches it meanwhile.
 */
export async function reboot(name: string, whileOff: () => Promise<unknown>): Promise<void> {
  await setPort(name, 'down')
  try {
    await signalOn(name, /^(kubelet|kube-proxy) |metallb\.js speaker/, 'SIGKILL')
    await deleteRules(name)
    await whileOff()
  } finally {
    await setPort(name, 'up')
    startAgain(join(dir, name), 'kubelet')
    startKubeProxy(name)
  }
}
