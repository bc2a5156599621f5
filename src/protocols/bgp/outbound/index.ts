export type { LocalAddresses } from './next-hop.ts'
export { Outbound } from './outbound.ts'
export { DEFAULT_LOCAL_PREF, type Route } from './route.ts'
