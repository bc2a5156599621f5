/** The forecast of `metallbctl get failover` for the Service that is explained. */
import type { ServiceFacts } from '../../../inspect/diagnose/index.ts'
import type { ExplainOptions } from '../../../inspect/explain/index.ts'
import { kindsFor } from '../../../inspect/source/index.ts'
import {
  type Forecast,
  forecastOf,
  querySessions,
  readLeaderLeaseMs,
  readSolePods,
  rowsOf,
} from '../../../inspect/status/index.ts'
import type { Source } from '../source.ts'

/** Reads only what `status` reads and `explain` has not. @throws KubeError, CredentialsError */
export async function forecastFor(
  key: string,
  gathered: ServiceFacts,
  source: Source,
  options: ExplainOptions,
): Promise<Forecast> {
  const { live } = source
  const without = kindsFor('explain', { namespace: source.namespace }).map(({ name }) => name)
  const { bgpStatuses, sessionStates } = await source.list({ without })
  const cluster = { ...gathered.cluster, bgpStatuses, sessionStates }
  const selection = { names: [key] }
  const [sessions, solePods, leaderLeaseMs] = await Promise.all([
    live && querySessions(live, cluster),
    live && readSolePods(live, cluster, selection),
    live && readLeaderLeaseMs(live, cluster),
  ])
  const observed = { cluster, answers: gathered.answers, selection, sessions, solePods, leaderLeaseMs }
  return forecastOf(observed, rowsOf(observed, options), options)
}
