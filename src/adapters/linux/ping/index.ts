export { LinuxPing } from './kernel.ts'
