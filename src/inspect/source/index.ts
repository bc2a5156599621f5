export { type Answers, NOT_QUERIED, type Silent } from './answers.ts'
export {
  addressesInUse,
  areUnread,
  type Cluster,
  clusterIn,
  clusterOf,
  type Health,
  interfaceAddresses,
  isConfiguration,
  type LackingRole,
  listCluster,
  objectsOf,
  partlyReadText,
  savedCluster,
  unreadTexts,
} from './cluster.ts'
export { type ClusterObjects, readLive } from './configuration.ts'
export { allLeases, leaseGrants, leasesOf } from './dhcp.ts'
export { factOf, ifReadable, tried } from './fact.ts'
export { readHealth, type WebhookTest } from './health.ts'
export { installationIn } from './installation.ts'
export { ALL_TYPES, type KindName, kindsFor, listKind, type Reader, type Scope, typeOfKind } from './kinds.ts'
export { CONTROLLER_LEASE } from './lease.ts'
export type { ApiRequests, LiveCluster } from './live.ts'
export { misplacedIn, misplacedProblems, misplacedReasons } from './misplaced.ts'
export { nodeAssumptions, parsedConfig, parseSnapshot } from './parsed.ts'
export { readParts } from './parts.ts'
export { accountOf, isPodAllowed } from './permission.ts'
export {
  bgpModeOf,
  type Component,
  containerOf,
  frrK8sPods,
  healthPortOf,
  installedClass,
  isFlagOn,
  lbClassOf,
  podsOf,
  settingOf,
  speakerNodes,
  speakerOptions,
  versionOf,
} from './pods.ts'
export {
  demand,
  ESSENTIAL,
  listSnapshot,
  locate,
  snapshotOf,
  type Watches,
  watchSnapshot,
} from './snapshot.ts'
export { answeredAmong, type PacketQuery, type SpeakerAnswer, SpeakerClient, silentAmong } from './speakers.ts'
export { formerWebhooks, messageIn } from './webhook.ts'
