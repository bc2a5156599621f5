export { Takeovers } from './takeovers.ts'
