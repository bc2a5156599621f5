/** Keeps what the page shows up to date, and answers what it asks. */
import { parseAddress } from '../../core/ip/index.ts'
import { evidenceAboutCluster } from '../diagnose/index.ts'
import { type ExplainOptions, membersOf } from '../explain/index.ts'
import { Failed } from '../failed.ts'
import { factOf, followCluster, type LiveCluster, type Watches } from '../source/index.ts'
import { lookUpAddress, type Observed, queryMembers, type RouterSessions, readScaling } from '../status/index.ts'
import { type ChangeFile, previewFiles } from './change-preview.ts'
import { Feed, type Send } from './feed.ts'
import { currentPath, followPath } from './service-paths.ts'

const SESSIONS_EVERY_MS = 3000
/** Each time costs a dry run, and a search of all namespaces for speakers. */
const HEALTH_EVERY_MS = 15_000
/** How much later than the first speaker the others may answer. */
const GRACE_MS = 3000

export interface ConsoleSources {
  readonly live: LiveCluster
  /** The address of the API server. */
  readonly server: string
  /** Whose Services are shown if the user may not list those of all namespaces. */
  readonly own?: string
  readonly options: ExplainOptions
}

/** Resolves when everything was read once. The caller repeats `polls`. @throws KubeError */
export async function openConsole({ live, server, own, options }: ConsoleSources, watches: Watches) {
  const { namespace, clock } = live
  const { current: cluster, checkHealth } = await followCluster(live, watches, own)
  const speakers = live.speakers.withGrace(GRACE_MS)
  let sessions: readonly RouterSessions[] = []
  let answers: Observed['answers']
  let scaling = await readScaling(live, cluster())
  let clues = await evidenceAboutCluster(live, cluster())
  const feed = new Feed(
    () => ({ server, namespace, cluster: cluster(), sessions, answers, clues, scaling }),
    clock,
    options,
  )
  const pollSessions = async () => {
    const { snapshot, pods = [] } = cluster()
    if ((snapshot.peers ?? []).length === 0) sessions = []
    else if (feed.isWatched)
      // Without the API server no speaker can be queried. The page then says that it is not up to date.
      sessions = ((await factOf(speakers.sessions(pods))).value ?? []).map(({ node, state }) => ({
        node,
        at: clock.now(),
        neighbors: state instanceof Error ? state : state.bgp.neighbors,
      }))
  }
  // Answers from before a speaker has gone down would say that it still runs.
  const downNodes = () => [...membersOf(cluster()).absent.keys()].join()
  let downAtLastPoll = downNodes()
  const pollReports = async () => {
    downAtLastPoll = downNodes()
    scaling = await readScaling(live, cluster())
    answers = (await factOf(queryMembers(live, cluster()))).value
  }
  const checkPods = async () => {
    await checkHealth()
    clues = (await factOf(evidenceAboutCluster(live, cluster()))).value ?? clues
    await pollReports()
  }
  return {
    feed,
    polls: [
      { everyMs: SESSIONS_EVERY_MS, poll: pollSessions },
      { everyMs: SESSIONS_EVERY_MS, poll: () => feed.isWatched && downNodes() !== downAtLastPoll && pollReports() },
      { everyMs: HEALTH_EVERY_MS, poll: () => feed.isWatched && checkPods() },
    ],
    querySpeakers: () => Promise.all([pollSessions(), pollReports()]),
    followPath: (key: string, send: Send) =>
      followPath(key, send, feed, { live: { ...live, speakers }, cluster, options }),
    // Without a grace period, because probes take longer on some nodes.
    tryPath: (key: string) => currentPath(key, { live, cluster, options }, {}),
    preview: (files: readonly ChangeFile[]) => previewFiles(files, cluster(), live, options),
    /** @throws Failed */
    lookUp(text: string) {
      const address = parseAddress(text)
      if (address === undefined) throw new Failed('This is not an IP address.')
      return lookUpAddress(cluster(), address)
    },
    addresses: () =>
      cluster().services.flatMap(({ status }) => (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])),
  }
}
