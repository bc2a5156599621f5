export { LinuxReturnPath } from './kernel.ts'
