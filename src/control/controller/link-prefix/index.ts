export { PrefixFollower } from './follower.ts'
export * from './reports.ts'
