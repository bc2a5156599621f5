/** Asks each running speaker through the API server, with the rights of the user. */
import { setTimeout as pause } from 'node:timers/promises'
import { type Access, Connection, forwardPort, KubeClient } from '../../adapters/kube/index.ts'
import { systemClock as clock } from '../../adapters/system/clock.ts'
import { systemRandom as random } from '../../adapters/system/random.ts'
import {
  CERTIFICATE_ANNOTATION,
  type ConfigurationStateResource,
  configurationStates,
  POD_CERTIFICATE_PREFIX,
  type PodResource,
} from '../../api/index.ts'
import { podsOf, speakerNodes } from '../../inspect/explain/index.ts'
import { KubeError } from '../../ports/index.ts'
import { STATE_PATH } from '../speaker/state.ts'
import { listKnown } from './live.ts'
import { ShapeError } from './shape.ts'
import { requestOver, type SpeakerTrust, trustOf, untrusted } from './speaker-request.ts'
import { speakerTokens } from './speaker-token.ts'

export interface SpeakerAccess extends SpeakerTrust {
  /**
   * How much later than the first answer the others may come. Otherwise a connection to a dead node delays them all by 10 s.
   */
  readonly graceMs?: number
}

export interface SpeakerAnswer<T> {
  readonly node: string
  readonly state: T | KubeError
}

/**
 * Asks the running speakers among `pods`, in order of their nodes' names. `read` checks an answer, and throws ShapeError.
 * @throws CredentialsError
 */
export function askSpeakers<T>(
  pods: readonly PodResource[],
  access: Access,
  values: SpeakerAccess,
  read: (answer: unknown) => T,
  path = STATE_PATH,
): Promise<SpeakerAnswer<T>[]> {
  return askForText(pods, access, values, path, text => read(JSON.parse(text)))
}

/** As `askSpeakers`, for answers that are no JSON. @throws CredentialsError */
export async function askForText<T>(
  pods: readonly PodResource[],
  access: Access,
  values: SpeakerAccess,
  path: string,
  read: (text: string) => T,
): Promise<SpeakerAnswer<T>[]> {
  const speakers = pods
    .filter(pod => speakerNodes([pod]) !== undefined)
    .sort((a, b) => (a.spec!.nodeName! < b.spec!.nodeName! ? -1 : 1))
  const answers = await askEach(speakers, access, values, path, read)
  return answers.map(({ pod, state }) => ({ node: pod.spec!.nodeName!, state }))
}

/** Asks the metrics servers of speakers or controllers. @throws CredentialsError */
export async function askEach<T>(
  pods: readonly PodResource[],
  access: Access,
  values: SpeakerAccess,
  path: string,
  read: (text: string) => T,
): Promise<{ readonly pod: PodResource; readonly state: T | KubeError }[]> {
  const flagged = trustOf(values)
  const connection = new Connection({ access, clock })
  const states = await publishedStates(new KubeClient(connection, random), pods[0]?.metadata.namespace)
  const tokenOf = speakerTokens(connection)
  const ask = async (pod: PodResource): Promise<T> => {
    const trust = flagged ?? { fingerprint: fingerprintOf(pod, states) }
    const token = await tokenOf(pod)
    const stream = await forwardPort(connection, pod.metadata, Number(values.port))
    return read(await requestOver(stream, { path, token, trust, address: pod.status?.podIP }))
  }
  const answers = together(pods.map(ask), values.graceMs)
  return Promise.all(pods.map(async (pod, index) => ({ pod, state: await answers[index]!.catch(refusal) })))
}

/** The same promises, but those that are `graceMs` behind the first answer reject. */
function together<T>(answers: readonly Promise<T>[], graceMs: number | undefined): readonly Promise<T>[] {
  if (graceMs === undefined || answers.length < 2) return answers
  const settled = new AbortController()
  const late = Promise.any(answers)
    .then(() => pause(graceMs, undefined, { signal: settled.signal }))
    .then(() => {
      throw new KubeError('NETWORK', `no answer within ${graceMs} ms after the first speaker`)
    })
  late.catch(() => {}) // every answer has failed or arrived
  void Promise.allSettled(answers).then(() => settled.abort())
  return answers.map(answer => Promise.race([answer, late]))
}

/** Returns undefined if the user may not list them. */
async function publishedStates(
  kube: KubeClient,
  namespace: string | undefined,
): Promise<readonly ConfigurationStateResource[] | undefined> {
  return namespace === undefined ? [] : await listKnown(kube, configurationStates, namespace)
}

/** The fingerprint of its certificate, from the ConfigurationState that its Pod owns. @throws KubeError */
function fingerprintOf(pod: PodResource, states: readonly ConfigurationStateResource[] | undefined): string {
  const { uid } = pod.metadata
  const component = podsOf('controller', [pod]).length > 0 ? 'controller' : 'speaker'
  if (states === undefined)
    throw untrusted(`the ${component}'s certificate is in its ConfigurationState, which the user may not list`)
  const own = states.find(({ metadata }) => metadata.ownerReferences?.some(owner => owner.uid === uid))
  const { annotations = {} } = own?.metadata ?? {}
  const fingerprint = annotations[POD_CERTIFICATE_PREFIX + uid] ?? annotations[CERTIFICATE_ANNOTATION]
  if (fingerprint !== undefined) return fingerprint
  throw untrusted(`the ${component} has published no certificate in its ConfigurationState`)
}

function refusal(error: Error): KubeError {
  if (error instanceof KubeError) return error
  const isAnswer = error instanceof ShapeError || error instanceof SyntaxError
  return new KubeError(isAnswer ? 'MALFORMED' : 'NETWORK', messageOf(error))
}

function messageOf(error: Error): string {
  if (error instanceof ShapeError) return `this version cannot read the answer of the speaker: ${error.message}`
  if (error instanceof SyntaxError) return `the answer of the speaker is not JSON: ${error.message}`
  return error.message
}
