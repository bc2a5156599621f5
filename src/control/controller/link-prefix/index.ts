export { PrefixFollower } from './follower.ts'
