import { urlOf } from '../framework/traffic/url.ts'
import { until } from '../framework/until.ts'
import { FAR_CLIENT } from './configuration.ts'
import { type Scene, SERVICES } from './scene.ts'

/** Resolves when it shows. `service` is the one that suffers. */
export type Symptom = (scene: Scene, service: string) => Promise<unknown>

export function inTurn(...symptoms: readonly Symptom[]): Symptom {
  return async (scene, service) => {
    for (const symptom of symptoms) await symptom(scene, service)
  }
}

/** For a fault that is complete when the command that provokes it has ended. */
export const atOnce: Symptom = async () => {}

export const hasAddress: Symptom = (scene, service) => scene.addressOf(service)

async function isAnswered(scene: Scene, service: string, machine = 'client', ...flags: string[]): Promise<boolean> {
  const ip = await scene.addressOf(service)
  const url = urlOf(ip)
  return (await scene.attempt(machine, 'curl', '-sg', '--noproxy', '*', '--max-time', '2', ...flags, url)).code === 0
}

export const answers: Symptom = (scene, service) => until(() => isAnswered(scene, service), `an answer of ${service}`)

export const requestFails: Symptom = (scene, service) =>
  until(async () => !(await isAnswered(scene, service)), `a request to ${service} to fail`)

export const farRequestFails: Symptom = (scene, service) =>
  until(
    async () => !(await isAnswered(scene, service, 'router', '--interface', FAR_CLIENT)),
    `a request of ${FAR_CLIENT} to fail`,
  )

/** The MACs that answer a machine's ARP request for the Service. */
async function macsOf(scene: Scene, service: string, machine = 'client'): Promise<string[]> {
  const { stdout } = await scene.attempt(machine, 'arping', '-r', '-c1', '-ieth0', await scene.addressOf(service))
  return stdout.match(/\S+/g) ?? []
}

export function arpAnswers(count: number): Symptom {
  return (scene, service) => until(async () => (await macsOf(scene, service)).length === count, `${count} ARP answers`)
}

/** Nodes query too, because the client may be cut off from the second owner. */
export const twoOwners: Symptom = (scene, service) =>
  until(async () => {
    const macs = await Promise.all(['client', ...scene.nodes].map(machine => macsOf(scene, service, machine)))
    return new Set(macs.flat()).size > 1
  }, 'a second node to answer')

/** The client has forgotten the MAC, and gets no answer. */
export const newClientFails: Symptom = (scene, service) =>
  until(async () => {
    await scene.shell('client', `ip neighbor flush to ${await scene.addressOf(service)}`)
    return !(await isAnswered(scene, service))
  }, `a request to ${service} to fail`)

/** The output of a kubectl command matches. */
export function kubectlShows(command: string, pattern: RegExp): Symptom {
  return scene =>
    until(
      async () => pattern.test((await scene.lab.kubectl(command.split(' '))).stdout),
      `kubectl ${command} to show ${pattern}`,
    )
}

const WARNED = '{.items[?(@.type=="Warning")].involvedObject.name}'

export const isRefused: Symptom = (scene, service) =>
  kubectlShows(`get events -o jsonpath=${WARNED}`, new RegExp(`(^| )${service}( |$)`))(scene, service)

/** The output of a command of BIRD matches so many times. */
export function routerShows(command: string, pattern: RegExp, times: number): Symptom {
  const count = async ({ router }: Scene) => (await router.ask(command)).split(pattern).length - 1
  return scene => until(async () => (await count(scene)) === times, `${command} to show ${pattern} ${times} times`)
}

export const sessionsUp = (count: number) => routerShows('show protocols', /Established/, count)
export const bfdSessionsUp = (count: number) => routerShows('show bfd sessions', / Up /, count)

/** The router has so many paths to the Service. */
export function paths(count: number): Symptom {
  return async (scene, service) =>
    routerShows(`show route ${await scene.addressOf(service)}/32`, /unicast/, count)(scene, service)
}

/** All is as it was before the first fault. */
export async function whole(scene: Scene): Promise<void> {
  const { length } = scene.nodes
  await inTurn(sessionsUp(length), bfdSessionsUp(length), paths(length))(scene, 'routed')
  for (const service of ['web', 'six']) await scene.ownerOf(service)
  await arpAnswers(1)(scene, 'web')
  for (const service of SERVICES) await answers(scene, service)
}
