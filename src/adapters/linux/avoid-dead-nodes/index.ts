export { LinuxAvoidance } from './kernel.ts'
